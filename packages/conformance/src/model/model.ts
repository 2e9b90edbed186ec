import { ok } from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { Message, MessageId } from "@pulsewire/client";
import type { CommandAck } from "@pulsewire/protocol";
import { isRetryTopic } from "@pulsewire/protocol/internal";
import { ACK_TIMEOUT_MS, MAX_REDELIVERIES, NACK_DELAY_MS, SUBSCRIPTION } from "./client-options.ts";
import { type Closing, codeOf, Failures } from "./failures.ts";
import { type Delivered, Grants, type Ledger } from "./ledger.ts";
import { mustPrecede, reasonsToOvertake } from "./order.ts";
import { createValue } from "./payload.ts";
import {
  hasBatchIndexAck,
  isScalable,
  isShared,
  isWorker,
  type MessageSpec,
  type ProducerSpec,
  type Program,
  type StepOf,
} from "./program.ts";
import { isBeingHandled, mayRepeat, Redeliveries } from "./redeliveries.ts";
import { covers, entryOf, isSameEntry } from "./wire.ts";

/** Apache Pulsar delivers a delayed message up to one tick of its timer early. */
export const DELAY_TICK_MS = 100;
/** Programs for scalable topics run on the shared broker, whose tick is this many times longer. */
const SHARED_TICK_FACTOR = 10;

export interface ModelTransaction {
  /** "unknown" lasts from the call of `commit()` until a result or a delivery shows the outcome. */
  state: "open" | "unknown" | "committed" | "aborted";
  /** On the wall clock. It may expire from `earliestMs` on, and has expired by `latestMs`. */
  readonly expiry: { readonly earliestMs: number; readonly latestMs: number };
  /** When the coordinator confirmed its end. */
  endedAt?: number | undefined;
}

/** The state of one message in the model. */
export interface Tracked {
  readonly n: number;
  readonly spec: MessageSpec;
  /** A copy for each instance of the producer, because order holds only within one. */
  readonly producer: ProducerSpec;
  readonly value: unknown;
  readonly deliverAt: number | undefined;
  readonly transaction: ModelTransaction | undefined;
  /** The delivery that this message is the result of. */
  readonly source: { readonly m: Tracked; readonly id: MessageId } | undefined;
  readonly sentAt: number;
  /** "unknown" means that `send()` rejected, but the message may be stored anyway. */
  send: "pending" | "stored" | "rejected" | "unknown";
  receipt?: { readonly id: MessageId; readonly at: number };
  /** An earlier message that timed out while this one was pending. */
  timedOutBefore?: Tracked;
  /** "settled" means that the backlog has been zero since it was processed. A seek makes it "due" again. */
  state: "due" | "received" | "processed" | "settled";
  /** The id of its first delivery. */
  id?: MessageId;
  /** The monotonic times of its deliveries from the original topic. */
  readonly receivedAtMs: number[];
  processedAtMs?: number;
  isAcknowledgedOnWire?: boolean;
  hasFailed?: boolean;
  /** A copy has arrived from the retry topic. */
  wasRetried?: boolean;
  /** Why the broker may store it twice. */
  readonly resends: Grants;
  /** Why it may be redelivered. */
  readonly repeats: Grants;
  /** Why it may arrive out of order. */
  readonly reorders: Grants;
  hasRepeated?: boolean;
  /** The application held it at a seek. That delivery can make it `processed`, but acknowledges nothing. */
  wasHeldAtSeek?: boolean;
  /** It was acknowledged before a draining close, and there has been no other fault. */
  isFinished?: boolean;
}

/** Says what must arrive, what may arrive and in which order. Its methods throw when a guarantee is broken. */
export class Model {
  readonly messages: Tracked[] = [];
  /** The entries that the broker has sent to a consumer or reader, each with the key that it is routed by. */
  readonly deliveredEntries: Map<string, string | undefined> = new Map();
  readonly failures: Failures;
  readonly redeliveries: Redeliveries;
  readonly ledger: Ledger;
  /** The last time at which a producer may have encoded a waiting message of a `sendMany()`. */
  listsAdvancedAtMs = 0;
  readonly #program: Program;
  /** By `mostBits:leastBits`. */
  readonly #transactions = new Map<string, ModelTransaction>();
  /** The messages that arrived while a seek was pending, and so may come from either position. */
  #duringSeek: Set<Tracked> | undefined;
  /** Why the outcome of a seek is unknown. */
  readonly #uncertainSeek: Grants;
  #hasRewound = false;
  readonly #delayFactor: number;
  #hasSought = false;
  #wasHandlingAtSeek = false;
  #hadFault = false;
  #hadOnlyCloses = true;
  #hadLayoutChange = false;
  #hasReleasedChunks = false;
  #lackedSchema = false;

