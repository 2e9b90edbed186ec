import type { MessageId } from "@pulsewire/client";
import type { CommandAck } from "@pulsewire/protocol";
import type { Reasons } from "./ledger.ts";
import type { Model, Tracked } from "./model.ts";
import { hasBatchIndexAck, hasDeadLetters, isScalable, isShared, isWorker, type Program } from "./program.ts";
import { covers, entryOf, isSameEntry } from "./wire.ts";

/** In the simulation, a frame reaches the broker within this time. */
const MAX_LATENCY_MS = 50;
const DEFAULT_ACK_GROUP_MS = 100;
/** The embedded broker stores a cursor within this time. */
export const CURSOR_WRITE_MS = 1000;

/** Something that makes the broker take unacknowledged messages back. */
interface Return {
  /** It affects the deliveries that the broker has sent until then. */
  readonly untilMs: number;
  readonly reasonsFor: (m: Tracked, id: MessageId) => Reasons;
}

/**
 * Says which messages a fault or request may repeat. In the simulation, the frames show which deliveries it can affect.
 * On real time, it excuses every message since the backlog was last zero.
 */
export class Redeliveries {
  readonly #program: Program;
  readonly #model: Model;
  /** Requests since the backlog was last zero. Undefined requests everything. */
  #requests: (MessageId | undefined)[] = [];
  /** Requests for a message that may already be acknowledged. Their delay can end after the backlog has reached zero. */
  readonly #lateRequests: MessageId[] = [];
  /** The allowances that each message gets once the client sends a request for it. */
  readonly #requested = new Map<Tracked, Reasons>();
  readonly #returns: Return[] = [];
  /** The times at which the broker has sent each entry to the subscription. */
  readonly #sentAtMs = new Map<string, number[]>();
  /** When each message's acknowledgement was passed on to the broker. */
  readonly #acknowledgedAtMs = new Map<Tracked, number>();
  #drainedAtMs = 0;

  constructor(program: Program, model: Model) {
    this.#program = program;
    this.#model = model;
  }

  get hasLateRequests(): boolean {
    return this.#lateRequests.length > 0;
  }

  /** On a scalable topic, a Key_Shared consumer has a segment to itself unless there are too few. */
  get isAlwaysShared(): boolean {
    return isScalable(this.#program) ? this.#program.consumer.type === "Shared" : isShared(this.#program);
  }

  /** Shared subscriptions redeliver the whole entry, the others the whole partition. */
  isRequested(id: MessageId, isPerEntry: boolean = this.isAlwaysShared): boolean {
    return this.#requests.some(
      (other) => other === undefined || (other.topic === id.topic && (!isPerEntry || isSameEntry(id, other))),
    );
  }

  /** Whether the application has asked for this very message, or for all. */
  isNamed(id: MessageId): boolean {
    return this.#requests.some((other) => other === undefined || other.equals(id));
  }

