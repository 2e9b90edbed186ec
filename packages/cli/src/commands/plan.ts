import { setTimeout as sleep } from "node:timers/promises";
import {
  allCommandsOf,
  applyChanges,
  type ClusterChange,
  type ClusterNeeds,
  type ClusterPlan,
  type ClusterProblem,
  commandOf,
  describeChange,
  namespaceOf,
  planCluster,
  withReadCache,
} from "@pulsewire/admin/internal";
import type { CallOptions, SchemaInfo } from "@pulsewire/client";
import { loadClusterFile } from "../cluster-file.ts";
import type { Context } from "../context.ts";
import { EXIT, Stopped } from "../errors.ts";
import { requireUsableSchema } from "../messages/schema-check.ts";
import { checkTopics } from "../policies/deletion-check.ts";
import { counted } from "../terminal/text.ts";

interface Flags {
  readonly addPartitions?: boolean;
  readonly allow?: readonly string[];
  readonly commands?: boolean;
  readonly offline?: boolean;
}

interface Comparison extends ClusterPlan {
  /** Caches what the comparison has read, so it is only valid until the next change. */
  readonly call: CallOptions;
}

/** The pauses before each check. A broker learns of another's change late, and a second run can overwrite a grant. */
const SETTLE_MS = [0, 250, 500, 1000, 2000];

export async function plan(context: Context, file: string, flags: Flags): Promise<void> {
  const { terminal } = context;
  if (!flags.offline) await context.confirmUrl("adminUrl");
  const needs = await loadClusterFile(file, context);
  if (flags.offline) return await terminal.lines(allCommandsOf(needs));
  const found = await compare(context, needs, flags);
  const problems = await allProblemsOf(context, needs, found, flags);
  if (flags.commands) {
    await terminal.lines([...found.changes.map(commandOf), ...problems.map(({ text }) => `# problem: ${text}`)]);
  } else {
    for (const change of found.changes) await printChange(context, change, "missing");
    for (const problem of problems) await printProblem(context, problem);
  }
  terminal.note(
    `${counted(found.changes.length, "change")}, ${counted(problems.length, "problem")} on ${context.cluster}`,
  );
  exitFor(flags.allow?.includes("changes") ? [] : found.changes, problems);
}

export async function apply(context: Context, file: string, flags: Flags): Promise<void> {
  const { terminal, admin, signal } = context;
  const needs = await loadClusterFile(file, context);
  let found = await compare(context, needs, flags);
  const { changes: planned, warnings = [] } = found;
  const made = new Set<string>();
  const printed: Promise<void>[] = [];
  const onChange = (change: ClusterChange): void => {
    // A closed output must not leave the cluster half prepared.
    printed.push(printChange(context, change, "applied").catch(() => {}));
    made.add(lineOf(change));
  };
  try {
    for (const delayMs of SETTLE_MS) {
      if (found.changes.length === 0) break;
      await applyChanges(admin, needs, found.changes, { signal }, onChange);
      await sleep(delayMs);
      found = await compare(context, needs, flags);
    }
  } catch (error) {
    await Promise.all(printed);
    const [next] = planned.map(lineOf).filter((line) => !made.has(line));
    const place = next === undefined ? "" : `, before: ${next.replace(/ +/, " ")}`;
    terminal.note(`Stopped after ${printed.length} of ${counted(planned.length, "change")}${place}`);
    terminal.note("The changes so far remain. Fix the cause, and run it again.");
    throw error;
  }
  await Promise.all(printed);
  // A warning about a change is gone once the change is made.
  const allWarnings = [...new Set([...warnings, ...(found.warnings ?? [])])];
  const problems = await allProblemsOf(context, needs, { ...found, warnings: allWarnings }, flags);
  for (const change of found.changes) await printChange(context, change, "missing");
  for (const problem of problems) await printProblem(context, problem);
  const rest = found.changes.length === 0 ? "" : `, ${found.changes.length} still missing`;
  terminal.note(
    `${counted(printed.length, "change")} made${rest}, ${counted(problems.length, "problem")} on ${context.cluster}`,
  );
  exitFor(found.changes, problems);
}

async function compare(context: Context, needs: ClusterNeeds, { addPartitions, allow }: Flags): Promise<Comparison> {
  const checkSchema = (info: SchemaInfo): Promise<void> => requireUsableSchema(context, info);
  const call = withReadCache({ signal: context.signal });
  const found = await planCluster(context.admin, needs, { addsPartitions: addPartitions, allow, checkSchema, ...call });
  return { ...found, call };
}

/** Adds the policies that delete waiting messages, and leaves out what the user allows. */
async function allProblemsOf(
  { admin, signal, terminal }: Context,
  { topics }: ClusterNeeds,
  { changes, problems, warnings = [], call }: Comparison,
  { allow = [] }: Flags,
): Promise<ClusterProblem[]> {
  for (const text of warnings) terminal.note(`warning: ${text}`);
  const all = [...problems];
  const unreadable = [...changes, ...problems].filter(({ kind }) => ["namespace", "tenant", "access"].includes(kind));
  const holdingWork = topics.filter(({ subscriptions }) => subscriptions.size > 0).map(({ topic }) => topic);
  for (const target of new Set(holdingWork.map(namespaceOf))) {
    if (unreadable.some((each) => each.target === target)) continue;
    const names = holdingWork.filter((topic) => namespaceOf(topic) === target);
    for (const { status, policy, detail, advice } of await checkTopics(admin, target, names, () => call)) {
      signal.throwIfAborted();
      const text = advice === undefined ? detail : `${detail}. ${advice}`;
      if (status === "warn") all.push({ kind: policy ?? "access", target, text });
      else if (status === "skip") terminal.note(`warning: ${text}`);
    }
  }
  for (const { kind, target } of all) if (allow.includes(kind)) terminal.note(`allowed: ${kind} on ${target}`);
  return all.filter(({ kind }) => !allow.includes(kind));
}

function printChange({ terminal }: Context, change: ClusterChange, status: "missing" | "applied"): Promise<void> {
  const text = describeChange(change);
  // A definition can be long, and `--commands` prints it.
  const details = change.kind === "schema" ? { ...change, schema: change.schema.type } : change;
  const { kind, target } = change;
  return terminal.result(Object.assign({ status, kind, target }, details, { text }), `+ ${lineOf(change)}`);
}

function lineOf(change: ClusterChange): string {
  return `${change.kind.padEnd(12)} ${describeChange(change)}`;
}

function printProblem({ terminal }: Context, problem: ClusterProblem): Promise<void> {
  return terminal.result({ status: "problem", ...problem }, `! ${problem.kind.padEnd(12)} ${problem.text}`);
}

function exitFor(changes: readonly ClusterChange[], problems: readonly ClusterProblem[]): void {
  if (problems.length > 0) throw new Stopped("the cluster has problems", EXIT.problems);
  if (changes.length > 0) throw new Stopped("the cluster needs changes", EXIT.changes);
}