  constructor(program: Program, ledger: Ledger) {
    this.#program = program;
    this.ledger = ledger;
    this.failures = new Failures(program, ledger);
    this.redeliveries = new Redeliveries(program, this);
    this.#uncertainSeek = new Grants(ledger, {});
    this.#delayFactor = isScalable(program) ? SHARED_TICK_FACTOR : 1;
  }

  /** Messages that the application has yet to process, or to find in the dead letter topic. */
  get outstanding(): Tracked[] {
    return this.messages.filter((m) => isExpected(m) && (m.state === "due" || m.state === "received"));
  }

  get hadFault(): boolean {
    return this.#hadFault;
  }

  get hasSought(): boolean {
    return this.#hasSought;
  }

  /** Whether a seek or restart may have moved the cursor back. */
  get hasRewound(): boolean {
    return this.#hasRewound;
  }

  get lackedSchema(): boolean {
    return this.#lackedSchema;
  }

  get hasReleasedChunks(): boolean {
    return this.#hasReleasedChunks;
  }

  get delivered(): Delivered[] {
    return this.messages
      .filter(({ id }) => id !== undefined)
      .map((m) => ({
        wasAllowedToRepeat: m.repeats.wasGranted || m.resends.wasGranted,
        mayStillRepeat: mayRepeat(m),
        hasRepeated: m.hasRepeated === true,
      }));
  }

  /** Whether times and counts are exact, because only the application's own requests have caused redeliveries. */
  get isUndisturbed(): boolean {
    return this.#program.broker === "simulated" && !this.#hadFault && !this.#hasRewound && !this.#hasReleasedChunks;
  }

  /** Whether a transaction may be hiding the messages behind its own. */
  get hasUnfinishedTransaction(): boolean {
    return this.messages.some(({ transaction }) => transaction !== undefined && transaction.endedAt === undefined);
  }

