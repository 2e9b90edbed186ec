import { groupOfKey } from "../../key-groups.ts";
import type { HeldPartition } from "../jobs/held-entry.ts";
import type { Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";

/**
 * Warns once if a publisher assigns keys to other key groups than expected. The broker may then give messages with the
 * same key to two instances.
 */
export class MixedKeyGroups implements Rule {
  readonly #context: RuleContext;
  /** The key group count of each partition's first message. Without a topic definition, later ones must match it. */
  readonly #firstCounts: WeakMap<HeldPartition, number> = new WeakMap();
  #hasWarned = false;

  constructor(context: RuleContext) {
    this.#context = context;
  }

  onTaken(job: Job): void {
    const { lane, entry } = job;
    if (this.#hasWarned || typeof lane !== "string") return;
    const count = entry.keyGroup?.count ?? 0;
    const { keyGroups } = this.#context.plan;
    const expected = keyGroups ?? this.#firstCount(entry.partition, count);
    if (count !== expected) {
      const source = keyGroups === undefined ? "earlier messages had" : "the topic definition has";
      this.#warn(job, `was published with ${describe(count)}, but ${source} ${describe(expected)}`);
    } else if (count > 0 && groupOfKey(lane, count) !== entry.keyGroup?.index) {
      this.#warn(job, "is in the wrong key group, because of another hash or a batch that mixes groups");
    }
  }

  #firstCount(partition: HeldPartition, count: number): number {
    const first = this.#firstCounts.get(partition);
    if (first === undefined) this.#firstCounts.set(partition, count);
    return first ?? count;
  }

  #warn({ received }: Job, problem: string): void {
    const { services, plan } = this.#context;
    this.#hasWarned = true;
    const warning =
      `received a message from the producer ${JSON.stringify(received.producerName)} that ${problem}. ` +
      "Its key can be on two instances at once, which breaks its order. Give every publisher the same keyGroups";
    services.reports.onWarning(plan.label, "PULSEWIRE_MIXED_KEY_GROUPS", warning);
  }
}

function describe(count: number): string {
  return count === 0 ? "no keyGroups" : `keyGroups: ${count}`;
}
