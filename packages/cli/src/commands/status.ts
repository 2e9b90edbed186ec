import { setTimeout as sleep } from "node:timers/promises";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, exitCodeOf } from "../errors.ts";
import { replicationBacklogs } from "../holdings.ts";
import { collect, type Snapshot } from "../status/collect.ts";
import { isStuck } from "../status/diagnose.ts";
import { screenOf } from "../status/screen.ts";
import { summarize } from "../status/summary.ts";
import { counted, wrapped } from "../terminal/text.ts";

const MAX_COLUMNS = 100;

interface Flags {
  readonly watch?: boolean;
  readonly interval?: number;
  readonly all?: boolean;
}

/** Runs `status`. If it cannot read a topic, it prints the rest and then fails, except with `--watch`. */
export async function status(context: Context, given: string | undefined, flags: Flags): Promise<void> {
  const { terminal, signal } = context;
  const namespace = given ?? "public/default";
  let snapshot = await collect(context, namespace);
  let timeMs = Date.now();
  const show = async (problem: string | undefined): Promise<void> => {
    const time = new Date(timeMs);
    const rows = summarize(snapshot, timeMs);
    if (terminal.isJson)
      return await terminal.list(
        rows.map((row) => ({ time: time.toISOString(), ...row })),
        "",
      );
    const stuck = rows.filter(({ state }) => isStuck(state)).length;
    const width = Math.min(MAX_COLUMNS, process.stdout.columns || MAX_COLUMNS);
    const heading = [
      `${namespace} on ${context.cluster} at ${time.toTimeString().slice(0, 8)}`,
      `${counted(snapshot.topics.size, "topic")}, ${counted(rows.length, "subscription")} with a backlog or dead letters, ${stuck} stuck`,
      ...replicationLines(snapshot),
      ...(problem === undefined ? [] : [`Warning: ${problem}`]),
    ].flatMap((line) => wrapped(line, width));
    // The last line is for the cursor.
    const height = flags.all ? Infinity : Math.max(2, (process.stdout.rows || Infinity) - heading.length - 2);
    const body = rows.length === 0 ? [] : ["", ...screenOf(rows, height, width, flags.all)];
    if (flags.watch) await terminal.clearScreen();
    await terminal.lines([...heading, ...body]);
  };

  if (!flags.watch) {
    await show(undefined);
    const failure = failureOf(snapshot);
    if (failure !== undefined) throw failure;
    return;
  }
  await context.untilStopped(async () => {
    for (let problem = failureOf(snapshot)?.message, isFresh = true; ;) {
      if (terminal.isJson && problem !== undefined) terminal.note(`warning: ${problem}`);
      if (isFresh || !terminal.isJson) await show(problem);
      await sleep(flags.interval ?? 5000, undefined, { signal }).catch(() => signal.throwIfAborted());
      try {
        snapshot = await collect(context, namespace);
        [timeMs, problem, isFresh] = [Date.now(), failureOf(snapshot)?.message, true];
      } catch (error) {
        // A broker may well restart during an incident.
        signal.throwIfAborted();
        [problem, isFresh] = [`cannot refresh, so the figures are out of date: ${reasonOf(error)}`, false];
      }
    }
  });
}

/** A replicator is not listed among the subscriptions. */
function replicationLines({ topics }: Snapshot): string[] {
  const backlogs = [...topics.values()].flat().flatMap(({ stats }) => Object.values(replicationBacklogs(stats)));
  const total = backlogs.reduce((sum, each) => sum + each, 0);
  return total === 0 ? [] : [`Replication to other clusters has a backlog of ${total.toLocaleString("en-US")}`];
}

function failureOf({ failures }: Snapshot): CommandError | undefined {
  const [first] = failures;
  if (first === undefined) return undefined;
  const others = failures.size === 1 ? "" : ` and ${counted(failures.size - 1, "other")}`;
  return new CommandError(`the status leaves out ${first[0]}${others}: ${reasonOf(first[1])}`, exitCodeOf(first[1]));
}
