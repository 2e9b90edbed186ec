import type { PrintedFields } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { Producer } from "../producer/producer.ts";

type Receiver = Pick<Consumer<unknown>, "topic" | "topics" | "name" | "state" | "queuedMessages">;

export const PRODUCER_FIELDS: PrintedFields<Pick<Producer<unknown>, "topic" | "name" | "state" | "lastSequenceId">> = [
  "topic",
  "name",
  "state",
  "lastSequenceId",
];

export const READER_FIELDS: PrintedFields<Receiver> = [
  "topic",
  // The `topic` of a consumer with several topics is made up.
  ["topics", ({ topic, topics }) => (topics.has(topic) ? undefined : [...topics.keys()])],
  "name",
  "state",
  "queuedMessages",
];
