import {
  GRACE_MS,
  heartbeatTimeoutMs,
  PROPERTIES,
  type RunningCall,
  STATUS_INTERVAL_MS,
  StoppingError,
} from "@pulsewire/client/internal";
import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";
import type { ControlTopic } from "./control-topic.ts";
import { RequestControl } from "./request-control.ts";
import type { StreamSlot } from "./stream-slots.ts";

/** Most reply streams end sooner and never need the control topic. */
const CHECK_INTERVAL_MS = 1000;
/**
 * The time after the caller's timeout in which an Observable may finish its work on a first reply. After that, the
 * service unsubscribes if another request needs the room.
 */
const FINISH_MS = 60_000;

type Properties = Readonly<Record<string, string>>;

const NOTHING: Properties = {};

/** Abort reason for a call that its caller has abandoned. */
export class CancelledError extends StoppingError {
  override readonly name: string = "CancelledError";
}

interface Stream {
  readonly slot: StreamSlot;
  readonly cancelWhenAbandoned: boolean;
  /** Whether the handler's work is a promise, which cannot be stopped. */
  readonly isPromise: () => boolean;
  readonly run: () => string | undefined;
  readonly sendStatus: (controlTopic: string | undefined) => void;
}

/**
 * Ends an abandoned reply stream, which would otherwise hold a concurrency slot. A long-running stream names the control
 * topic in its replies, or in a status while it is quiet. The caller sends heartbeats there, and says when it has gone.
 */
export class StreamWatchdog {
  readonly #control: RequestControl;
  readonly #call: RunningCall;
  readonly #request: Properties;
  readonly #stream: Stream;
  /** NaN if the caller sends no heartbeats. */
  readonly #requestTimeoutMs: number;
  readonly #clock: Clock;
  /** The control topic that the caller was last told of. */
  #named: string | undefined;
  #isNamedInReply = false;
  #hasHeartbeats = false;
  #hasTimedOut = false;
  #checkTimer: Timer | undefined;
  #heartbeatTimer: Timer | undefined;
  #lastReplyAtMs: number | undefined;
  #lastSentAtMs: number;

  constructor(
    control: ControlTopic,
    call: RunningCall,
    request: Properties,
    stream: Stream,
    clock: Clock = systemClock,
  ) {
    this.#control = new RequestControl(control, request, (properties) => this.#onControl(properties));
    this.#call = call;
    this.#request = request;
    this.#stream = stream;
    this.#requestTimeoutMs = Number(request[PROPERTIES.timeout]);
    this.#clock = clock;
    this.#lastSentAtMs = call.startedAtMs;
    this.#scheduleCheck();
  }

