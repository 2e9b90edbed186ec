import { ok } from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { type Message, type MessageId, PulsarError } from "@pulsewire/client";
import { createValue } from "./payload.ts";
import {
  isScalable,
  isShared,
  MAX_MESSAGE_BYTES,
  type MessageSpec,
  type ProducerSpec,
  type Program,
} from "./program.ts";

/** An upper bound on a message's metadata, including its encrypted data key. */
const METADATA_BYTES = 1024;
/** Apache Pulsar delivers a delayed message up to one tick of its timer early. */
export const DELAY_TICK_MS = 100;
/** Programs for scalable topics run on the shared broker, whose tick is this many times longer. */
const SHARED_TICK_FACTOR = 10;

export interface ModelTransaction {
  state: "open" | "committing" | "aborted";
}

/** The state of one message in the model. */
export interface Tracked {
  readonly n: number;
  readonly spec: MessageSpec;
  readonly producer: ProducerSpec;
  readonly value: unknown;
  readonly deliverAt: number | undefined;
  readonly transaction: ModelTransaction | undefined;
  send: "pending" | "stored" | "rejected";
  /** "settled" means that the backlog has been zero since it was processed. A seek makes it "due" again. */
  state: "due" | "received" | "processed" | "settled";
  /** The id of its first delivery. */
  id?: MessageId;
  hasFailed?: boolean;
  mayBeStoredTwice?: boolean;
  mayBeRedelivered?: boolean;
}

/** Says what must arrive, what may arrive and in which order. Its methods throw when a guarantee is broken. */
export class Model {
  readonly messages: Tracked[] = [];
  readonly #program: Program;
  readonly #delayFactor: number;
  /** Redeliveries requested since the backlog was last zero. Undefined requests everything. */
  #requests: (MessageId | undefined)[] = [];
  /** Requests for a message that may already be acknowledged. Their delay can end after the backlog has reached zero. */
  readonly #lateRequests: MessageId[] = [];
  #hadFault = false;
  #hadLayoutChange = false;
  #hasReleasedChunks = false;

  constructor(program: Program) {
    this.#program = program;
    this.#delayFactor = isScalable(program) ? SHARED_TICK_FACTOR : 1;
  }

  /** Messages that the application has yet to process, or to find in the dead letter topic. */
  get outstanding(): Tracked[] {
    return this.messages.filter((m) => isVisible(m) && (m.state === "due" || m.state === "received"));
  }

  /** Changes when a message advances. Redeliveries do not count, since they may repeat forever. */
  get progress(): number {
    return this.messages
      .flatMap((m) => [m.send !== "pending", m.state !== "due", m.state === "processed"])
      .filter(Boolean).length;
  }

