import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { WhileDisconnected } from "../hidden-options/sending.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

interface Waiting {
  readonly submit: () => void;
  readonly onEnd: () => void;
}

/** The backoff grows to a minute, which is too long for a caller that is waiting. */
const RETRY_INTERVAL_MS = 500;

/** Keeps messages back, in order, until their partition is connected. */
export class ConnectionGate {
  readonly #topic: string;
  readonly #clock: Clock;
  readonly #retryNow: () => void;
  readonly #waiting: Map<OutgoingMessage, Waiting> = new Map();
  #marks: (() => void)[] = [];
  #closedAtMs: number | undefined;
  #timer: Timer | undefined;

  /** @param retryNow cuts the backoff of the reconnect short */
  constructor(topic: string, clock: Clock, retryNow: () => void) {
    this.#topic = topic;
    this.#clock = clock;
    this.#retryNow = retryNow;
    this.#closedAtMs = clock.monotonicNow();
  }

  get isClosed(): boolean {
    return this.#closedAtMs !== undefined;
  }

  get size(): number {
    return this.#waiting.size;
  }

  close(): void {
    this.#closedAtMs ??= this.#clock.monotonicNow();
  }

  /** Call only while closed. @param submit runs when the gate opens */
  wait(message: OutgoingMessage, onWait: WhileDisconnected, submit: () => void): void {
    // A rejected message also shows that somebody needs the partition.
    this.#retrySoon();
    const disconnectedMs = this.#clock.monotonicNow() - (this.#closedAtMs ?? 0);
    const partition = { topic: this.#topic, disconnectedMs, waitingMessages: this.#waiting.size };
    try {
      const onEnd = onWait(partition, (error) => this.#end(message, () => message.reject(error)));
      message.copyPayload();
      this.#waiting.set(message, { submit, onEnd });
    } catch (error) {
      message.reject(error);
    }
  }

  /** Submits the waiting messages at once, so that no later one can overtake them. */
  open(): void {
    this.#closedAtMs = undefined;
    for (const [message, { submit }] of this.#waiting) this.#end(message, submit);
  }

  rejectAll(error: unknown): void {
    this.#clock.clearTimeout(this.#timer);
    for (const message of this.#waiting.keys()) this.#end(message, () => message.reject(error));
  }

  /** Calls back once no message waits. */
  whenEmpty(reached: () => void): void {
    if (this.#waiting.size === 0) reached();
    else this.#marks.push(reached);
  }

  #end(message: OutgoingMessage, settle: () => void): void {
    const waiting = this.#waiting.get(message);
    if (waiting === undefined) return;
    this.#waiting.delete(message);
    waiting.onEnd();
    settle();
    if (this.#waiting.size > 0) return;
    const marks = this.#marks;
    this.#marks = [];
    for (const reached of marks) reached();
  }

  #retrySoon(): void {
    this.#timer ??= this.#clock.setTimeout(() => {
      this.#timer = undefined;
      this.#retryNow();
      if (this.#waiting.size > 0) this.#retrySoon();
    }, RETRY_INTERVAL_MS);
  }
}
