/** The Apache Pulsar version that this broker emulates. */
export const PULSAR_VERSION = "4.0.7";

/** The highest supported protocol version. */
export const PROTOCOL_VERSION = 21;

/** The first protocol version in which clients support each feature. */
export const MinProtocolVersion = {
  /** CLOSE_PRODUCER and CLOSE_CONSUMER sent by the broker. */
  CLOSE: 5,
  REACHED_END_OF_TOPIC: 9,
  CHECKSUM: 11,
  ACTIVE_CONSUMER_CHANGE: 12,
  AUTH_CHALLENGE: 14,
  BROKER_ENTRY_METADATA: 18,
} as const;
