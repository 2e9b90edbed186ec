import type { EventEmitter } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { ModulesContainer } from "@nestjs/core";
import { monotonicNow } from "@pulsewire/protocol/internal";

const CHECK_MS = 10;

/** Global, because only the first copy of this package in a process watches the applications. */
const REQUESTS: unique symbol = Symbol.for("pulsewire.nestjs.httpRequests");

/** The running HTTP requests of an application. Nest destroys their providers before it waits for them. */
export class HttpRequests {
  readonly #running: Set<ServerResponse> = new Set();
  readonly #pipelining: WeakSet<Socket> = new WeakSet();
  #isWatching = false;
  #isLeaving = false;

  static of(modules: ModulesContainer & { [REQUESTS]?: HttpRequests }): HttpRequests {
    modules[REQUESTS] ??= new HttpRequests();
    return modules[REQUESTS];
  }

  watch(server: Partial<EventEmitter> | undefined): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    server?.prependListener?.("request", (request: IncomingMessage, response: ServerResponse) => {
      if (this.#isLeaving) response.shouldKeepAlive = false;
      this.#running.add(response);
      response.on("close", () => this.#running.delete(response));
      if (response.socket === null) this.#watchPipelining(request.socket);
    });
  }

  /** On Node 20, a response that is queued behind another emits no `close` when its connection is cut. */
  #watchPipelining(socket: Socket): void {
    if (this.#pipelining.has(socket)) return;
    this.#pipelining.add(socket);
    socket.once("close", () => {
      for (const response of this.#running) if (response.req.socket === socket) this.#running.delete(response);
    });
  }

  /** Ends each connection after its next response. A busy one would otherwise keep the server open. */
  endKeepAlive(): void {
    this.#isLeaving = true;
    for (const response of this.#running) response.shouldKeepAlive = false;
  }

  unanswered(): ServerResponse[] {
    return [...this.#running].filter(({ headersSent }) => !headersSent);
  }

  /**
   * Waits until the requests have begun their responses, and resolves with false after the timeout. It does not wait for
   * their end, because a later hook may be what ends a stream.
   *
   * @param includesLater whether to wait for the requests that arrive meanwhile too
   */
  async wait(timeoutMs: number, includesLater: boolean = false): Promise<boolean> {
    const deadlineMs = monotonicNow() + timeoutMs;
    const runningNow = new Set(this.#running);
    while (this.unanswered().some((response) => includesLater || runningNow.has(response))) {
      if (monotonicNow() >= deadlineMs) return false;
      await sleep(CHECK_MS);
    }
    return true;
  }
}
