import type { CommandBodies, Int64 } from "@pulsewire/protocol";
import { type Clock, onAbort, type Timer } from "@pulsewire/protocol/internal";
import { type PulsarError, TimeoutError, UnknownServerError } from "../errors.ts";
import type { RequestOptions } from "./connection.ts";
import { RESPONSE_OF, type RequestType, type ResponseType } from "./request-types.ts";
import { fromServerError } from "./server-errors.ts";

interface Pending {
  readonly type: RequestType;
  readonly options: RequestOptions;
  readonly resolve: (body: CommandBodies[ResponseType]) => void;
  readonly reject: (error: unknown) => void;
  timer: Timer | undefined;
  stopListening: (() => void) | undefined;
}

/** The error fields of a response. Their names vary by response type. */
interface ErrorFields {
  readonly error?: number | undefined;
  readonly message?: string | undefined;
  readonly errorCode?: number | undefined;
  readonly errorMessage?: string | undefined;
}

/**
 * Tracks a connection's in-flight requests by id. Each settles exactly once: on a response, an ERROR, a timeout, an
 * abort or a disconnect. Late responses and unknown ids are ignored.
 */
export class PendingRequests {
  readonly #clock: Clock;
  readonly #pending: Map<Int64, Pending> = new Map();
  readonly #onRejected: (error: PulsarError, type: RequestType) => void;
  #onEmpty: (() => void) | undefined;

  /** @param onRejected called after a request is rejected with a broker error */
  constructor(clock: Clock, onRejected: (error: PulsarError, type: RequestType) => void = () => {}) {
    this.#clock = clock;
    this.#onRejected = onRejected;
  }

  get size(): number {
    return this.#pending.size;
  }

  /** Calls back as soon as no request is pending. */
  onceEmpty(callback: () => void): void {
    if (this.#pending.size === 0) callback();
    else this.#onEmpty = callback;
  }

  /** Registers a request and resolves with its response. */
  add(id: Int64, type: RequestType, timeoutMs: number, options: RequestOptions): Promise<CommandBodies[ResponseType]> {
    return new Promise((resolve, reject) => {
      const { signal } = options;
      const pending: Pending = { type, options, resolve, reject, timer: undefined, stopListening: undefined };
      this.#pending.set(id, pending);
      pending.timer = this.#clock.setTimeout(() => {
        const message = `timed out after ${Math.round(timeoutMs)} ms waiting for a response to ${type}`;
        this.#take(id)?.reject(new TimeoutError(message, options));
      }, timeoutMs);
      if (signal === undefined) return;
      pending.stopListening = onAbort(signal, () => this.#take(id)?.reject(signal.reason));
    });
  }

  /**
   * Settles a request. An error counts in any type of response, because Pulsar's proxy reports a failed
   * PARTITIONED_METADATA in a LOOKUP_RESPONSE.
   */
  settle(id: Int64, type: ResponseType, body: CommandBodies[ResponseType]): void {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    const expected = RESPONSE_OF[pending.type];
    if (type === expected && (body as CommandBodies["PRODUCER_SUCCESS"]).producerReady === false) {
      // Queued behind an exclusive producer. The final response uses the same id and may take indefinitely long.
      this.#clock.clearTimeout(pending.timer);
      pending.timer = undefined;
      pending.options.onQueued?.();
      return;
    }
    this.#take(id);
    const fields = body as ErrorFields;
    const code = fields.error ?? fields.errorCode;
    if (code !== undefined) this.#reject(pending, code, fields.message ?? fields.errorMessage);
    else if (type === expected) {
      pending.resolve(body);
      pending.options.onSuccess?.();
    } else {
      const message = `the broker responded to ${pending.type} with ${type} instead of ${expected}`;
      pending.reject(new UnknownServerError(message, pending.options));
    }
  }

  /** Handles an ERROR. Returns whether it matched a pending request. */
  fail(id: Int64, code: number, message: string): boolean {
    const pending = this.#take(id);
    if (pending === undefined) return false;
    this.#reject(pending, code, message);
    return true;
  }

  failAll(error: (options: RequestOptions) => PulsarError): void {
    for (const id of this.#pending.keys()) {
      const pending = this.#take(id);
      pending?.reject(error(pending.options));
    }
  }

  #reject(pending: Pending, code: number, message: string | undefined): void {
    const error = fromServerError(code, message, pending.options);
    pending.reject(error);
    this.#onRejected(error, pending.type);
  }

  /** Removes a request along with its timer and abort listener. */
  #take(id: Int64): Pending | undefined {
    const pending = this.#pending.get(id);
    if (pending === undefined) return undefined;
    this.#pending.delete(id);
    this.#clock.clearTimeout(pending.timer);
    pending.stopListening?.();
    if (this.#pending.size === 0) this.#onEmpty?.();
    return pending;
  }
}
