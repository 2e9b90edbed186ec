import type { PulsarError } from "@pulsewire/client";
import { retriedRefusalOf } from "@pulsewire/client/internal";

const CHECK_MS = 250;
/** Each lookup searches all refusals, and thousands of sessions may reconnect at once. */
const MAX_LOOKUPS_PER_CHECK = 100;

/** A producer, consumer or reader that is trying to attach. */
export interface Retrying {
  readonly client: object;
  readonly topics: () => Iterable<string>;
  /** Returns true to end the watch. */
  readonly onRefusal: (error: PulsarError) => boolean;
}

/** Finds the refusals that a client keeps retrying, such as a revoked grant. No event or rejection reports them. */
export class RetryWatch {
  /** Each value holds the topics that remain of the current round. */
  readonly #watched: Map<object, { readonly retrying: Retrying; rest: string[] }> = new Map();
  #timer: NodeJS.Timeout | undefined;

  add(owner: object, retrying: Retrying): void {
    if (!this.#watched.has(owner)) this.#watched.set(owner, { retrying, rest: [] });
    this.#timer ??= setTimeout(() => this.#check(), CHECK_MS).unref();
  }

  delete(owner: object): void {
    this.#watched.delete(owner);
  }

  #check(): void {
    let lookups = MAX_LOOKUPS_PER_CHECK;
    for (const [owner, entry] of [...this.#watched]) {
      if (lookups <= 0) break;
      const { client, topics, onRefusal } = entry.retrying;
      if (entry.rest.length === 0) entry.rest = [...topics()];
      const names = entry.rest.splice(0, lookups);
      lookups -= names.length;
      const isDone = names.some((topic) => {
        const refusal = retriedRefusalOf(client, topic);
        return refusal !== undefined && onRefusal(refusal);
      });
      // Moves it to the end, so that the next check starts with the others.
      this.#watched.delete(owner);
      if (!isDone) this.#watched.set(owner, entry);
    }
    this.#timer = this.#watched.size === 0 ? undefined : this.#timer?.refresh();
  }
}
