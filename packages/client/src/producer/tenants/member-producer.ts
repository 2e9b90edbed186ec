import { isScalable, parseMemberName, type Timer } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import { isTransient } from "../../faults/encryption-refusal.ts";
import type { ProducerMessage, SendOptions } from "../../producer-message.ts";
import {
  type ProducerQueue,
  type ProducerStatistics,
  ProducerStatisticsRecorder,
} from "../../statistics/producer-statistics.ts";
import { hasCode } from "../../util/has-code.ts";
import { inRootContext } from "../../util/root-context.ts";
import { sleep } from "../../util/sleep.ts";
import type { SendReject, SendResolve } from "../outgoing-message.ts";
import { isSendObserved, observeSend } from "../prepare-send.ts";
import type { ProducerSettings } from "../producer-options.ts";
import { rejectEarly } from "../send-result.ts";
import type { ClassicTarget, SendTarget, TargetSettings } from "../send-target.ts";
import { UnconnectedSends } from "./unconnected-sends.ts";

/** A tenant's producer closes after one to two of these without a send. */
export const MEMBER_IDLE_MS = 60_000;

/** Attempts end at the operation timeout, and only the send timeout limits a send. */
const RETRY_DELAY_MS = 500;

/** Looks up the topic's partitions, and resolves with a connected target. */
export type ConnectTarget<T> = (settings: TargetSettings<T>, signal: AbortSignal | undefined) => Promise<ClassicTarget>;

interface Opening<T> {
  readonly sends: UnconnectedSends<T>;
  readonly abort: AbortController;
}

/** Whether the topic is a tenant's, or one of its retry and dead letter topics, and the producer may let go of it. */
export function connectsOnDemand({ topic, accessMode, initialSequenceId }: ProducerSettings): boolean {
  if (accessMode !== "Shared" || initialSequenceId !== undefined) return false;
  return !isScalable(topic) && parseMemberName(topic) !== undefined;
}

/**
 * Sends to one topic of a tenant, and connects to it only for a send. A reconnect would recreate an erased topic, so it
 * drops a disconnected target that has nothing pending. It also drops an idle one.
 *
 * The next send starts with a lookup, because a recreated topic may have other partitions. So no failure is permanent.
 */
export class MemberProducer<T> implements SendTarget {
  /** Called when it has let go of everything. */
  onUnused: (() => void) | undefined = undefined;
  readonly #settings: TargetSettings<T>;
  readonly #connect: ConnectTarget<T>;
  readonly #recorder: ProducerStatisticsRecorder;
  /** At most one of these two is set. */
  #target: ClassicTarget | undefined;
  #opening: Opening<T> | undefined;
  /** Resolves once the earlier targets have left the broker, which allows one producer of a name. */
  #released: Promise<unknown> = Promise.resolve();
  #idleTimer: Timer | undefined;
  #sends = 0;
  #isInterrupted = false;
  #name = "";
  #lastSequenceId = -1n;
  /** Set by `stop()`. Later sends reject with its error. */
  #stopped: { readonly error: unknown } | undefined;

  constructor(settings: TargetSettings<T>, connect: ConnectTarget<T>) {
    this.#recorder = settings.recorder ?? new ProducerStatisticsRecorder(settings.context.clock);
    this.#settings = { ...settings, recorder: this.#recorder };
    this.#connect = connect;
  }

  /** Optional, because a send connects too. */
  async open(signal?: AbortSignal): Promise<void> {
    this.#adopt(await this.#connectOnce(signal));
  }

  get name(): string {
    return this.#target?.name ?? this.#name;
  }

  get lastSequenceId(): bigint {
    return this.#target?.lastSequenceId ?? this.#lastSequenceId;
  }

  get isBlocked(): boolean {
    return this.#target?.isBlocked ?? (this.#opening?.sends.waitingMessages ?? 0) > 0;
  }

  get queue(): ProducerQueue {
    return this.#target?.queue ?? this.#opening?.sends ?? { pendingMessages: 0, pendingBytes: 0, waitingMessages: 0 };
  }

  statistics(): ProducerStatistics {
    return this.#recorder.snapshot(this.queue);
  }

  restartStatistics(): void {
    this.#recorder.restart();
  }