  /** Call for each non-final reply. Returns its properties. */
  onReply(): Properties {
    if (this.#call.reason !== undefined) return NOTHING;
    this.#lastSentAtMs = this.#lastReplyAtMs = this.#clock.monotonicNow();
    if (this.#lastReplyAtMs - this.#call.startedAtMs < CHECK_INTERVAL_MS) return NOTHING;
    const topic = this.#control.open();
    if (topic === undefined) return NOTHING;
    const isNew = topic !== this.#named || !this.#isNamedInReply;
    this.#named = topic;
    this.#isNamedInReply = true;
    if (isNew) this.#expectHeartbeat();
    return { [PROPERTIES.cancelTo]: topic };
  }

  stop(): void {
    this.#clock.clearTimeout(this.#checkTimer);
    this.#clock.clearTimeout(this.#heartbeatTimer);
    this.#control.close();
    this.#stream.slot.onEnded(this.#lastReplyAtMs === undefined && this.#call.reason === undefined);
  }

  #scheduleCheck(): void {
    this.#checkTimer = this.#clock.setTimeout(() => {
      this.#scheduleCheck();
      if (this.#lastReplyAtMs === undefined && this.#stream.isPromise()) return;
      if (!this.#isNamedInReply && !this.#hasHeartbeats) this.#checkTimeout();
      if (this.#call.reason !== undefined) return;
      this.#stream.slot.onHeld();
      if (PROPERTIES.acceptsStatus in this.#request && !this.#hasTimedOut) this.#report();
    }, CHECK_INTERVAL_MS);
  }

  /** The caller may never learn of the control topic. Its own timeout then shows that it has gone. */
  #checkTimeout(): void {
    const quietMs = this.#clock.monotonicNow() - (this.#lastReplyAtMs ?? this.#call.startedAtMs);
    const lateMs = quietMs - this.#requestTimeoutMs - GRACE_MS;
    const reason = "the caller timed out waiting for the next reply";
    this.#hasTimedOut = lateMs >= FINISH_MS;
    const isOver = this.#lastReplyAtMs === undefined ? this.#hasTimedOut && this.#stream.slot.evict() : lateMs >= 0;
    if (isOver) this.#cancel(reason);
    else if (lateMs >= 0) this.#onCallerGone(reason);
  }

  #report(): void {
    const topic = this.#control.open();
    const nowMs = this.#clock.monotonicNow();
    if (topic !== undefined && topic !== this.#named) {
      this.#named = topic;
      this.#expectHeartbeat();
    } else if (nowMs - this.#lastSentAtMs < STATUS_INTERVAL_MS) return;
    this.#lastSentAtMs = nowMs;
    this.#stream.sendStatus(topic);
  }

  #onControl(properties: Properties): void {
    const reason = "the caller cancelled the request";
    if (PROPERTIES.id in properties) this.#cancel(reason);
    else if (PROPERTIES.heartbeat in properties) {
      this.#hasHeartbeats = true;
      this.#expectHeartbeat();
    } else if (!(PROPERTIES.run in properties)) this.#onCallerGone(reason);
    else if (PROPERTIES.ignored in properties && properties[PROPERTIES.run] === this.#stream.run())
      this.#onCallerGone(reason);
  }

  #expectHeartbeat(): void {
    const { epoch, topic } = this.#control.current;
    const cancelsAtTimeout = this.#isNamedInReply || this.#stream.cancelWhenAbandoned;
    const isFirst = !this.#hasHeartbeats && !cancelsAtTimeout && PROPERTIES.stream in this.#request;
    const timeoutMs = heartbeatTimeoutMs(
      isFirst ? Math.min(this.#requestTimeoutMs, STATUS_INTERVAL_MS) : this.#requestTimeoutMs,
    );
    const onTimeout = (): void => {
      const reason = `timed out after ${timeoutMs} ms waiting for the caller's heartbeat on ${topic}`;
      // Silence proves nothing if this server was disconnected.
      if (!this.#control.current.isReady || this.#control.current.epoch !== epoch) this.#expectHeartbeat();
      else if (cancelsAtTimeout) this.#cancel(reason);
      else if (this.#hasHeartbeats) this.#onCallerGone(reason);
      else this.#onNoFirstHeartbeat();
    };
    this.#clock.clearTimeout(this.#heartbeatTimer);
    if (!Number.isNaN(timeoutMs)) this.#heartbeatTimer = this.#clock.setTimeout(onTimeout, timeoutMs);
  }

  /** The caller has probably gone, but may only lack its grant on the control topic. So a stream ends only if its slot is needed. */
  #onNoFirstHeartbeat(): void {
    this.#continueWithoutCaller();
    if (!(PROPERTIES.stream in this.#request)) return;
    // The first wait for a heartbeat is short, and a slow caller gets the full time.
    const isOverdue = this.#clock.monotonicNow() - this.#call.startedAtMs >= heartbeatTimeoutMs(this.#requestTimeoutMs);
    if (isOverdue && this.#stream.slot.evictSilent()) this.#cancel("the caller has sent no heartbeat");
    else this.#expectHeartbeat();
  }

  /** Unless the handler or the caller says that it is a feed, the Observable may be in the middle of its work, such as a payment. */
  #onCallerGone(reason: string): void {
    this.#hasHeartbeats = false;
    if (this.#stream.cancelWhenAbandoned || PROPERTIES.stream in this.#request) this.#cancel(reason);
    else this.#continueWithoutCaller();
  }

  #continueWithoutCaller(): void {
    const quietMs = this.#lastReplyAtMs === undefined ? undefined : this.#clock.monotonicNow() - this.#lastReplyAtMs;
    this.#stream.slot.onAbandoned({ isStream: PROPERTIES.stream in this.#request, quietMs });
  }

  #cancel(reason: string): void {
    this.#call.abort(new CancelledError(reason));
  }
}
