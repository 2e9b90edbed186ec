import type { Timer } from "@pulsewire/protocol/internal";
import type { IncomingPartition } from "../../consumer/receiving/incoming.ts";
import type { Message } from "../../message.ts";
import type { RequestPlan } from "../plan/handling-plan.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";

/**
 * The longest interval between returns. Each interval is random, because two consumers in step could keep swapping each
 * other's requests.
 */
const MAX_INTERVAL_MS = 50;

/**
 * Returns to the broker the requests that reach a closing consumer, so that their callers need not wait for its last
 * slow call. The broker keeps sending them, because a consumer cannot take its permits back. Other messages stay until
 * the consumer closes, since returning one raises its redelivery count. A running consumer does the same with the
 * messages that the plan's `isWanted` rejects.
 *
 * A request waits instead if its topic is non-persistent, its subscription is not Shared, or it shares the slow call's
 * batch.
 */
export class RequestReturn implements Rule {
  readonly #context: RuleContext;
  readonly #requests: RequestPlan;
  #timer: Timer | undefined;

  constructor(context: RuleContext, requests: RequestPlan) {
    this.#context = context;
    this.#requests = requests;
  }

  mayTake(next: Message<unknown>): boolean {
    return this.#requests.isWanted === undefined || !this.#isLeft(next);
  }

  onPhase(phase: Phase): void {
    this.#context.services.clock.clearTimeout(this.#timer);
    if (phase === "draining" || (phase === "running" && this.#requests.isWanted !== undefined)) this.#schedule();
  }

  #schedule(): void {
    this.#timer = this.#context.services.clock.setTimeout(
      () => {
        this.#schedule();
        this.#returnQueued();
        this.#context.commands.advance();
      },
      Math.ceil(MAX_INTERVAL_MS * Math.random()),
    );
  }

  readonly #isLeft = (next: Message<unknown>): boolean => {
    const { held, drain } = this.#context.workload;
    const entry = held.entryOf(next);
    if (drain !== undefined) return entry === undefined || drain.leaves(entry);
    return entry === undefined && this.#requests.isWanted?.(next) === false;
  };

  #returnQueued(): void {
    const { source, held } = this.#context.workload;
    if (source === undefined) return;
    const { incoming, consumer } = source;
    const returning = new Set<IncomingPartition<unknown> | undefined>();
    for (
      let next = incoming.queue.tryTake(this.#isLeft);
      next !== undefined;
      next = incoming.queue.tryTake(this.#isLeft)
    ) {
      const partition = incoming.partitionOf(next);
      // A request from a started batch stays, because the broker would redeliver the batch's running messages with it.
      if (this.#requests.isRequest(next) && held.entryOf(next) === undefined) {
        consumer.negativeAcknowledge(next);
        returning.add(partition);
      } else partition?.setAside(next);
    }
    // Sends the negative acknowledgements at once. That also ends the backoff of failed messages, as a close would.
    for (const partition of returning) partition?.skipNegativeAckDelays?.();
  }
}
