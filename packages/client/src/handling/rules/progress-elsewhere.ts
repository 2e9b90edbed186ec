import type { MessageId } from "@pulsewire/protocol";
import { isRetryTopic } from "@pulsewire/protocol/internal";
import { compareEntries } from "../../consumer/entry-map.ts";
import type { PartitionCursor } from "../../consumer/subscription/read-position.ts";
import type { CursorReader } from "../../reader/cursors.ts";
import type { RuleContext } from "../rule.ts";

/**
 * Detects that other instances are succeeding, so that an open circuit breaker can close. An instance that gets only
 * retries, such as a Failover standby, may never have a success of its own. A moving subscription cursor counts as a
 * success, because an open breaker leaves its failed messages unacknowledged, which stops the cursor.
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
    // On a Shared subscription, an open breaker passes its messages to the other instances.
    if (this.#isAsking || this.#context.plan.options.subscriptionType === "Shared") return false;
    this.#isAsking = true;
    const cursors = await cursorsElsewhere(this.#context);
    this.#isAsking = false;
    for (const { topic, markDelete: position } of cursors) {
      const last = this.#cursors.get(topic) ?? { position, moves: 0 };
      // A cursor moves to the start of a new ledger without an acknowledgement.
      const hasMoved = position.entry >= 0 && compareEntries(position, last.position) > 0;
      this.#cursors.set(topic, { position, moves: last.moves + Number(hasMoved) });
    }
    // A few moves prove nothing: until its own breaker opens, a failing instance copies messages to the retry topic and
    // acknowledges them.
    return [...this.#cursors.values()].some(({ moves }) => moves >= this.#failureThreshold);
  }
}

/**
 * Resolves with whether a Failover subscription's other instances have stalled: `confirmation` resolved with false, and
 * they left a backlog untouched while it was pending. A standby may get too few messages to see an outage by itself.
 * Never rejects.
 */
export async function isStalledElsewhere(context: RuleContext, confirmation: Promise<boolean>): Promise<boolean> {
  if (context.plan.options.subscriptionType !== "Failover") return false;
  const asked = cursorsElsewhere(context);
  if ((await confirmation) || context.workload.drain !== undefined) return false;
  const [before, after] = await Promise.all([asked, cursorsElsewhere(context)]);
  const positionsOf = (cursors: PartitionCursor[]): string => cursors.map(({ markDelete }) => markDelete).join();
  const hasBacklog = before.some(({ last, markDelete }) => last.entry >= 0 && compareEntries(last, markDelete) > 0);
  return hasBacklog && positionsOf(before) === positionsOf(after);
}

/**
 * Returns the subscription's cursors, except those of retry topics. Returns none unless this instance holds only
 * retries and the broker answers.
 */
async function cursorsElsewhere({
  plan: { options },
  workload: { held, source, leftovers },
}: RuleContext): Promise<PartitionCursor[]> {
  const isRetry = ({ topic }: { readonly topic: string }): boolean => isRetryTopic(topic, options.subscription);
  const readsRetries = options.retry.mode === "retryTopic" || leftovers.length > 0;
  if (!readsRetries || !held.entries.every(({ partition }) => isRetry(partition))) return [];
  const consumer = source?.consumer as Partial<Pick<CursorReader<unknown>, "getCursors">> | undefined;
  const cursors = await consumer?.getCursors?.().catch(() => undefined);
  return cursors?.filter((cursor) => !isRetry(cursor)) ?? [];
}
