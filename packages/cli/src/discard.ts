// Owns the rule for commands that discard messages: say how many, offer --dry-run, and ask on a terminal.
import type { Context } from "./context.ts";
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
  /** Replaces the planned loss, which is out of date if the user was slow to answer. */
  readonly loss?: Loss;
}

/** Asks, makes the change and reports it. A dry run only reports the plan. */
export async function discard(
  context: Context,
  { dryRun }: DiscardFlags,
  { action, target, loss, isYesOptional }: Plan,
  change: () => Promise<Outcome>,
): Promise<void> {
  if (dryRun) {
    const text = `Dry run: ${action.charAt(0).toLowerCase()}${action.slice(1)} (would discard ${describeLoss(loss)})`;
    return await context.reportChange({ ...target, dryRun, discarded: loss }, text);
  }
  const isAttended = process.stdin.isTTY && process.stderr.isTTY;
  if (!isYesOptional || (isAttended && loss.count > 0)) {
    await context.confirm(`${action} (discards ${describeLoss(loss)})`);
  }
  const { text, json, loss: discarded = loss } = await change();
  await context.reportChange({ ...target, ...json, discarded }, `${text} (discarded ${describeLoss(discarded)})`);
}

function describeLoss({ count, unit, bound }: Loss): string {
  const amount = unit === "messages" ? counted(count, "message") : counted(count, "entry", "entries");
  return bound === undefined ? amount : `${bound} ${amount}`;
}
