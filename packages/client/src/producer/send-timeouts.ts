import type { MessageId } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { type PulsarErrorContext, TimeoutError } from "../errors.ts";
import type { FlowControl } from "./flow-control.ts";
import type { HeldMessages } from "./held-messages.ts";
import type { PendingQueue } from "./pending-queue.ts";
import type { SendOutcomes } from "./send-outcomes.ts";

export interface SendTimeoutsOptions {
  readonly clock: Clock;
  /** 0 for no limit. */
  readonly sendTimeoutMs: number;
  readonly pending: PendingQueue<MessageId>;
  readonly held: () => HeldMessages | undefined;
  readonly flowControl: FlowControl;
  readonly outcomes: SendOutcomes;
  readonly errorContext: () => PulsarErrorContext;
}

/**
 * Enforces the send timeout at every stage. A single timer runs for the oldest message. It is not cancelled when that
 * message settles, but re-armed for the next one when it fires.
 */
export class SendTimeouts {
  readonly #options: SendTimeoutsOptions;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: SendTimeoutsOptions) {
    this.#options = options;
  }

  /** Call whenever a message is queued. */
  arm(): void {
    const { clock, sendTimeoutMs, pending, held, flowControl } = this.#options;
    if (this.#timer !== undefined || sendTimeoutMs === 0 || this.#isStopped) return;
    const oldest = pending.peek()?.startedAtMs ?? held()?.oldestMs ?? flowControl.oldestWaitingMs();
    if (oldest === undefined) return;
    const delay = Math.max(1, Math.ceil(oldest + sendTimeoutMs - clock.monotonicNow()));
    this.#timer = clock.setTimeout(() => this.#onTimer(), delay);
  }

  stop(): void {
    this.#isStopped = true;
    this.#options.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #onTimer(): void {
    const { clock, sendTimeoutMs, pending, held, flowControl, outcomes, errorContext } = this.#options;
    this.#timer = undefined;
    const latest = clock.monotonicNow() - sendTimeoutMs;
    const error = (): TimeoutError =>
      new TimeoutError(`timed out after ${sendTimeoutMs} ms waiting for a send receipt`, errorContext());
    // Remove these first, or rejecting the pending entries would unblock and send them.
    const waiting = flowControl.takeExpired(latest);
    for (let op = pending.takeExpired(latest); op !== undefined; op = pending.takeExpired(latest)) {
      outcomes.reject([op], error());
    }
    for (const { reject, sizeBytes } of held()?.takeExpired(latest) ?? []) {
      outcomes.refuse([reject], sizeBytes, error());
    }
    held()?.notifyDrained();
    for (const message of waiting) message.reject(error());
    this.arm();
  }
}
