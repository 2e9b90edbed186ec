import type { Timer } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";

const INTERVAL_MS = 25;

/**
 * Returns the requests that reach a closing consumer, so that their callers need not wait for its last slow call. The
 * broker keeps sending them, because a consumer cannot take its permits back. Other messages stay until the consumer
 * closes, since returning one raises its redelivery count.
 */
export class RequestReturn implements Rule {
  readonly #context: RuleContext;
  readonly #isRequest: (message: Message<unknown>) => boolean;
  #timer: Timer | undefined;

  constructor(context: RuleContext, isRequest: (message: Message<unknown>) => boolean) {
    this.#context = context;
    this.#isRequest = isRequest;
  }

  onPhase(phase: Phase): void {
    this.#context.services.clock.clearTimeout(this.#timer);
    if (phase === "draining") this.#schedule();
  }

  #schedule(): void {
    this.#timer = this.#context.services.clock.setTimeout(() => {
      this.#schedule();
      this.#returnQueued();
    }, INTERVAL_MS);
  }

  #returnQueued(): void {
    const { source, held, drain } = this.#context.workload;
    if (source === undefined || drain === undefined) return;
    const { incoming, consumer } = source;
    const isLeft = (next: Message<unknown>): boolean => {
      const entry = held.entryOf(next);
      return entry === undefined || drain.leaves(entry);
    };
    for (let next = incoming.queue.tryTake(isLeft); next !== undefined; next = incoming.queue.tryTake(isLeft)) {
      // The rest of a started batch would return together with its running messages.
      if (this.#isRequest(next) && held.entryOf(next) === undefined) consumer.negativeAcknowledge(next, { delayMs: 0 });
      else incoming.partitionOf(next)?.setAside(next);
    }
  }
}
