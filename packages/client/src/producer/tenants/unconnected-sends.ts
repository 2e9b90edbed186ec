import type { MessageId } from "@pulsewire/protocol";
import { onAbort } from "@pulsewire/protocol/internal";
import { PulsarError, TimeoutError } from "../../errors.ts";
import { type HiddenSendOptions, WHILE_DISCONNECTED } from "../../hidden-options/sending.ts";
import type { ProducerMessage, SendOptions } from "../../producer-message.ts";
import type { ProducerStatisticsRecorder } from "../../statistics/producer-statistics.ts";
import { workOf } from "../../transaction/transaction-work.ts";
import { FlowControl } from "../flow-control.ts";
import { SEND_COST_BYTES } from "../heap-costs.ts";
import type { OutgoingMessage } from "../outgoing-message.ts";
import { prepareMessage } from "../prepare-send.ts";
import { promiseOf, rejectEarly, type SendResult } from "../send-result.ts";
import type { ClassicTarget, EncodedSend, TargetSettings } from "../send-target.ts";
import { SendTimer } from "../send-timer.ts";

interface Held extends EncodedSend {
  /** False if it waits for room. */
  readonly hasRoom: boolean;
  readonly heapBytes: number;
  readonly cleanUps: (() => void)[];
}

/**
 * Holds sends, in order, until their topic's partitions are known and connected. Each is encoded at once, and the limits,
 * the send timeout, its signal and its transaction already apply.
 */
export class UnconnectedSends<T> {
  /** Why the latest attempt to connect has failed. */
  lastError: PulsarError | undefined;
  readonly #settings: TargetSettings<T>;
  readonly #recorder: ProducerStatisticsRecorder;
  readonly #onEmptied: () => void;
  readonly #held: Map<OutgoingMessage, Held> = new Map();
  readonly #flowControl: FlowControl;
  readonly #sendTimer: SendTimer;
  readonly #createdAtMs: number;
  readonly #flushes: (() => void)[] = [];

