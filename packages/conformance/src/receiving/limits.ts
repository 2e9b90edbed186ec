import type { Check } from "./checks.ts";
import type { Disruption } from "./disruptions.ts";
import type { Part } from "./part.ts";

export interface Limit {
  /** Selects the cells. */
  readonly applies: (part: Part, disruption: Disruption) => boolean;
  /** The checks that cannot hold there. The others still apply. */
  readonly checks: readonly Check[];
  /** The section under `docs/` that states the limit. */
  readonly doc: `${string}.md#${string}`;
}

const UNNOTICED = "reference/delivery.md#changes-that-go-unnoticed";
const DURABLE = "reference/delivery.md#durable-subscriptions";

/** The cells that cannot hold. If a cell fails, suspect the product first. */
export const LIMITS: readonly Limit[] = [
  {
    applies: ({ kind }, { name }) => name === "a deleted topic" && kind !== "durable" && kind !== "page",
    checks: ["announces the change", "equals a new view"],
    doc: UNNOTICED,
  },
  {
    // An idle part knows no producer, and a temporary topic has no old message.
    applies: ({ hasOwnTopic = false, isIdle = false }, { name }) =>
      (hasOwnTopic || isIdle) && name === "a cluster with higher ledgers at the same URL",
    checks: ["announces the change", "does not replay"],
    doc: UNNOTICED,
  },
  {
    applies: ({ name }, { history, hasNewUrl, server }) =>
      name === "durable consumer from latest" && history === "another" && !hasNewUrl && server !== "command in memory",
    checks: ["loses nothing"],
    doc: DURABLE,
  },
  {
    applies: ({ kind }, { name }) => kind === "durable" && name === "a cluster with equal message ids at the same URL",
    checks: ["loses nothing"],
    doc: DURABLE,
  },
  {
    // A broker deletes an empty ledger when it loads the topic again.
    applies: ({ hasEmptyTopic = false }, { name }) => hasEmptyTopic && /unload|unavailable|with data/.test(name),
    checks: ["reports no expiry"],
    doc: "reference/event-streams.md#false-alarms",
  },
];