  send<V>(
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void {
    this.#sends += 1;
    if (this.#target !== undefined) {
      this.#target.send(message, options, resolve, reject);
      return;
    }
    const result = { resolve, reject };
    const producer = { topic: this.#settings.options.topic, name: this.name };
    const observed = isSendObserved(message) ? observeSend(producer, message, result, this.#settings.context) : message;
    if (this.#stopped !== undefined) rejectEarly(this.#stopped.error, options, result.reject);
    else if (this.#opening !== undefined) this.#opening.sends.add(observed, options, result);
    else {
      const opening: Opening<T> = {
        sends: new UnconnectedSends(this.#settings, this.#recorder, () => this.#abandon(opening)),
        abort: new AbortController(),
      };
      this.#opening = opening;
      opening.sends.add(observed, options, result);
      // A refused message must not create the topic.
      if (opening.sends.size === 0) this.#abandon(opening);
      else inRootContext(() => this.#release(this.#reopen(opening, this.#released)));
    }
  }

  async settled(): Promise<void> {
    await (this.#target ?? this.#opening?.sends)?.settled();
  }

  async stop(error: unknown): Promise<void> {
    this.#stopped ??= { error };
    this.#opening?.sends.fail(error);
    this.#drop(error);
    await this.#released;
  }

  onEncryptionChanged(): void {
    this.#target?.onEncryptionChanged();
  }

  async #reopen({ sends, abort: { signal } }: Opening<T>, released: Promise<unknown>): Promise<void> {
    await released;
    while (!signal.aborted) {
      try {
        const target = await this.#connectOnce(signal, sends);
        if (signal.aborted) return await target.stop(signal.reason);
        this.#opening = undefined;
        this.#adopt(target);
        sends.moveTo(target);
        this.#settings.onRoom();
        return;
      } catch (error) {
        // After a lost connection, the broker may still hold this producer's name.
        if (isTransient(error) || hasCode(error, "PRODUCER_BUSY")) {
          sends.lastError = error as PulsarError;
          await sleep(RETRY_DELAY_MS, this.#settings.context.clock, signal).catch(() => {});
        } else sends.fail(error);
      }
    }
  }

  async #connectOnce(signal: AbortSignal | undefined, sends?: UnconnectedSends<T>): Promise<ClassicTarget> {
    let target: ClassicTarget | undefined;
    const isCurrent = (): boolean => target !== undefined && target === this.#target;
    const settings: TargetSettings<T> = {
      ...this.#settings,
      onState: (state, error) => isCurrent() && this.#onState(state, error),
      onFailed: (error) => isCurrent() && this.#drop(error),
      onQuotaExceeded: (error) => sends?.fail(error),
    };
    target = await this.#connect(settings, signal);
    return target;
  }

  #adopt(target: ClassicTarget): void {
    this.#target = target;
    this.#isInterrupted = false;
    this.#watchIdle();
    this.#settings.onState("ready");
  }

  #onState(state: "ready" | "reconnecting", error: PulsarError | undefined): void {
    const wasInterrupted = this.#isInterrupted;
    if (error !== undefined || state === "ready") this.#isInterrupted = error !== undefined;
    if (this.#isInterrupted && !this.#hasPending) {
      this.#drop(error);
      return;
    }
    if (this.#isInterrupted && !wasInterrupted) void this.#dropOnceSettled();
    this.#settings.onState(state, error);
  }

  get #hasPending(): boolean {
    return this.#target?.isEmpty === false;
  }

  async #dropOnceSettled(): Promise<void> {
    const target = this.#target;
    const applies = (): boolean => this.#target === target && this.#isInterrupted;
    let sends: number;
    do {
      sends = this.#sends;
      await target?.settled();
    } while (applies() && sends !== this.#sends);
    if (applies()) this.#drop(undefined);
  }

  #watchIdle(): void {
    const sends = this.#sends;
    const check = (): void => {
      if (sends === this.#sends && !this.#hasPending) this.#drop(undefined);
      else this.#watchIdle();
    };
    this.#idleTimer = inRootContext(() => this.#settings.context.clock.setTimeout(check, MEMBER_IDLE_MS));
  }

  /** @param error rejects the pending sends, if there are any */
  #drop(error: unknown): void {
    const target = this.#target;
    if (target === undefined) return;
    this.#name = target.name;
    this.#lastSequenceId = target.lastSequenceId;
    this.#target = undefined;
    this.#settings.context.clock.clearTimeout(this.#idleTimer);
    this.#release(target.stop(error));
    // The next send will connect, so a health check has nothing to report.
    this.#settings.onState("ready");
  }

  #abandon(opening: Opening<T>): void {
    if (this.#opening !== opening) return;
    this.#opening = undefined;
    opening.abort.abort();
    this.#release(undefined);
  }

  #release(work: Promise<void> | undefined): void {
    const released = Promise.all([this.#released, work]).then(() => {
      const isUnused = this.#released === released && this.#target === undefined && this.#opening === undefined;
      if (isUnused) this.onUnused?.();
    });
    this.#released = released;
  }
}