  /** If two consumers each hold chunks of an unfinished send, neither can prove on a quiet topic that they are abandoned. */
  get mayKeepAbandonedChunks(): boolean {
    const { consumer, steps } = this.#program;
    const hasUpload = steps.some(({ op }) => op === "upload");
    const mayBeAbandoned = (m: Tracked): boolean =>
      m.producer.chunking !== "off" && (hasUpload || m.send === "unknown");
    return consumer.count > 1 && isShared(this.#program) && this.messages.some(mayBeAbandoned);
  }

  /** Changes when a message advances. Redeliveries and their results do not count, since they may repeat forever. */
  get progress(): number {
    return this.messages
      .flatMap((m) => (m.source ? [] : [m.send !== "pending", m.state !== "due", m.state === "processed"]))
      .filter(Boolean).length;
  }

  sending(
    spec: MessageSpec,
    producer: ProducerSpec,
    { transaction, source }: Partial<Pick<Tracked, "transaction" | "source">> = {},
  ): Tracked {
    const n = this.messages.length;
    const sentAt = Date.now();
    const value = createValue(this.#program, n, spec);
    const deliverAt = spec.delayMs > 0 ? sentAt + spec.delayMs * this.#delayFactor : undefined;
    const m: Tracked = {
      n,
      spec,
      producer,
      value,
      deliverAt,
      transaction,
      source,
      sentAt,
      receivedAtMs: [],
      resends: new Grants(this.ledger, { n }),
      repeats: new Grants(this.ledger, { n }),
      reorders: new Grants(this.ledger, { n }),
      send: "pending",
      state: "due",
    };
    this.messages.push(m);
    return m;
  }

  /** A send has ended and made room, or a new one has pushed the waiting messages ahead. */
  listsMayAdvance(): void {
    this.listsAdvancedAtMs = performance.now();
  }

  stored(m: Tracked, id: MessageId): void {
    ok(id.entryId >= 0 || (this.#program.deduplication && this.#hadFault), `#${m.n} has a receipt without a position`);
    ok(m.timedOutBefore === undefined, `#${m.n} was confirmed although #${m.timedOutBefore?.n} timed out before it`);
    m.send = "stored";
    if (id.entryId >= 0) m.receipt = { id, at: Date.now() };
    this.#checkPosition(m);
  }

  /**
   * @param closing names what was closing at the call
   * @param list the messages of its `sendMany()`
   */
  rejected(m: Tracked, error: unknown, closing: Closing, list?: readonly Tracked[]): void {
    this.listsMayAdvance();
    const outcome = this.failures.ofSend(m, error, closing);
    ok(outcome !== "rejected" || m.id === undefined, `#${m.n} was delivered although send() rejected`);
    m.send = outcome === "rejected" ? "rejected" : "unknown";
    if (outcome !== "timedOut") return;
    const isOverdue = (x: Tracked): boolean =>
      x.producer === m.producer && Date.now() - x.sentAt >= this.#program.client.sendTimeoutMs - 1;
    const isExact = this.#program.broker === "simulated" && m.transaction === undefined;
    ok(!isExact || this.messages.some(isOverdue), `#${m.n} timed out before the send timeout`);
    // A list reports a timeout once its other partitions have finished, so other sends may have begun after the timeout.
    const pendingThen = list !== undefined && this.#program.partitions > 0 ? list : this.messages;
    for (const later of pendingThen.filter(({ n }) => n > m.n)) {
      const hasSamePartition = this.#program.partitions === 0 || (m.spec.key !== null && later.spec.key === m.spec.key);
      const isBehind = later.producer === m.producer && later.transaction === m.transaction && hasSamePartition;
      // Key-based batching may have sent another key's batch first.
      const keyBasedBatching = m.producer.batching === "KeyBased" && later.spec.key !== m.spec.key;
      if (isBehind && later.send === "pending" && !this.ledger.grants(later, { keyBasedBatching }))
        later.timedOutBefore = m;
    }
  }

  /** @param calledAt when the application asked for the transaction */
  transactionBegan(id: string, calledAt: number): ModelTransaction {
    const { transactionTimeoutMs } = this.#program.client;
    const expiry = { earliestMs: calledAt + transactionTimeoutMs, latestMs: Date.now() + transactionTimeoutMs };
    const transaction: ModelTransaction = { state: "open", expiry };
    this.#transactions.set(id, transaction);
    return transaction;
  }

  /** Returns what is wrong if a message of this transaction reaches the broker now. */
  transactionWrite(id: string, toleranceMs: number): string | undefined {
    const transaction = this.#transactions.get(id);
    if (transaction?.endedAt !== undefined) return `a message was written after the end of its transaction ${id}`;
    const lateMs = Date.now() - (transaction?.expiry.latestMs ?? Number.POSITIVE_INFINITY);
    return lateMs > toleranceMs ? `a message was written ${lateMs} ms after its transaction ${id} expired` : undefined;
  }

  committed(transaction: ModelTransaction): void {
    ok(transaction.state !== "aborted", "an aborted transaction was committed");
    const failed = this.messages.find((m) => m.transaction === transaction && m.send !== "stored");
    ok(failed === undefined, `a transaction was committed although #${failed?.n} is ${failed?.send}`);
    transaction.state = "committed";
  }

  rolledBack(transaction: ModelTransaction): void {
    ok(transaction.state !== "committed", "a transaction is reported as rolled back, but its messages arrived");
    transaction.state = "aborted";
  }

  commitFailed(transaction: ModelTransaction, error: unknown): void {
    const hasFailedSend = this.messages.some((m) => m.transaction === transaction && m.send !== "stored");
    if (!hasFailedSend && Date.now() < transaction.expiry.earliestMs) this.failures.ofTransactionEnd(error);
  }

  received(message: Message<unknown>): Tracked {
    const m = this.identify(message);
    const id = message.messageId;
    this.#duringSeek?.add(m);
    const nearSeek = { ...this.#uncertainSeek.reasons, receivedDuringSeek: this.#duringSeek !== undefined };
    m.repeats.add(nearSeek);
    m.reorders.add(nearSeek);
    if (isRetry(message)) {
      ok(this.#mayHaveFailed(m), `#${m.n} is in the retry topic although it did not fail`);
      const others = { ...m.resends.reasons, copiedBeforeSeek: this.#hasRewound };
      // A redelivery of the original, which was checked on its own, may have succeeded before the first copy arrives.
      const isAwaited = m.state === "received" || (m.hasRepeated === true && !m.wasRetried);
      m.hasRepeated ||= m.state !== "received";
      ok(m.repeats.passes(isAwaited, others), `#${m.n} was retried twice`);
      m.wasRetried = true;
      if (m.state === "due" && this.#lackedSchema) m.state = "received";
      return m;
    }
    ok(!m.isFinished, `#${m.n} was redelivered although it was acknowledged before a draining close`);
    m.id ??= id;
    this.#checkPosition(m);
    this.#checkRedeliveryDelay(m, id);
    m.receivedAtMs.push(performance.now());
    this.#checkOnlyResult(m);
    const { broker, consumer, segments } = this.#program;
    const isOnPulsar = broker === "apache-pulsar";
    m.repeats.add({
      // A requested redelivery would be counted.
      pulsarDispatchesKeyTwice:
        isOnPulsar && consumer.type === "Key_Shared" && m.state !== "due" && message.redeliveryCount === 0,
      // A migration reattaches a Failover consumer as Exclusive. Soon after subscribing, the broker then rewinds again.
      pulsarRewindsAfterMigration: segments === 0 && consumer.type === "Failover" && this.#hadLayoutChange,
      // A commit reaches a sealed segment seconds late, where the client's check for skipped entries can meet it.
      pulsarAppliesCommitLate: this.#hadLayoutChange && consumer.type !== "Shared" && consumer.ack === "transaction",
    });
    ok(m.resends.passes(m.id.equals(id)), `#${m.n} was stored twice, as ${m.id.toString()} and ${id.toString()}`);
    if (m.state === "due") {
      this.#checkOrder(m);
      const earlyMs = this.redeliveries.isAlwaysShared ? (m.deliverAt ?? 0) - Date.now() : 0;
      const pulsarDeliversEarly =
        isOnPulsar && m.deliverAt !== undefined && earlyMs <= 2 * DELAY_TICK_MS * this.#delayFactor;
      ok(this.ledger.passes(m, earlyMs <= 0, { pulsarDeliversEarly }), `#${m.n} arrived ${earlyMs} ms early`);
      m.state = "received";
    } else {
      m.hasRepeated = true;
      ok(m.repeats.passes(false, m.resends.reasons), `#${m.n} was redelivered without a reason`);
    }
    this.redeliveries.received(m, id);
    return m;
  }

  /** The application could not read a message, so it asks for it again and later ones overtake it. */
  passedOver(): void {
    this.redeliveries.request();
    for (const m of this.messages) m.reorders.add({ unreadableOvertaken: true });
  }

  /** A worker could not load a message's schema, so its attempt failed before the handler was called. */
  schemaFailed(error: unknown): void {
    this.failures.ofCall("loading a schema", error);
    this.#lackedSchema = true;
    this.passedOver();
  }

  processed(m: Tracked): void {
    if (m.state === "received") m.state = "processed";
    m.processedAtMs = performance.now();
  }

  /** An acknowledgement of the subscription is on the wire. */
  acknowledgementSent(command: CommandAck): void {
    for (const m of this.messages) {
      const id = m.id ?? m.receipt?.id;
      if (id === undefined || !covers(command, id)) continue;
      m.isAcknowledgedOnWire = true;
      ok(
        m.resends.passes(m.id !== undefined || !isExpected(m), { missingSchemaFailsAttempt: this.#lackedSchema }),
        `#${m.n} is acknowledged although the application has not seen it`,
      );
    }
  }

  /** `acknowledge()` has resolved. With `ackReceiptEnabled`, that means that the broker has it. */
  acknowledgementResolved(m: Tracked): void {
    const { ackReceipt, batchIndexAck } = this.#program.consumer;
    const isDue = ackReceipt && this.isUndisturbed && (batchIndexAck || m.producer.batching === "off") && !m.hasFailed;
    ok(!isDue || m.isAcknowledgedOnWire, `acknowledging #${m.n} resolved before the broker was told`);
  }

  /** An acknowledgement may fail with its connection, or conflict with that of another delivery. */
  acknowledgementFailed(message: Message<unknown>, error: unknown): void {
    const m = this.identify(message);
    const acknowledgementRejected = m.repeats.wasGranted && codeOf(error) !== undefined;
    if (!this.ledger.passes(m, false, { acknowledgementRejected }))
      this.failures.ofCall(`acknowledging #${m.n}`, error);
    // The application negatively acknowledges it.
    m.repeats.add({ redeliveryRequested: true });
    // The application's next cumulative acknowledgement covers it.
    if (this.#program.consumer.ack === "cumulative") this.processed(m);
    this.redeliveries.requestLate(message.messageId);
  }

  deadLettered(message: Message<unknown>): void {
    const m = this.identify(message);
    this.#duringSeek?.add(m);
    const mayTimeOut = this.#program.consumer.hasAckTimeout || this.#program.client.memoryLimitBytes > 0;
    const missingSchemaFailsAttempt = this.#lackedSchema;
    const { id } = m;
    const mayHaveFailed = this.ledger.passes(m, m.hasFailed === true, {
      missingSchemaFailsAttempt,
      redeliveryRequested: id && this.redeliveries.isNamed(id),
      batchSharesRedeliveryCount: id && m.producer.batching !== "off" && this.redeliveries.isRequested(id),
      unacknowledgedAtFault: (this.#hadFault || this.#hasRewound) && m.repeats.wasGranted,
    });
    ok(mayHaveFailed, `#${m.n} is a dead letter although it did not fail`);
    ok(
      this.ledger.passes(m, m.id !== undefined, { missingSchemaFailsAttempt }),
      `#${m.n} is a dead letter although the application never saw it`,
    );
    if (isWorker(this.#program)) {
      ok(this.#mayHaveFailed(m), `#${m.n} is a dead letter although no handler failed on it`);
      ok(message.properties["pw-reason"], `the dead letter of #${m.n} has no reason`);
    } else if (this.isUndisturbed && isShared(this.#program) && m.producer.batching === "off" && !mayTimeOut) {
      const count = m.receivedAtMs.length;
      ok(count === MAX_REDELIVERIES + 1, `#${m.n} is a dead letter after ${count} deliveries`);
    }
    m.repeats.add({ copiedBeforeSeek: this.#hasRewound });
    m.reorders.add({ copiedBeforeSeek: this.#hasRewound });
    if (m.state !== "settled") m.state = "processed";
  }

  /** The consumer gave incomplete chunks back to the broker, so later messages overtake theirs. */
  chunksReleased(ids: readonly MessageId[]): void {
    this.#hasReleasedChunks = true;
    for (const id of ids) this.redeliveries.request(id);
  }

  /** Receipts and acknowledgements in flight may be lost. A restart may also lose recent cursor updates. */
  fault(kind: "close" | "disconnect" | "restart"): void {
    this.#noteFault(kind);
    if (this.#program.broker !== "simulated") this.#mayResend();
    this.redeliveries.interrupted();
    if (kind === "restart") this.redeliveries.brokerRestarted();
  }

  /** A step has planned a fault. In the simulation, that repeats nothing until it happens. */
  faultPlanned(): void {
    if (this.#program.broker === "simulated") this.#noteFault("disconnect");
    else this.fault("disconnect");
  }

  /** A consumer, worker or client begins to close. If it drains, it must send the acknowledgements that it has. */
  closing(how: StepOf<"close">["how"]): void {
    const { broker, consumer } = this.#program;
    // Another consumer's acknowledgements may still be on their way when the broker rewinds.
    const isAlone = consumer.count === 1 && broker === "simulated" && !this.#hasRewound;
    const mustAcknowledge = how === "drain" && isAlone && this.#hadOnlyCloses;
    for (const m of mustAcknowledge ? this.messages : []) {
      const isKnownToBroker = m.producer.batching === "off" || hasBatchIndexAck(this.#program);
      m.isFinished ||= m.state === "processed" && isKnownToBroker && !m.hasFailed && !mayRepeat(m) && !m.source;
    }
    this.fault("close");
  }

  /** A split, merge or migration begins. It can fail a transaction, but is no reason for a duplicate or a change of order. */
  layoutChanging(): void {
    this.#hadLayoutChange = true;
    this.failures.layoutChanging();
  }

  /**
   * A producer or consumer attaches. The last fault also affects what was sent before the client noticed it.
   *
   * @param topic the consumer's topic or partition
   */
  attaching(topic: string | undefined): void {
    if (!this.#hadFault) return;
    if (this.#program.broker !== "simulated") this.fault("close");
    else if (topic === undefined) this.#mayResend();
    else this.redeliveries.interrupted(topic);
  }

  /** Failover consumers reattach one by one, and the broker rewinds when a later one takes over. */
  consumerDeactivated(): void {
    if (this.#hadFault) this.redeliveries.interrupted();
  }

  drained(): void {
    const { forwards, ack, onFailure } = this.#program.consumer;
    for (const m of this.messages) {
      if (m.state !== "processed") continue;
      m.state = "settled";
      if (!forwards || ack !== "transaction" || onFailure === "deadLetter" || m.source !== undefined) continue;
      const hasResult = this.messages.some(
        (result) => result.source?.m === m && result.transaction?.state !== "aborted",
      );
      ok(hasResult, `#${m.n} is acknowledged, but the transaction with its result was aborted`);
    }
    this.redeliveries.drained();
  }

  seeking(): void {
    for (const m of this.messages) {
      m.isFinished = false;
      m.wasHeldAtSeek ||= m.state === "received";
    }
    this.#wasHandlingAtSeek = this.messages.some(isBeingHandled);
    this.#duringSeek = new Set();
    this.#hasSought = this.#hasRewound = true;
    // A seek drops unsent acknowledgements, as a close does.
    this.failures.closing();
  }

  /** A seek that failed may still take effect, on any partition and at any time. */
  seekFailed(error: unknown): void {
    this.failures.ofCall("seek", error);
    this.#duringSeek = undefined;
    this.#uncertainSeek.add({ failedSeekTakesEffect: true });
  }

  /** One partition was moved back to `target`, or a set of partitions to their start. */
  rewound(target: MessageId | Set<string>): void {
    const undecided = this.#duringSeek;
    this.#duringSeek = undefined;
    const { count, receiving, ack } = this.#program.consumer;
    this.#uncertainSeek.add({
      // It may still resend an acknowledgement that a fault has left unconfirmed.
      seekUndoneByOtherConsumer: count > 1 && this.failures.isDisrupted,
      seekUndoneByStoredId:
        receiving === "listener" && ack === "id" && (this.#wasHandlingAtSeek || undecided?.size !== 0),
    });
    if (this.#uncertainSeek.isGranted) return;
    for (const m of this.messages) {
      if (m.source !== undefined || undecided?.has(m)) continue;
      if (m.id === undefined) m.repeats.add({ copiedBeforeSeek: m.state !== "due" });
      else if (target instanceof Set) m.state = target.has(m.id.topic ?? "") ? "due" : m.state;
      else if (m.id.topic !== target.topic) continue;
      else if (!m.id.isBefore(target) && !startOf(m.id).isBefore(startOf(target))) m.state = "due";
      // The broker rewinds to an entry: the target's batch, or its first chunk.
      else m.repeats.add({ seekRewindsToEntry: isSameEntry(m.id, target) || !m.id.isBefore(startOf(target)) });
    }
  }

  /** Returns the message that was sent, after checking that it may be seen and has the bytes it had at the call. */
  identify(message: Message<unknown>): Tracked {
    const m = this.messages[Number(message.properties["n"])];
    ok(m !== undefined, `${message.messageId.toString()} was never sent`);
    ok(isVisible(m), `#${m.n} arrived although it is ${m.send}, with transaction ${m.transaction?.state}`);
    if (m.transaction?.state === "unknown") this.committed(m.transaction);
    let value = m.value;
    try {
      value = message.value;
    } catch (error) {
      // The writer's schema could not be loaded.
      this.failures.ofCall(`decoding #${m.n}`, error);
    }
    ok(hasValue(m, value), `#${m.n} has the wrong value`);
    ok((message.key ?? null) === m.spec.key, `#${m.n} has the wrong key`);
    ok(message.eventTime === eventTimeOf(m), `#${m.n} has the wrong event time`);
    return m;
  }

  /** Key_Shared routes a default batch by its first key, so two messages with one key can go to different consumers. */
  areRoutedTogether(a: MessageId, b: MessageId): boolean {
    const key = this.deliveredEntries.get(entryOf(a));
    return isSameEntry(a, b) || (key !== undefined && key === this.deliveredEntries.get(entryOf(b)));
  }

  #noteFault(kind: Parameters<Model["fault"]>[0]): void {
    this.#hadFault = true;
    this.#hadOnlyCloses &&= kind === "close";
    this.#hasRewound ||= kind === "restart";
    this.failures.disconnected();
    for (const m of this.messages) m.isFinished &&= kind === "close";
  }

  #mayResend(): void {
    // Each segment deduplicates on its own, so it cannot recognize a message that its parent has stored.
    const deduplicates = this.#program.deduplication && !this.#hadLayoutChange;
    for (const { send, transaction, resends } of this.messages) {
      const isUnconfirmed = send === "pending" || send === "unknown";
      resends.add({ resentAfterFault: isUnconfirmed && !deduplicates && transaction === undefined });
    }
  }

  /** A receipt names the position that consumers see. The key decides the partition and, if asked, the batch. */
  #checkPosition(m: Tracked): void {
    const { key } = m.spec;
    const id = m.receipt?.id;
    if (id === undefined || this.#program.broker !== "simulated") return;
    const isSame = m.resends.passes(m.id === undefined || m.id.equals(id));
    ok(isSame, `#${m.n} has the receipt ${id.toString()}, but arrived as ${m.id?.toString()}`);
    // Java's hash of a single character is its code.
    const isRouted = key === null || id.partitionIndex < 0 || id.partitionIndex === key.charCodeAt(0) % 2;
    ok(isRouted, `#${m.n} is in the wrong partition for its key`);
    const isMixed = (other: Tracked): boolean =>
      !!other.receipt && isSameEntry(other.receipt.id, id) && other.spec.key !== key;
    ok(
      m.producer.batching === "MixedKeys" || !this.messages.some(isMixed),
      `#${m.n} shares its entry with another key`,
    );
  }

  /** A request covers an entry or a partition, so its delay counts from the first delivery of any such message. */
  #checkRedeliveryDelay(m: Tracked, id: MessageId): void {
    const { onFailure, ack } = this.#program.consumer;
    if (m.receivedAtMs.length === 0 || !this.isUndisturbed || ack === "transaction") return;
    if (onFailure !== "nack" && onFailure !== "deadLetter" && onFailure !== "ackTimeout") return;
    const covered = this.messages.filter((x) => x.id && (!isShared(this.#program) || isSameEntry(x.id, id)));
    const waitedMs = performance.now() - Math.min(...covered.flatMap((x) => x.receivedAtMs));
    const mayNack = onFailure !== "ackTimeout" || this.redeliveries.hasLateRequests;
    ok(waitedMs >= (mayNack ? NACK_DELAY_MS : ACK_TIMEOUT_MS) - 1, `#${m.n} was redelivered after ${waitedMs} ms`);
  }

  /** A transaction that sends and acknowledges gives each stored message one result. */
  #checkOnlyResult(m: Tracked): void {
    const { source } = m;
    if (source === undefined || m.transaction === undefined || this.#hasRewound) return;
    const twin = this.messages.find(
      (x) => x !== m && x.id !== undefined && x.source?.id.equals(source.id) && x.source.m === source.m,
    );
    ok(twin === undefined, `#${source.m.n} has two committed results, #${twin?.n} and #${m.n}`);
  }

  #checkOrder(m: Tracked): void {
    for (const later of this.messages) {
      if (!mustPrecede(this.#program, m, later)) continue;
      const reasons = reasonsToOvertake(this.#program, this, m, later);
      ok(this.ledger.passes(m, later.state === "due", reasons), `#${m.n} arrived after #${later.n}`);
    }
  }

  #mayHaveFailed(m: Tracked): boolean {
    return this.ledger.passes(m, m.hasFailed === true, { missingSchemaFailsAttempt: this.#lackedSchema });
  }
}

/** Whether a consumer or reader may see the message. */
export const isVisible = ({ send, producer, transaction }: Tracked): boolean =>
  send !== "rejected" &&
  producer.encryption !== "unreadable" &&
  !["open", "aborted"].includes(transaction?.state ?? "");

/** Whether it must. */
export const isExpected = (m: Tracked): boolean =>
  isVisible(m) && (m.send !== "unknown" || m.id !== undefined) && m.transaction?.state !== "unknown";

/** Avro records are instances of a generated class. */
export const hasValue = (m: Tracked, value: unknown): boolean =>
  isDeepStrictEqual(typeof value === "object" && !Buffer.isBuffer(value) ? { ...value } : value, m.value);

export const eventTimeOf = ({ n }: Tracked): number | undefined => (n % 2 === 0 ? undefined : n);

/** A copy whose attempts a breaker has given back has the properties of the original, so only its id shows the topic. */
const isRetry = ({ properties, messageId }: Message<unknown>): boolean =>
  "RECONSUMETIMES" in properties || isRetryTopic(messageId.topic ?? "", SUBSCRIPTION);
export const startOf = (id: MessageId): MessageId => id.firstChunkMessageId ?? id;
