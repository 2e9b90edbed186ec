import type { Logger } from "@pulsewire/client";
import { warnOnce } from "@pulsewire/protocol/internal";
import type { Request, Response } from "express";
import { HttpProblem } from "./http-problem.ts";
import { RouteLog } from "./route-log.ts";
import { whenClosed } from "./when-closed.ts";

/** Limits how long requests wait for the application's callbacks. */
export class Callbacks {
  readonly logger: Logger;
  readonly log: RouteLog;
  readonly #timeoutMs: number;

  constructor(timeoutMs: number, logger: Logger) {
    this.#timeoutMs = timeoutMs;
    this.logger = logger;
    this.log = new RouteLog(logger);
  }

  /**
   * Returns a synchronous result unchanged. A promise rejects with a 503 HttpProblem if it does not settle in time.
   *
   * @param name the callback's option, for the log
   * @param upload a request that the callback may read. The server's `requestTimeout` applies until it has arrived.
   */
  wait<T>(name: string, result: T | PromiseLike<T>, upload?: Request): T | Promise<T> {
    if (!isThenable(result)) return result;
    return new Promise((resolve, reject) => {
      // A stuck callback must not keep the process alive after a shutdown.
      const timer = setTimeout(() => {
        if (upload?.complete === false && upload.readableDidRead && !upload.destroyed) timer.refresh();
        else reject(this.#timedOut(name));
      }, this.#timeoutMs).unref();
      void Promise.resolve(result)
        .then(resolve, reject)
        .then(() => clearTimeout(timer));
    });
  }

  /**
   * Disconnects the caller unless a callback starts the response in time. Sending a status instead would make a late
   * callback throw, perhaps where nothing catches it.
   */
  requireResponse(name: string, response: Response): void {
    const timer = setTimeout(() => {
      if (response.headersSent) return;
      this.#timedOut(name);
      response.destroy();
    }, this.#timeoutMs).unref();
    whenClosed(response, () => clearTimeout(timer));
  }

  /** Logs the timeout and returns its 503. */
  #timedOut(name: string): HttpProblem {
    const cause = new Error(`timed out after ${this.#timeoutMs} ms waiting for ${name} (callbackTimeoutMs)`);
    warnOnce(this.logger, "PULSEWIRE_CALLBACK_TIMEOUT", cause.message);
    const headers = { "Retry-After": "1" };
    return new HttpProblem(503, "CALLBACK_TIMEOUT", "The application timed out.", { headers, cause });
  }
}

/** Describes a callback's wrong result by its type, because the value may be a credential. */
export function wrongResult(name: string, expected: string, result: unknown): string {
  return `${name} must return ${expected}, got a value of type ${result === null ? "null" : typeof result}`;
}

function isThenable<T>(value: T | PromiseLike<T>): value is PromiseLike<T> {
  return typeof (value as Partial<PromiseLike<T>> | null | undefined)?.then === "function";
}
