import type { HeldEntry } from "../jobs/held-entry.ts";
import type { Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";

const WARNING =
  "received a batch with several keys, which breaks their order across instances: " +
  'give the producer key-based batching. If you cannot change the producer, use ordering: "topic" here';

/**
 * Warns once of a producer's batch with several keys. The broker routes the batch by one key, so its other keys can be
 * on two instances at once.
 */
export class MixedKeys implements Rule {
  readonly #context: RuleContext;
  /** The key (`lane`) of each batch's first job. */
  readonly #lanes: WeakMap<HeldEntry, unknown> = new WeakMap();
  #hasWarned = false;

  constructor(context: RuleContext) {
    this.#context = context;
  }

  onTaken({ entry, lane }: Job): void {
    if (this.#hasWarned || entry.batchSize <= 1 || entry.keyGroup !== undefined) return;
    if (this.#lanes.get(entry) === (lane ?? null)) return;
    if (!this.#lanes.has(entry)) return void this.#lanes.set(entry, lane ?? null);
    this.#hasWarned = true;
    this.#context.services.reports.onWarning(this.#context.plan.label, "PULSEWIRE_MIXED_KEYS", WARNING);
  }
}
