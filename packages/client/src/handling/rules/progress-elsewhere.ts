import type { MessageId } from "@pulsewire/protocol";
import { isRetryTopic } from "@pulsewire/protocol/internal";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { CursorReader } from "../../reader/cursors.ts";
import type { RuleContext } from "../rule.ts";

/**
 * Finds other instances' successes for one that gets only retries, such as a Failover standby, and so may never have a
 * success of its own. An open breaker leaves its failed messages unacknowledged, which stops the subscription's cursor.
 */
export class ProgressElsewhere {
  readonly #context: RuleContext;
  readonly #failureThreshold: number;
  readonly #cursors: Map<string, { readonly position: MessageId; readonly moves: number }> = new Map();
  #isAsking = false;

  constructor(context: RuleContext, failureThreshold: number) {
    this.#context = context;
    this.#failureThreshold = failureThreshold;
  }

  /** Resolves with whether another instance has had a success since the first check. Never rejects. */
  async check(): Promise<boolean> {
    const { held, source } = this.#context.workload;
    const { subscriptionType, retry } = this.#context.plan.options;
    // On a Shared subscription, an open breaker passes its messages to the other instances.
    if (this.#isAsking || subscriptionType === "Shared" || retry.mode !== "retryTopic") return false;
    if (!held.entries.every(({ partition }) => this.#isRetryTopic(partition.topic))) return false;
    this.#isAsking = true;
    const consumer = source?.consumer as Partial<Pick<CursorReader<unknown>, "getCursors">> | undefined;
    const cursors = await consumer?.getCursors?.().catch(() => undefined);
    this.#isAsking = false;
    for (const { topic, markDelete: position } of cursors ?? []) {
      if (this.#isRetryTopic(topic)) continue;
      const last = this.#cursors.get(topic) ?? { position, moves: 0 };
      // A cursor moves to the start of a new ledger without an acknowledgement.
      const hasMoved = position.entry >= 0 && compareEntries(position, last.position) > 0;
      this.#cursors.set(topic, { position, moves: last.moves + Number(hasMoved) });
    }
    // Fewer moves can come from the failed messages that an instance copies before its own breaker opens.
    return [...this.#cursors.values()].some(({ moves }) => moves >= this.#failureThreshold);
  }

  #isRetryTopic(topic: string): boolean {
    return isRetryTopic(topic, this.#context.plan.options.subscription);
  }
}
