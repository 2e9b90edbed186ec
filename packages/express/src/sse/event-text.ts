import { checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol";

/** Parts of an event. */
export interface EventParts {
  readonly id: string;
  /** Type of the event; `message` without one. */
  readonly event?: string | undefined;
  readonly data: string;
}

const LINE_END = /\r\n|\r|\n/;

/** An event as it goes over the wire. A type with a line end in it, which could pass for other fields, is left out. */
export function formatEvent({ id, event, data }: EventParts): string {
  const type = event === undefined || event === "" || LINE_END.test(event) ? "" : `event: ${event}\n`;
  const lines = data.split(LINE_END, maxDecodedBytes() / HEAP_BYTES.object + 1);
  checkDecodedSize("the event", 3 * data.length + lines.length * HEAP_BYTES.object);
  return `id: ${id}\n${type}data: ${lines.join("\ndata: ")}\n\n`;
}
