import { withoutPartitionSuffix } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import { isOperatorFault, refusesCredentials } from "../faults/operator-faults.ts";

/**
 * Must not throw. Returns true if it is responsible for printing the refusal, so that the client does not print it too.
 *
 * @param isRepeat whether the topic or one of its partitions is already refused with this code
 */
export type RefusalListener = (topic: string, error: PulsarError, isRepeat: boolean) => boolean;

/** The brokers' errors that a client is still retrying, such as a full backlog. They explain timeouts. */
export class RetriedRefusals {
  readonly #byOwner: Map<object, { readonly topic: string; readonly error: PulsarError }> = new Map();

  readonly #listeners: Set<RefusalListener> = new Set();

  /**
   * Records the latest failure of a session or lookup. Call {@link clear} once it stops retrying. Returns whether a
   * listener is responsible for printing it.
   */
  record(owner: object, topic: string, error: unknown): boolean {
    const isRefusal =
      refusesCredentials(error) || (PulsarError.isPulsarError(error) && error.serverError !== undefined);
    if (!isRefusal) {
      this.clear(owner);
      return false;
    }
    const isWatched = this.#listeners.size > 0 && isOperatorFault(error);
    const isRepeat = isWatched && this.find(withoutPartitionSuffix(topic))?.code === error.code;
    this.#byOwner.set(owner, { topic, error });
    return isWatched && [...this.#listeners].map((listener) => listener(topic, error, isRepeat)).includes(true);
  }

  /** Returns a function that removes the listener. */
  listen(listener: RefusalListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  clear(owner: object): void {
    this.#byOwner.delete(owner);
  }

  /** Returns a refusal of the topic or one of its partitions. One that needs an operator comes first. */
  find(name: string): PulsarError | undefined {
    let found: PulsarError | undefined;
    for (const { topic, error } of this.#byOwner.values()) {
      if (topic !== name && withoutPartitionSuffix(topic) !== name) continue;
      if (isOperatorFault(error)) return error;
      found ??= error;
    }
    return found;
  }
}