  /** @param onEmptied called when the last send has been rejected */
  constructor(settings: TargetSettings<T>, recorder: ProducerStatisticsRecorder, onEmptied: () => void) {
    const { options, context } = settings;
    this.#settings = settings;
    this.#recorder = recorder;
    this.#onEmptied = onEmptied;
    this.#createdAtMs = context.clock.monotonicNow();
    // No message waits in it, because the connected producer does that.
    const unused = (): void => {};
    this.#flowControl = new FlowControl(context.memoryLimiter, options.maxPendingMessages, unused, unused);
    this.#flowControl.leavesMemory = true;
    this.#sendTimer = new SendTimer(
      context.clock,
      options.sendTimeoutMs,
      () => this.#held.keys().next().value?.startedAtMs ?? Number.POSITIVE_INFINITY,
      () => this.#onTimeout(),
    );
  }

  get size(): number {
    return this.#held.size;
  }

  get pendingMessages(): number {
    return this.#flowControl.pendingMessages;
  }

  get pendingBytes(): number {
    return this.#flowControl.pendingBytes;
  }

  get waitingMessages(): number {
    return this.size - this.pendingMessages;
  }

  /** Never throws. */
  add<V>(message: ProducerMessage<V>, given: (SendOptions & HiddenSendOptions) | undefined, result: SendResult): void {
    const options = { ...given };
    try {
      options.signal?.throwIfAborted();
      const outgoing = prepareMessage(message, this.#settings.options, this.#settings.context);
      const sent = this.#joinTransaction(outgoing, options, result);
      const cleanUps = this.#askCaller(outgoing, options);
      const { account } = this.#settings;
      const heapBytes = outgoing.waitingHeapBytes + SEND_COST_BYTES.unconnected;
      const isHeapFull = account?.admits(heapBytes) === false;
      const hasRoom = !isHeapFull && this.waitingMessages === 0 && this.#flowControl.tryAcquire(outgoing);
      if (isHeapFull || (!hasRoom && !this.#settings.options.blockIfQueueFull)) {
        for (const cleanUp of cleanUps) cleanUp();
        throw this.#flowControl.fullError({ topic: this.#settings.options.topic }, isHeapFull);
      }
      if (options.copy === false) outgoing.borrowPayload();
      outgoing.copyPayload();
      outgoing.resolve = result.resolve;
      outgoing.reject = result.reject;
      outgoing.startedAtMs = this.#settings.context.clock.monotonicNow();
      this.#sendTimer.watch(outgoing.startedAtMs);
      const routed = forRouting(message, outgoing);
      const own = { ...options, copy: true };
      this.#held.set(outgoing, { outgoing, routed, options: own, sent, hasRoom, heapBytes, cleanUps });
      account?.add(heapBytes);
      cleanUps.push(onAbort(options.signal, () => this.#onAbort(outgoing, options.signal?.reason)));
    } catch (error) {
      rejectEarly(error, options, result.reject);
    }
  }

  /** Resolves once the held sends have settled. */
  settled(): Promise<void> {
    return this.size === 0 ? Promise.resolve() : new Promise((resolve) => this.#flushes.push(resolve));
  }

  /** Passes all sends on, oldest first. Call at most once. */
  moveTo(target: ClassicTarget): void {
    this.#sendTimer.stop();
    const all = [...this.#held.values()];
    // The target reserves their memory again.
    for (const held of all) this.#remove(held);
    for (const held of all) target.sendEncoded(held);
    if (this.#flushes.length > 0) void target.settled().then(() => this.#endFlushes());
  }

  /** Rejects all sends, because none may be stored behind a failed one. */
  fail(error: unknown): void {
    if (this.size > 0 && PulsarError.isPulsarError(error)) this.#settings.onQueueFailed(error);
    for (const outgoing of this.#held.keys()) this.#reject(outgoing, error);
  }

  /** A commit may follow at once, and must wait for the send. Returns the result that it waits for. */
  #joinTransaction(
    outgoing: OutgoingMessage,
    { transaction }: SendOptions,
    result: SendResult,
  ): Promise<MessageId> | undefined {
    if (transaction === undefined) return undefined;
    const work = workOf(transaction, "send options");
    if (work.stateError !== undefined) throw work.stateError;
    outgoing.transaction = work;
    const sent = promiseOf(result);
    work.track(sent);
    work.join(this, () => ({
      flush: () => void this.settled(),
      dropUnsent: (error) => {
        for (const each of this.#held.keys()) if (each.transaction === work) this.#reject(each, error);
      },
    }));
    return sent;
  }

  /** Returns what to call when the wait ends. @throws if the caller does not want the message to wait */
  #askCaller(outgoing: OutgoingMessage, { [WHILE_DISCONNECTED]: onWait }: HiddenSendOptions): (() => void)[] {
    if (onWait === undefined) return [];
    const { options, context } = this.#settings;
    const disconnectedMs = context.clock.monotonicNow() - this.#createdAtMs;
    const disconnection = { topic: options.topic, disconnectedMs, waitingMessages: this.size };
    return [onWait(disconnection, (error) => this.#reject(outgoing, error))];
  }

  /** A gap in the application's sequence ids is permanent with deduplication, so such a message is still published. */
  #onAbort(outgoing: OutgoingMessage, reason: unknown): void {
    if (outgoing.sequenceId === undefined) this.#reject(outgoing, reason);
    else outgoing.reject(reason, true);
  }

  #onTimeout(): void {
    const { topic, sendTimeoutMs } = this.#settings.options;
    const cause = this.#settings.context.refusals?.find(topic) ?? this.lastError;
    const text = `timed out after ${sendTimeoutMs} ms connecting to ${topic}`;
    this.fail(new TimeoutError(cause === undefined ? text : `${text}: ${cause.message}`, { topic, cause }));
  }

  #reject(outgoing: OutgoingMessage, error: unknown): void {
    const held = this.#held.get(outgoing);
    if (held === undefined) return;
    this.#remove(held);
    if (held.hasRoom) this.#recorder.totals.sendFailed += 1;
    outgoing.reject(error);
    if (this.size > 0) return;
    this.#sendTimer.stop();
    this.#endFlushes();
    this.#onEmptied();
  }

  #remove({ outgoing, hasRoom, heapBytes, cleanUps }: Held): void {
    this.#settings.account?.add(-heapBytes);
    this.#held.delete(outgoing);
    if (hasRoom) this.#flowControl.release(1, outgoing.sizeBytes);
    for (const cleanUp of cleanUps) cleanUp();
  }

  #endFlushes(): void {
    for (const resolve of this.#flushes.splice(0)) resolve();
  }
}

/** The partition is chosen later, when the caller may have reused the message and its buffers. */
function forRouting<V>(message: ProducerMessage<V>, outgoing: OutgoingMessage): ProducerMessage<V> {
  const { partitionKey, partitionKeyB64Encoded, orderingKey } = outgoing;
  const key = partitionKeyB64Encoded ? Buffer.from(partitionKey ?? "", "base64") : partitionKey;
  return { ...message, value: message.value, key, orderingKey };
}
