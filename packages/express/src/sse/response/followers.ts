import type { Request, Response } from "express";
import { whenClosed } from "../../http/when-closed.ts";

/** Identifies a request from `followEvents`. */
interface Follower {
  /** A random value that stays the same across reconnects. */
  readonly key: string;
  readonly attempt: number;
}

interface OpenStream extends Follower {
  readonly response: Response;
  readonly done: Promise<void>;
}

/** Returns undefined for other clients, such as an `EventSource`. */
export function followerOf({ query }: Request): Follower | undefined {
  const given = query["pulsewireStream"];
  const [, key, attempt] = (typeof given === "string" && /^([\w-]{1,64})\.(\d{1,15})$/.exec(given)) || [];
  return key === undefined ? undefined : { key, attempt: Number(attempt) };
}

/**
 * Ends a page's previous stream when it reconnects. A server cannot see that a connection went silent, so that stream
 * would keep its reader and count against the limits that its replacement must pass.
 */
export class Followers {
  readonly #streams: Map<string, OpenStream> = new Map();

  /** Calls `serve` once the previous stream has released its resources. */
  replace(request: Request, response: Response, serve: () => Promise<void>): Promise<void> {
    const follower = followerOf(request);
    // A pipelined response has no socket to close while it is queued.
    if (follower === undefined || response.socket === null) return serve();
    const previous = this.#streams.get(follower.key);
    // A network that recovers can still deliver a request that the page has given up on.
    if (previous !== undefined && previous.attempt > follower.attempt) return serve();
    const done = previous === undefined ? serve() : end(previous, response).then(serve);
    this.#streams.set(follower.key, { ...follower, response, done });
    const forget = (): void => {
      if (this.#streams.get(follower.key)?.done === done) this.#streams.delete(follower.key);
    };
    done.then(forget, forget);
    return done;
  }
}

/** Stops waiting if the replacement closes too, so that waiting requests cannot pile up. */
function end(previous: OpenStream, replacement: Response): Promise<void> {
  previous.response.destroy();
  return new Promise((resolve) => {
    previous.done.then(resolve, () => resolve());
    whenClosed(replacement, resolve);
  });
}
