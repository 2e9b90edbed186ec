import type { IncomingMessage } from "node:http";
import { isPromise } from "@pulsewire/protocol/internal";
import { wrongResult } from "../http/callbacks.ts";

/** Counts sessions per client, from upgrade to disconnect. */
export class SessionCounts {
  readonly #max: number;
  readonly #clientOf: (request: IncomingMessage) => string | undefined;
  readonly #counts: Map<string, number> = new Map();

  constructor(max: number, clientOf: (request: IncomingMessage) => string | undefined) {
    this.#max = max;
    this.#clientOf = clientOf;
  }

  /** Counts a session, or returns false if the client is at its limit. */
  add(request: IncomingMessage): boolean {
    const client = this.#clientOf(request) ?? "";
    if (isPromise(client)) client.catch(() => {});
    // Each object would count as a new client.
    if (Object(client) === client && Number.isFinite(this.#max)) {
      throw new TypeError(wrongResult("clientAddress", "a string or undefined", client));
    }
    const count = this.#counts.get(client) ?? 0;
    if (count >= this.#max) return false;
    this.#counts.set(client, count + 1);
    request.socket.on("close", () => this.#remove(client));
    return true;
  }

  #remove(client: string): void {
    const count = this.#counts.get(client) ?? 0;
    if (count > 1) this.#counts.set(client, count - 1);
    else this.#counts.delete(client);
  }
}
