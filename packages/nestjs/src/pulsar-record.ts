import type { ProducerMessage } from "@pulsewire/client";
import { copyBytes, sendableProperties } from "@pulsewire/client/internal";

const BRAND: unique symbol = Symbol.for("pulsewire.nestjs.record");

/** The client's message fields, plus a request timeout. */
export type PulsarRecordOptions = Omit<ProducerMessage<unknown>, "value" | "encryptionContext"> & {
  /** Milliseconds that `send()` waits for each reply. Defaults to the proxy's setting. */
  readonly requestTimeoutMs?: number | undefined;
};

/**
 * Wraps a value for `emit()` or `send()` with a key, properties, a delay or other fields. A null value is a tombstone,
 * which deletes its key on compaction.
 */
export class PulsarRecord<T = unknown> {
  readonly value: T;
  readonly options: PulsarRecordOptions;

  /**
   * Accepts the properties of a received message, and leaves out those that begin with `pw-`, which describe only that
   * message.
   *
   * @throws TypeError if a property of your own has that prefix
   */
  constructor(value: T, options: PulsarRecordOptions = {}) {
    const properties = options.properties && sendableProperties(options.properties);
    Object.defineProperty(this, BRAND, { value: true });
    this.value = value;
    this.options = properties === options.properties ? options : { ...options, properties };
  }
}

const NO_OPTIONS: PulsarRecordOptions = {};

/** Recognises a record from any loaded copy of this package. */
export function isPulsarRecord(data: unknown): data is PulsarRecord {
  return typeof data === "object" && data !== null && BRAND in data;
}

/** Returns a record unchanged and wraps any other value. */
export function toRecord(data: unknown): Pick<PulsarRecord, "value" | "options"> {
  return isPulsarRecord(data) ? data : { value: data, options: NO_OPTIONS };
}

/** Copies the bytes of a value or record, because Nest dispatches it only after the call has returned. */
export function withOwnBytes<T>(data: T): T {
  const { value, options } = toRecord(data);
  if (!(value instanceof Uint8Array)) return data;
  return (value === data ? copyBytes(value) : new PulsarRecord(copyBytes(value), options)) as T;
}
