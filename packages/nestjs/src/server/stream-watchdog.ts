import { GRACE_MS, heartbeatTimeoutMs, PROPERTIES, type RunningCall, StoppingError } from "@pulsewire/client/internal";
import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";
import type { ControlTopic } from "./control-topic.ts";

/** Most reply streams end sooner and never need the control topic. */
const CANCELLABLE_AFTER_MS = 1000;

const NOTHING: Readonly<Record<string, string>> = {};

/** Abort reason for a call that its caller has abandoned. */
export class CancelledError extends StoppingError {
  override readonly name: string = "CancelledError";
}

/**
 * Ends an abandoned reply stream, which would otherwise hold a concurrency slot. Replies in a long-running stream name
 * the control topic, where the caller sends heartbeats while it is subscribed and a cancellation afterwards.
 */
export class StreamWatchdog {
  #control: ControlTopic;
  /** The reply topic, while it can still replace a control topic that the broker refuses. */
  #substitute: string | undefined;
  #release: (() => void) | undefined;
  readonly #call: RunningCall;
  readonly #id: string;
  /** NaN if the caller sends no heartbeats. */
  readonly #requestTimeoutMs: number;
  readonly #clock: Clock;
  #unlisten: (() => void) | undefined;
  #timer: Timer | undefined;
  #lastReplyAtMs = 0;

  constructor(
    control: ControlTopic,
    call: RunningCall,
    request: Readonly<Record<string, string>>,
    clock: Clock = systemClock,
  ) {
    this.#control = control;
    this.#call = call;
    this.#id = request[PROPERTIES.id] ?? "";
    if (request[PROPERTIES.cancelViaReply] !== undefined) this.#substitute = request[PROPERTIES.replyTo];
    this.#requestTimeoutMs = Number(request[PROPERTIES.timeout]);
    this.#clock = clock;
  }

  /** Call for each non-final reply. Returns its properties. */
  onReply(): Readonly<Record<string, string>> {
    if (this.#call.reason !== undefined) return NOTHING;
    this.#lastReplyAtMs = this.#clock.monotonicNow();
    if (this.#timer === undefined) this.#expectReply();
    if (this.#lastReplyAtMs - this.#call.startedAtMs < CANCELLABLE_AFTER_MS) return NOTHING;
    this.#openControl();
    if (!this.#control.isReady) return NOTHING;
    if (this.#unlisten === undefined) {
      this.#unlisten = this.#control.listen(this.#id, ({ properties }) => {
        if (properties[PROPERTIES.id] === undefined) this.#expectHeartbeat();
        else this.#cancel("the caller cancelled the request");
      });
      this.#expectHeartbeat();
    }
    return { [PROPERTIES.cancelTo]: this.#control.topic };
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#unlisten?.();
    this.#release?.();
  }

  #openControl(): void {
    void this.#control.open();
    if (!this.#control.isRefused || this.#substitute === undefined) return;
    this.#unlisten?.();
    this.#unlisten = undefined;
    ({ control: this.#control, release: this.#release } = this.#control.substitute(this.#substitute));
    this.#substitute = undefined;
    void this.#control.open();
  }

  /** A stream can go quiet before the caller knows the control topic. The caller's own timeout then ends it. */
  #expectReply(): void {
    const remainingMs = this.#lastReplyAtMs + this.#requestTimeoutMs + GRACE_MS - this.#clock.monotonicNow();
    if (remainingMs <= 0) this.#cancel("the caller timed out waiting for the next reply");
    else this.#setTimer(remainingMs, () => this.#expectReply());
  }

  #expectHeartbeat(): void {
    const { epoch, topic } = this.#control;
    const timeoutMs = heartbeatTimeoutMs(this.#requestTimeoutMs);
    this.#setTimer(timeoutMs, () => {
      // Silence proves nothing if this server was disconnected.
      if (!this.#control.isReady || this.#control.epoch !== epoch) this.#expectHeartbeat();
      else this.#cancel(`timed out after ${timeoutMs} ms waiting for the caller's heartbeat on ${topic}`);
    });
  }

  #setTimer(delayMs: number, onTimeout: () => void): void {
    this.#clock.clearTimeout(this.#timer);
    if (!Number.isNaN(delayMs)) this.#timer = this.#clock.setTimeout(onTimeout, delayMs);
  }

  #cancel(reason: string): void {
    this.#call.abort(new CancelledError(reason));
  }
}