  sending(spec: MessageSpec, producer: ProducerSpec, transaction: ModelTransaction | undefined): Tracked {
    const n = this.messages.length;
    const value = createValue(this.#program, n, spec);
    const deliverAt = spec.delayMs > 0 ? Date.now() + spec.delayMs * this.#delayFactor : undefined;
    const m: Tracked = { n, spec, producer, value, deliverAt, transaction, send: "pending", state: "due" };
    this.messages.push(m);
    return m;
  }

  stored(m: Tracked, id: MessageId): void {
    ok(id.entryId >= 0 || (this.#program.deduplication && this.#hadFault), `#${m.n} has a receipt without a position`);
    m.send = "stored";
  }

  rejected(m: Tracked, error: unknown): void {
    const { spec, producer, transaction } = m;
    const shrinks = spec.isCompressible && producer.compression !== "NONE";
    const mustFit = producer.chunking !== "off" || shrinks || spec.bytes + METADATA_BYTES < MAX_MESSAGE_BYTES;
    const isTooBig = !mustFit && PulsarError.isPulsarError(error) && error.code === "MESSAGE_TOO_BIG";
    const isAbandoned =
      transaction !== undefined && (transaction.state === "aborted" || this.#hadFault || this.#hadLayoutChange);
    ok(isTooBig || isAbandoned, `sending #${m.n} failed: ${String(error)}`);
    ok(m.id === undefined, `#${m.n} was delivered although send() rejected`);
    m.send = "rejected";
  }

  commitFailed(transaction: ModelTransaction, error: unknown): void {
    const sent = this.messages.filter((m) => m.transaction === transaction);
    const isExplained = sent.some((m) => m.send === "rejected") && sent.every((m) => m.id === undefined);
    ok(isExplained, `commit failed: ${String(error)}`);
    transaction.state = "aborted";
  }

  received(message: Message<unknown>): Tracked {
    const m = this.#identify(message);
    const id = message.messageId;
    if (isRetry(message)) {
      ok(m.hasFailed, `#${m.n} is in the retry topic although it did not fail`);
      ok(m.state === "received" || mayRepeat(m), `#${m.n} was retried twice`);
      return m;
    }
    m.id ??= id;
    // Apache Pulsar can dispatch an entry from a Key_Shared replay queue twice. A requested redelivery would be counted.
    const { broker, consumer } = this.#program;
    m.mayBeRedelivered ||=
      broker === "apache-pulsar" &&
      consumer.type === "Key_Shared" &&
      m.state !== "due" &&
      message.redeliveryCount === 0;
    // A migration reattaches a Failover consumer as Exclusive. Soon after subscribing, the broker then rewinds again.
    m.mayBeRedelivered ||= this.#program.segments === 0 && consumer.type === "Failover" && this.#hadLayoutChange;
    // A busy broker applies a commit to a sealed segment seconds late. The client's check for skipped entries can meet it.
    m.mayBeRedelivered ||= this.#hadLayoutChange && consumer.type !== "Shared" && consumer.ack === "transaction";
    ok(m.id.equals(id) || m.mayBeStoredTwice, `#${m.n} was stored twice, as ${m.id.toString()} and ${id.toString()}`);
    if (m.state === "due") {
      const later = this.messages.find((other) => other.state !== "due" && this.#mustPrecede(m, other));
      ok(later === undefined, `#${m.n} arrived after #${later?.n}`);
      const earlyMs = (m.deliverAt ?? 0) - Date.now();
      ok(
        !this.#isAlwaysShared || earlyMs <= 2 * DELAY_TICK_MS * this.#delayFactor,
        `#${m.n} arrived ${earlyMs} ms early`,
      );
      m.state = "received";
    } else ok(mayRepeat(m), `#${m.n} was redelivered without a reason`);
    m.mayBeRedelivered ||= this.#isRequested(id);
    return m;
  }

  processed(m: Tracked): void {
    if (m.state === "received") m.state = "processed";
  }

  /** An acknowledgement may fail with its connection, or conflict with that of another delivery. */
  acknowledgementFailed(message: Message<unknown>, error: unknown): void {
    const m = this.#identify(message);
    ok(m.mayBeRedelivered, `acknowledging #${m.n} failed: ${String(error)}`);
    this.redeliveryRequested(message.messageId);
    this.#lateRequests.push(message.messageId);
  }

  deadLettered(message: Message<unknown>): void {
    const m = this.#identify(message);
    // Redeliveries are counted per entry, so a failing message can take the rest of its batch along.
    const sharesCount = m.producer.batching !== "off" && this.#requests.length > 0;
    ok(m.hasFailed || m.mayBeRedelivered || sharesCount, `#${m.n} is a dead letter although it did not fail`);
    if (m.state !== "settled") m.state = "processed";
  }

  /** The application asks for one message again, or for all that it has not acknowledged. */
  redeliveryRequested(id?: MessageId): void {
    this.#requests.push(id);
    const { ack, count, batchIndexAck } = this.#program.consumer;
    // Without batch index acknowledgement, only this consumer knows which part of a batch is done, and only until the rest
    // is acknowledged. The rest of a list is acknowledged after this request.
    // Apache Pulsar also omits the acknowledged indexes if the batch is completed while it is being read.
    const repeatsBatches =
      this.#program.broker === "apache-pulsar" || (!batchIndexAck && (count > 1 || ack === "list"));
    for (const m of this.messages) {
      const isUnknown = m.state === "processed" && m.producer.batching !== "off" && repeatsBatches;
      if (m.id !== undefined && (m.state === "received" || isUnknown)) m.mayBeRedelivered ||= this.#isRequested(m.id);
    }
  }

  /** The consumer gave incomplete chunks back to the broker, so later messages overtake theirs. */
  chunksReleased(ids: readonly MessageId[]): void {
    this.#hasReleasedChunks = true;
    for (const id of ids) this.redeliveryRequested(id);
  }

  /** Receipts and acknowledgements in flight may be lost. A restart may also lose recent cursor updates. */
  fault(kind: "disconnect" | "restart"): void {
    this.#hadFault = true;
    // Each segment deduplicates on its own, so it cannot recognize a message that its parent has stored.
    const deduplicates = this.#program.deduplication && !this.#hadLayoutChange;
    for (const m of this.messages) {
      m.mayBeStoredTwice ||= m.send === "pending" && !deduplicates && m.transaction === undefined;
      m.mayBeRedelivered ||= m.state !== "settled" || kind === "restart";
    }
  }

  /** A split, merge or migration begins. It can fail a transaction, but is no reason for a duplicate or a change of order. */
  layoutChanging(): void {
    this.#hadLayoutChange = true;
  }

  /** A producer or consumer attaches. The last fault also affects what was sent before the client noticed it. */
  attaching(): void {
    if (this.#hadFault) this.fault("disconnect");
  }

  /** Failover consumers reattach one by one, and the broker rewinds when a later one takes over. */
  consumerDeactivated(): void {
    if (this.#hadFault) for (const m of this.messages) m.mayBeRedelivered ||= m.state !== "settled";
  }

  drained(): void {
    for (const m of this.messages) if (m.state === "processed") m.state = "settled";
    this.#requests = [...this.#lateRequests];
  }

  /** One partition was moved back to `target`, or all of them to the start. */
  rewound(target: MessageId | undefined): void {
    for (const m of this.messages.filter(isVisible)) {
      if (target === undefined) m.state = "due";
      else if (m.id === undefined) m.mayBeRedelivered = true;
      else if (m.id.partitionIndex !== target.partitionIndex) continue;
      else if (!m.id.isBefore(target) && !startOf(m.id).isBefore(startOf(target))) m.state = "due";
      // The broker rewinds to an entry: the target's batch, or its first chunk.
      else m.mayBeRedelivered ||= isSameEntry(m.id, target) || !m.id.isBefore(startOf(target));
    }
  }

  #identify(message: Message<unknown>): Tracked {
    const m = this.messages[Number(message.properties["n"])];
    ok(m !== undefined, `${message.messageId.toString()} was never sent`);
    ok(isVisible(m), `#${m.n} arrived although it is ${m.send}, with transaction ${m.transaction?.state}`);
    // Avro records are instances of a generated class.
    const value = this.#program.schema === "avro" ? structuredClone(message.value) : message.value;
    ok(isDeepStrictEqual(value, m.value), `#${m.n} has the wrong value`);
    ok((message.key ?? null) === m.spec.key, `#${m.n} has the wrong key`);
    return m;
  }

  /** On a scalable topic, a Key_Shared consumer has a segment to itself unless there are too few. */
  get #isAlwaysShared(): boolean {
    return isScalable(this.#program) ? this.#program.consumer.type === "Shared" : isShared(this.#program);
  }

  /** Shared subscriptions redeliver the whole entry, the others the whole partition. */
  #isRequested(id: MessageId, isPerEntry: boolean = this.#isAlwaysShared): boolean {
    return this.#requests.some(
      (other) => other === undefined || (other.topic === id.topic && (!isPerEntry || isSameEntry(id, other))),
    );
  }

  #mustPrecede(a: Tracked, b: Tracked): boolean {
    const program = this.#program;
    const { type, count } = program.consumer;
    const hasSameKey = a.spec.key === b.spec.key;
    // A key stays in order across segments, but nothing else is ordered.
    const isComparable = isScalable(program) ? hasSameKey && a.spec.key !== null : a.id?.topic === b.id?.topic;
    if (a.n >= b.n || a.producer !== b.producer || !isComparable) return false;
    // Two stream consumers can share a segment, whatever their type.
    const mayShare = isShared(program) || (isScalable(program) && count > 1);
    // A transaction's first messages wait for the coordinator, and others may overtake them.
    if (a.transaction !== undefined && a.transaction !== b.transaction) return false;
    if (mayShare && a.id !== undefined && this.#isRequested(a.id, true)) return false;
    if (this.#hasReleasedChunks && a.id?.firstChunkMessageId !== undefined) return false;
    if (!mayShare) return hasSameKey || a.producer.batching !== "KeyBased";
    // Apache Pulsar can reorder a key when one of several consumers leaves during a read.
    if (program.broker === "apache-pulsar" && count > 1 && this.#hadFault) return false;
    // Key_Shared routes a default batch by its first key, except in a segment. It does not wait for delayed messages.
    const isRoutedByKey =
      hasSameKey && a.spec.key !== null && (a.producer.batching !== "Default" || !!program.segments);
    return type !== "Shared" && isRoutedByKey && a.deliverAt === undefined;
  }
}

const isVisible = (m: Tracked): boolean =>
  m.send !== "rejected" && (m.transaction?.state ?? "committing") === "committing";
const mayRepeat = (m: Tracked): boolean => m.mayBeRedelivered === true || m.mayBeStoredTwice === true;
const isRetry = (message: Message<unknown>): boolean => "RECONSUMETIMES" in message.properties;
const isSameEntry = (a: MessageId, b: MessageId): boolean => a.ledgerId === b.ledgerId && a.entryId === b.entryId;
const startOf = (id: MessageId): MessageId => id.firstChunkMessageId ?? id;
