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

/** The cells that cannot hold. If a cell fails, suspect the product first. */
export const LIMITS: readonly Limit[] = [];
