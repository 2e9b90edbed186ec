import { HEAP_BYTES } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { tooMany } from "./problem-of.ts";

/** The socket, request, response and promises of a waiting request. */
const REQUEST_BYTES = 12 * 1024;
const FREE_STREAM_BODY_BYTES = 4 * 1024;

/** Limits the memory of requests that wait for a callback or the broker. */
export class PendingRequests {
  readonly #maxBytes: number;
  readonly #sizeOf: (request: Request, maxBytes: number) => number;
  readonly #requests: WeakMap<Request, { readonly bytes: number; holds: number }> = new WeakMap();
  #bytes = 0;

  constructor(maxBytes: number, sizeOf: (request: Request, maxBytes: number) => number = requestSize) {
    this.#sizeOf = sizeOf;
    this.#maxBytes = maxBytes;
  }

  get isHalfFull(): boolean {
    return this.#bytes > this.#maxBytes / 2;
  }

  /** Like `hold`, but keeps nothing for a request that is too small to count. */
  holdIfLarge<T>(request: Request, work: () => Promise<T>): Promise<T> {
    return this.#sizeOf(request, 1) === 0 ? work() : this.hold(request, work);
  }

  /**
   * Counts the request, once however many calls overlap, until `work` settles. Rejects with a 429 HttpProblem, without
   * calling `work`, if there is no room.
   *
   * @param extraBytes what `work` holds besides the request
   */
  async hold<T>(request: Request, work: () => Promise<T>, extraBytes = 0): Promise<T> {
    // With these caps, a request of any size can run, but only one at a time, and small ones still fit beside it.
    const half = Math.ceil(this.#maxBytes / 2);
    const state = this.#requests.get(request) ?? { bytes: this.#sizeOf(request, half), holds: 0 };
    const extra = Math.min(half, extraBytes);
    const added = extra + (state.holds === 0 ? state.bytes : 0);
    this.#requests.set(request, state);
    // Each request leaves as much room as it takes, so that large ones are rejected first.
    if (added > 0 && this.#bytes + Math.min(2 * added, 0.75 * this.#maxBytes) > this.#maxBytes) {
      throw tooMany(429, "Too many requests are pending.");
    }
    this.#bytes += added;
    state.holds += 1;
    try {
      return await work();
    } finally {
      state.holds -= 1;
      this.#bytes -= extra + (state.holds === 0 ? state.bytes : 0);
    }
  }
}

function requestSize(request: Request, maxBytes: number): number {
  return measure(
    [request.url, request.rawHeaders, request.body, Reflect.get(request, "rawBody")],
    REQUEST_BYTES,
    maxBytes,
  );
}

/** Counts only a large body, because `maxConnections` limits ordinary streams. */
export function streamBodySize(request: Request, maxBytes: number): number {
  return Math.max(0, measure([request.body, Reflect.get(request, "rawBody")], -FREE_STREAM_BODY_BYTES, maxBytes));
}

/** Measures the parsed body, because `Content-Length` may be compressed and `{},` takes 20 times its length. */
function measure(values: readonly unknown[], baseBytes: number, maxBytes: number): number {
  let bytes = baseBytes;
  const objects: object[] = [];
  // Middleware may have made the body circular. Only parents can form a cycle, and a set of all objects is slow.
  const parents = new Set<object>();
  const add = (value: unknown): void => {
    if (bytes >= maxBytes) return;
    bytes += HEAP_BYTES.slot;
    if (typeof value === "string") bytes += HEAP_BYTES.string + 2 * value.length;
    else if (typeof value === "bigint") bytes += HEAP_BYTES.string + 2 * value.toString(16).length;
    else if (ArrayBuffer.isView(value)) bytes += value.byteLength;
    else if (typeof value === "object" && value !== null) {
      bytes += HEAP_BYTES.object;
      objects.push(value);
    }
  };
  values.forEach(add);
  for (let object = objects.pop(); object !== undefined && bytes < maxBytes; object = objects.pop()) {
    if (parents.has(object)) continue;
    const { length } = objects;
    if (Array.isArray(object)) object.forEach(add);
    else {
      for (const key of Object.keys(object)) {
        add(key);
        add(Reflect.get(object, key));
      }
    }
    if (objects.length > length) parents.add(object);
  }
  return Math.min(bytes, maxBytes);
}