  /** The application asks for one message again, or for all that it has not acknowledged. */
  request(id?: MessageId): void {
    this.#requests.push(id);
    const { ack, count } = this.#program.consumer;
    // Without batch index acknowledgement, only this consumer knows which part of a batch is done, and only until the rest
    // is acknowledged. The rest of a list, or a dead letter, is acknowledged after this request.
    // So is a copy from an earlier request, which only an ordered subscription can recognize and drop.
    const mayOverlap = id === undefined && this.#requests.length > 1 && isShared(this.#program);
    const returnsWhole =
      !hasBatchIndexAck(this.#program) && (count > 1 || ack === "list" || mayOverlap || hasDeadLetters(this.#program));
    for (const m of this.#model.messages) {
      if (m.id === undefined || !this.isRequested(m.id)) continue;
      const isProcessedInBatch = m.state === "processed" && m.producer.batching !== "off";
      this.#onRequested(m, {
        // A repeat of a processed message can fail too.
        redeliveryRequested: m.state === "received" || (m.hasRepeated && isBeingHandled(m)),
        heldAtSeek: m.state === "processed" && m.wasHeldAtSeek,
        batchReturnsWhole: isProcessedInBatch && returnsWhole,
        // It omits the acknowledged indexes if the batch is completed while it is being read.
        pulsarRepeatsBatch: isProcessedInBatch && this.#program.broker === "apache-pulsar",
      });
    }
  }

  /** Like {@link request}, for a message that may be acknowledged in the meantime. */
  requestLate(id: MessageId): void {
    this.request(id);
    this.#lateRequests.push(id);
  }

  /** Call after the checks of a delivery from the original topic. */
  received(m: Tracked, id: MessageId): void {
    // The client may have dropped some deliveries, so this is the earliest that it can be.
    const sentAtMs = this.#sentAtMs.get(entryOf(id))?.[m.receivedAtMs.length - 1] ?? 0;
    if (this.#isTraced(m)) m.repeats.clear();
    this.#onRequested(m, { redeliveryRequested: this.isRequested(id) });
    for (const { untilMs, reasonsFor } of this.#returns) if (untilMs >= sentAtMs) m.repeats.add(reasonsFor(m, id));
  }

  /**
   * A consumer has lost its connection or partitions, or has closed.
   *
   * @param topic limits it to one topic or partition
   */
  interrupted(topic?: string): void {
    this.#takeBack(0, (m, id) => {
      const isAffected = topic === undefined || id?.topic === topic || !this.#isTraced(m);
      return { unacknowledgedAtFault: isAffected && this.#isInFlight(m) };
    });
  }

  /** A broker that stops may lose recent cursor updates. */
  brokerRestarted(): void {
    const isOnPulsar = this.#program.broker === "apache-pulsar";
    for (const m of this.#model.messages) {
      const isStored = this.#isTraced(m) && (m.id === undefined || this.#isAcknowledged(m, CURSOR_WRITE_MS));
      m.repeats.add({ brokerRestart: !isOnPulsar && !isStored, pulsarLosesAcknowledgements: isOnPulsar });
    }
  }

  /** The backlog is zero, so only a delivery that is still in a receiver queue can repeat a message. */
  drained(): void {
    this.#drainedAtMs = performance.now();
    this.#requests = [...this.#lateRequests];
    for (const m of this.#model.messages) {
      const sent = (m.id && this.#sentAtMs.get(entryOf(m.id))?.length) ?? 0;
      if (m.state === "settled" && this.#isTraced(m) && sent <= m.receivedAtMs.length) m.repeats.clear();
    }
  }

  // The frames of the subscription.

  entrySent(entry: string): void {
    this.#sentAtMs.set(entry, [...(this.#sentAtMs.get(entry) ?? []), performance.now()]);
  }

  acknowledgementPassed(command: CommandAck): void {
    // A transaction may still abort.
    if (command.txnidLeastBits !== undefined) return;
    const { messageId = [] } = command;
    const known = hasBatchIndexAck(this.#program) ? messageId : messageId.filter(({ ackSet = [] }) => !ackSet.length);
    for (const m of this.#model.messages)
      if (m.id && covers({ ...command, messageId: known }, m.id)) this.#acknowledgedAtMs.set(m, performance.now());
  }

  /** @param entries is empty if the request is for all that the consumer has of the topic */
  requestSent(topic: string, entries: readonly string[]): void {
    this.#takeBack(MAX_LATENCY_MS, (m, id) => {
      const isNamed = id?.topic === topic && (entries.length === 0 || entries.includes(entryOf(id)));
      return isNamed && !this.#isAcknowledged(m) ? (this.#requested.get(m) ?? {}) : {};
    });
  }

  #onRequested(m: Tracked, reasons: Reasons): void {
    const { ack, onFailure } = this.#program.consumer;
    // An aborted transaction makes the broker redeliver without a request.
    if (!this.#isTraced(m) || ack === "transaction" || onFailure === "abort") m.repeats.add(reasons);
    const applying = Object.entries(reasons).filter(([, applies]) => applies);
    if (applying.length > 0) this.#requested.set(m, { ...this.#requested.get(m), ...Object.fromEntries(applying) });
  }

  /** @param marginMs how long the broker may continue to send deliveries that are affected */
  #takeBack(marginMs: number, reasonsFor: (m: Tracked, id: MessageId | undefined) => Reasons): void {
    const isSimulated = this.#program.broker === "simulated";
    if (isSimulated) this.#returns.push({ untilMs: performance.now() + marginMs, reasonsFor });
    // A message that has not arrived yet gets its allowances when it does.
    for (const m of this.#model.messages) if (m.id !== undefined || !isSimulated) m.repeats.add(reasonsFor(m, m.id));
  }

  /** Whether the frames of one entry show all deliveries of the message. Copies, retries in process and seeks add more. */
  #isTraced(m: Tracked): boolean {
    const { hasSought, lackedSchema } = this.#model;
    return this.#program.broker === "simulated" && !m.hasFailed && !m.resends.isGranted && !hasSought && !lackedSchema;
  }

  /** Whether the broker has had an acknowledgement of the latest delivery for `ms`. */
  #isAcknowledged(m: Tracked, ms = 0): boolean {
    const atMs = this.#acknowledgedAtMs.get(m);
    if (atMs === undefined || m.id === undefined || !this.#isTraced(m)) return false;
    const sentAtMs = this.#sentAtMs.get(entryOf(m.id))?.at(-1) ?? Infinity;
    return sentAtMs < atMs && performance.now() - atMs > ms + MAX_LATENCY_MS;
  }

  /** Whether the broker may not have the acknowledgement of a message yet. */
  #isInFlight(m: Tracked): boolean {
    const { broker, consumer } = this.#program;
    const { failures, hasRewound, messages } = this.#model;
    const { id } = m;
    // A restart can lose a settled acknowledgement, and the next delivery then needs another.
    const wasSentAgain = id !== undefined && (this.#sentAtMs.get(entryOf(id))?.at(-1) ?? 0) > this.#drainedAtMs;
    if ((m.state === "settled" && !wasSentAgain) || this.#isAcknowledged(m)) return false;
    if (broker !== "simulated" || failures.isDisrupted || hasRewound || id === undefined) return true;
    // Without a disruption, the client must have sent the acknowledgements that are due.
    const sentByMs =
      performance.now() - (m.source === undefined ? consumer.ackGroupMs : DEFAULT_ACK_GROUP_MS) - MAX_LATENCY_MS;
    const isDue = (other: Tracked): boolean => (other.processedAtMs ?? Infinity) <= sentByMs && !isBeingHandled(other);
    // An acknowledgement can wait for the rest of its batch, and that of an ordered worker also for earlier entries.
    const waitsForEarlier = isWorker(this.#program) && this.#program.worker.isOrdered;
    return messages.some((other) => {
      const otherId = other.id ?? other.receipt?.id;
      const isAwaited =
        otherId !== undefined && (isSameEntry(id, otherId) || (waitsForEarlier && otherId.isBefore(id)));
      return isAwaited && (other.hasFailed || mayRepeat(other) || this.#requested.has(other) || !isDue(other));
    });
  }
}

export const mayRepeat = (m: Tracked): boolean => m.repeats.isGranted || m.resends.isGranted;

/** Whether the application has not finished the latest delivery. */
export const isBeingHandled = ({ processedAtMs = -1, receivedAtMs }: Tracked): boolean =>
  processedAtMs < (receivedAtMs.at(-1) ?? -1);
