import type { KnownFailures } from "./known-failures.ts";

/** Known differences between the embedded broker and Apache Pulsar. */
export const embeddedFailures: KnownFailures = {
  "a cluster of two brokers > loses nothing when the bundle of a topic is split":
    "the embedded broker does not split bundles",
};
