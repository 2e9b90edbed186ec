import { type Clock, Deferred, rejectedLater } from "@pulsewire/protocol/internal";
import { formatConsumerCommand } from "@pulsewire/protocol/websocket";
import { type PulsarError, TimeoutError } from "../errors.ts";
import { onAbortOrTimeout, type WaitOptions } from "../util/wait-for.ts";

export const END_OF_TOPIC_REQUEST: string = formatConsumerCommand({ kind: "is-end-of-topic" });

/** Tracks `isEndOfTopic` requests. Responses arrive in order, and pending requests are resent after a reconnect. */
export class EndOfTopicRequests {
  readonly #send: (text: string) => boolean;
  readonly #clock: Clock;
  readonly #open: Set<Deferred<boolean>> = new Set();
  /** Requests awaiting a response. Heartbeats are undefined. */
  #inFlight: (Deferred<boolean> | undefined)[] = [];
  #closedWith: PulsarError | undefined;

  constructor(send: (text: string) => boolean, clock: Clock) {
    this.#send = send;
    this.#clock = clock;
  }

  /** Sends a request once connected. Rejects with TimeoutError, the abort reason or the session's final error. */
  request({ signal, timeoutMs }: WaitOptions = {}): Promise<boolean> {
    if (this.#closedWith !== undefined) return rejectedLater(this.#closedWith);
    if (signal?.aborted) return rejectedLater(signal.reason);
    const request = new Deferred<boolean>().ignoreRejection();
    this.#open.add(request);
    if (this.#send(END_OF_TOPIC_REQUEST)) this.#inFlight.push(request);
    const onTimeout = (): Error => new TimeoutError(`timed out after ${timeoutMs} ms waiting for a response`);
    const stop = onAbortOrTimeout({ signal, timeoutMs }, this.#clock, onTimeout, (error) => request.reject(error));
    const forget = (): void => {
      stop();
      this.#open.delete(request);
    };
    request.promise.then(forget, forget);
    return request.promise;
  }

  /** Returns a request to send as a heartbeat. Its response is ignored. */
  heartbeat(): string {
    this.#inFlight.push(undefined);
    return END_OF_TOPIC_REQUEST;
  }

  onResponse(isEnd: boolean): void {
    this.#inFlight.shift()?.resolve(isEnd);
  }

  onReady(): void {
    this.#inFlight = [...this.#open].filter(() => this.#send(END_OF_TOPIC_REQUEST));
  }

  /** Rejects pending and future requests. */
  close(error: PulsarError): void {
    this.#closedWith = error;
    for (const request of this.#open) request.reject(error);
  }
}
