import type { ConsumerParameters, ProducerParameters, ReaderParameters } from "@pulsewire/protocol/websocket";

/** Formats validated parameters as a query string, skipping undefined values. */
export function toQuery(parameters: ProducerParameters | ConsumerParameters | ReaderParameters): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) if (value !== undefined) query.set(name, String(value));
  return query.toString();
}
