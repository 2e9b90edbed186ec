// Owns the rule for commands that discard messages: say how many, offer --dry-run, and ask on a terminal.
import type { Context } from "./context.ts";
import { CommandError } from "./errors.ts";
import { counted, type Row } from "./terminal/text.ts";

export interface DiscardFlags {
  readonly dryRun?: boolean;
}

/** An amount to discard. Brokers count entries, and an entry is a message, a batch or a chunk. */
export interface Loss {
  readonly count: number;
  readonly unit: "entries" | "messages";
  /** Set when the broker does not report enough for an exact count. */
  readonly bound?: "up to" | "at least" | undefined;
}

interface Plan {
  /** Such as "Delete topic x". */
  readonly action: string;
  /** The fields that identify the target, for the results of both a dry run and a real one. */
  readonly target: Row;
  readonly loss: Loss;
  /** For a command that was released without a question: scripts need no --yes, and it asks only about a loss. */
  readonly isYesOptional?: boolean;
}

interface Outcome {
  /** Such as "Deleted topic x". */
  readonly text: string;
  readonly json?: Row;
  /** Follows the count, such as "backlog now 3". */
  readonly detail?: string;
  /** Replaces the planned loss, which is out of date if the user was slow to answer. */
  readonly loss?: Loss;
}

/** Asks, makes the change and reports it. A dry run only reports the plan. */
export async function discard(
  context: Context,
  { dryRun }: DiscardFlags,
  { action, target, loss, isYesOptional }: Plan,
  change: (wasAsked: boolean) => Promise<Outcome>,
): Promise<void> {
  if (dryRun) {
    const text = `Dry run: ${action.charAt(0).toLowerCase()}${action.slice(1)} (would discard ${describeLoss(loss)})`;
    return await context.reportChange({ ...target, dryRun, discarded: loss }, text);
  }
  const isAttended = process.stdin.isTTY && process.stderr.isTTY;
  const isAsking = !isYesOptional || (isAttended && loss.count > 0);
  if (isAsking) await context.confirm(`${action} (discards ${describeLoss(loss)})`);
  const { text, json, detail, loss: discarded = loss } = await change(isAsking && !context.flags.yes);
  const summary = `discarded ${describeLoss(discarded)}${detail === undefined ? "" : `; ${detail}`}`;
  await context.reportChange({ ...target, ...json, discarded }, `${text} (${summary})`);
}

/** Adds up counts of entries. */
export function totalLoss(parts: readonly Loss[]): Loss {
  const count = parts.reduce((sum, part) => sum + part.count, 0);
  return { count, unit: "entries", bound: parts.find((part) => part.bound !== undefined)?.bound };
}

/** Rejects a change that cannot succeed, before it starts. A dry run only warns, so that it still counts. */
export function refuse({ terminal }: Context, { dryRun }: DiscardFlags, problem: string): void {
  if (!dryRun) throw new CommandError(problem);
  terminal.note(`warning: ${problem}`);
}

export function describeLoss({ count, unit, bound }: Loss): string {
  if (bound === "at least" && count === 0) return "an unknown number of messages";
  const amount = unit === "messages" ? counted(count, "message") : counted(count, "entry", "entries");
  return bound === undefined ? amount : `${bound} ${amount}`;
}
