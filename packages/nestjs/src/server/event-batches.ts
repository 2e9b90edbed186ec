import { AsyncLocalStorage } from "node:async_hooks";
import { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import type { PulsarContext } from "../context/pulsar-context.ts";
import type { BatchOptions } from "./handler-options.ts";
import type { Outcome } from "./outcome.ts";
import type { RunningCall } from "./running-calls.ts";

interface Member {
  readonly data: unknown;
  readonly context: PulsarContext;
  readonly call: RunningCall;
  readonly resolve: (outcome: Outcome) => void;
}

/** Calls the handler with the payloads of a batch. Never rejects. */
type HandleBatch = (data: readonly unknown[], context: PulsarBatchContext, call: RunningCall) => Promise<Outcome>;

/**
 * Collects events for a batch handler. Each event has its own attempt count and is settled individually. Retries run
 * alone, so that a poison message cannot keep failing the others.
 */
export class EventBatches {
  readonly #handle: HandleBatch;
  readonly #maxMessages: number;
  readonly #maxWaitMs: number;
  #waiting: Member[] = [];
  /** Restores the async context (e.g. the trace) of the batch's first event. */
  #inContext: ((call: () => void) => void) | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor({ maxMessages, maxWaitMs = 100 }: BatchOptions, handle: HandleBatch) {
    this.#handle = handle;
    this.#maxMessages = maxMessages;
    this.#maxWaitMs = maxWaitMs;
  }

  /** Resolves with the outcome of the event's batch. */
  add(data: unknown, context: PulsarContext, call: RunningCall): Promise<Outcome> {
    return new Promise((resolve) => {
      const member = { data, context, call, resolve };
      if (context.getAttempt() > 1) {
        void this.#run(member, []);
        return;
      }
      if (this.#waiting.length === 0) this.#inContext = AsyncLocalStorage.snapshot();
      this.#waiting.push(member);
      if (this.#waiting.length >= this.#maxMessages) this.flush();
      else this.#timer ??= setTimeout(() => this.flush(), this.#maxWaitMs);
    });
  }

  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const [first, ...others] = this.#waiting.splice(0);
    if (first !== undefined) this.#inContext?.(() => void this.#run(first, others));
  }

  async #run(first: Member, others: readonly Member[]): Promise<void> {
    const members = [first, ...others];
    const context = new PulsarBatchContext([first.context, ...others.map((other) => other.context)]);
    const data = members.map((member) => member.data);
    const outcome = await this.#handle(data, context, first.call);
    for (const { resolve } of members) resolve(outcome);
  }
}
