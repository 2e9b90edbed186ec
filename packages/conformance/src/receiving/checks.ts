import type { Cell } from "./cell.ts";
import type { Disruption } from "./disruptions.ts";

export type Check =
  | "continues"
  | "loses nothing"
  | "does not replay"
  | "repeats nothing"
  | "announces the change"
  | "raises no false alarm"
  | "reports no expiry"
  | "reports the outage"
  | "refreshes"
  | "equals a new view";

/** A description of each failed check. */
export type Problems = { [Name in Check]?: string | undefined };

const listed = (what: string, items: readonly string[]): string | undefined =>
  items.length === 0 ? undefined : `${what} ${items.join(", ")}`;

const warningsOf = ({ seen }: Cell): string[] => seen.printed.filter((line) => line.includes("another history"));

/** Checks what a part has shown so far. */
export function checkObservations(cell: Cell, { history, keepsOldIds, mayEndParts, hasNewUrl }: Disruption): Problems {
  const { labels, gaps, failures, historyChanges = [] } = cell.seen;
  const { kind, isIdle } = cell.row.part;
  if (mayEndParts && failures.length > 0) return {};
  // A page reloads at a gap, which only covers the messages that were published by then.
  const lost = [...cell.due].filter(([label, gapsBefore]) => !labels.includes(label) && gaps.length === gapsBefore);
  const replayed = cell.sinceDisruption("labels").filter((label) => label.startsWith("old"));
  const hasExplainedLoss = cell.seen.printed.some((line) => line.includes("has skipped the stored messages"));
  const always: Problems = {
    continues: listed("failed with", failures) ?? (cell.hasContinued ? undefined : "got no later message"),
    "loses nothing": listed("missed", hasExplainedLoss && hasNewUrl ? [] : lost.map(([label]) => label)),
    "does not replay": kind === "reader" ? listed("replayed", replayed) : undefined,
  };
  if (isIdle && keepsOldIds) return always;
  if (history === "another") return { ...always, "announces the change": checkAnnouncement(cell) };
  const repeats = labels.filter((label, index) => labels.indexOf(label) < index);
  const newGaps = cell.sinceDisruption("gaps");
  const otherGaps = newGaps.filter((code) => code !== "EXPIRED");
  return {
    ...always,
    "repeats nothing": kind === "durable" ? undefined : listed("repeated", repeats),
    "raises no false alarm":
      listed("printed", warningsOf(cell)) ??
      listed("emitted historyChange for", historyChanges) ??
      listed("got", otherGaps),
    "reports no expiry": newGaps.includes("EXPIRED") ? "got EXPIRED" : undefined,
  };
}

function checkAnnouncement(cell: Cell): string | undefined {
  const { kind, readsPartitionsApart } = cell.row.part;
  if (kind === "page") return cell.sinceDisruption("gaps").length > 0 ? undefined : "got no gap or snapshot";
  const { length } = warningsOf(cell);
  if (kind === "durable" && length <= 1) return undefined;
  if (length !== (readsPartitionsApart ? cell.partitions.length : 1)) return `printed ${length} warnings`;
  const events = [...(cell.seen.historyChanges ?? cell.partitions)].sort().join();
  return events === cell.partitions.join() ? undefined : `emitted historyChange for [${events}]`;
}

/** Call as the part returns. `refresh()` may reject then, but must not resolve without the stored messages. */
export async function checkRefresh({ controls, due }: Cell): Promise<string | undefined> {
  const stored = [...due.keys()];
  const values = await controls.refresh?.().catch(() => undefined);
  if (values === undefined) return undefined;
  return listed(
    "resolved without",
    stored.filter((label) => !values.includes(JSON.stringify({ label }))),
  );
}

export async function checkContents({ controls: { refresh, loadAgain } }: Cell): Promise<string | undefined> {
  if (refresh === undefined || loadAgain === undefined) return undefined;
  const [actual, expected] = await Promise.all([refresh(), loadAgain()]);
  return (
    listed(
      "lacks",
      expected.filter((value) => !actual.includes(value)),
    ) ??
    listed(
      "still has",
      actual.filter((value) => !expected.includes(value)),
    )
  );
}
