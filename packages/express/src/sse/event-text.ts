import { checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol";

export interface EventParts {
  readonly id: string;
  /** Event type. Clients default to `message`. */
  readonly event?: string | undefined;
  readonly data: string;
}

const LINE_END = /\r\n|\r|\n/;

/** Serializes an event. Omits a type that contains a line break, which could inject other fields. */
export function formatEvent({ id, event, data }: EventParts): string {
  const type = event === undefined || event === "" || LINE_END.test(event) ? "" : `event: ${event}\n`;
  const lines = data.split(LINE_END, maxDecodedBytes() / HEAP_BYTES.object + 1);
  checkDecodedSize("the event", 3 * data.length + lines.length * HEAP_BYTES.object);
  return `id: ${id}\n${type}data: ${lines.join("\ndata: ")}\n\n`;
}
