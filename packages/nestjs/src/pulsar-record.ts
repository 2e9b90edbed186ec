import { InvalidMessageError, type ProducerMessage } from "@pulsewire/client";
import { copyBytes, sendableProperties } from "@pulsewire/client/internal";
import { contextFieldsOf, isRecord, MAX_TIMER_MS, showValue, unknownFieldMessage } from "@pulsewire/protocol/internal";

const BRAND: unique symbol = Symbol.for("pulsewire.nestjs.record");

/** The client's message fields, plus the timeouts of one call. */
export type PulsarRecordOptions = Omit<ProducerMessage<unknown>, "value" | "encryptionContext"> & {
  /** Milliseconds that `send()` waits for each reply. Defaults to the proxy's setting. */
  readonly requestTimeoutMs?: number | undefined;
  /**
   * Milliseconds until an event's call rejects with TimeoutError, including the time to connect. The event may still be
   * stored. Other calls keep waiting, and the producer's own `sendTimeoutMs` still applies. `emitBatch()` takes the
   * shortest of its records. Default none, minimum 1.
   */
  readonly sendTimeoutMs?: number | undefined;
};

const FIELDS: ReadonlySet<string> = new Set(
  Object.keys({
    key: true,
    properties: true,
    orderingKey: true,
    idempotencyKey: true,
    messageIdentity: true,
    eventTime: true,
    sequenceId: true,
    deliverAt: true,
    deliverAfterMs: true,
    replicationClusters: true,
    disableReplication: true,
    schema: true,
    requestTimeoutMs: true,
    sendTimeoutMs: true,
  } satisfies Record<keyof PulsarRecordOptions, true>),
);

/** For the arguments of `producer.send()` that are not fields of a record. */
const REMEDIES: Readonly<Record<string, string>> = {
  value: "pass the value as the first argument",
  transaction: "use a transactional handler, or a Producer",
  signal: "unsubscribe to cancel a request",
  isNull: "pass a received message's fields by name, as in { key, properties }",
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
   * @throws InvalidMessageError for an unknown field, or an invalid `sendTimeoutMs`
   */
  constructor(value: T, options: PulsarRecordOptions = {}) {
    checkFields(options);
    const properties = options.properties && sendableProperties(options.properties);
    Object.defineProperty(this, BRAND, { value: true });
    this.value = value;
    this.options = properties === options.properties ? options : { ...options, properties };
  }
}

function checkFields(options: unknown): void {
  if (!isRecord(options)) {
    throw new InvalidMessageError(
      `a record's options must be an object such as { key }, got ${showValue(options, true)}`,
    );
  }
  const { sendTimeoutMs = 1 } = options;
  if (typeof sendTimeoutMs !== "number" || !(sendTimeoutMs >= 1 && sendTimeoutMs <= MAX_TIMER_MS)) {
    throw new InvalidMessageError(`sendTimeoutMs must be from 1 to ${MAX_TIMER_MS}, got ${showValue(sendTimeoutMs)}`);
  }
  for (const field in options) {
    if (FIELDS.has(field) || options[field] === undefined) continue;
    // A spread of a NestJS context has only `args`.
    if (field === "args" || contextFieldsOf(options).includes(field)) {
      throw new InvalidMessageError(
        "a handler's context is not a record's options: pass message fields such as { key }, or omit the argument",
      );
    }
    const known = [...FIELDS];
    const remedy = Object.hasOwn(REMEDIES, field) ? REMEDIES[field] : undefined;
    throw new InvalidMessageError(
      unknownFieldMessage(field, remedy ? [] : known, remedy ?? `a PulsarRecord has ${known.join(", ")}`),
    );
  }
}

/** Nest's calls take no options, and would drop a key or a delay. @param extra the argument after the value */
export function refuseBareFields(call: string, extra: unknown): void {
  if (!isRecord(extra) || Object.values(extra).every((value) => value === undefined)) return;
  throw new InvalidMessageError(
    `${call} takes no options; pass new PulsarRecord(value, { key, properties }) as a value`,
  );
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
