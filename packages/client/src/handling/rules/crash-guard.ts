import { Deferred, type Timer } from "@pulsewire/protocol/internal";
import { failureReasonOf } from "../../consumer/dead-letter/failure-reason.ts";
import { hasCode } from "../../util/has-code.ts";
import { DUPLICATE, type Outcome } from "../calls/outcome.ts";
import type { HeldEntry, HeldPartition } from "../jobs/held-entry.ts";
import { type Call, type Job, type Jobs, receivedEntryOf } from "../jobs/job.ts";
import { activeMessagesOf, crashTopicOf, type HandlingPlan } from "../plan/handling-plan.ts";
import type { Commands, Phase, Rule, RuleContext } from "../rule.ts";
import type { Services } from "../services.ts";
import type { Workload } from "../workload.ts";
import { CrashLog } from "./crash-log.ts";
import { OVERRUN_MS, type SoloRuns } from "./solo-runs.ts";

/** A crash may lose the acknowledgements of this many entries. They return ahead of the entry that caused it. */
const LOST_ACKS = 16;

/** The count of a message whose dead letter is stored. Its batch returns whole if a neighbour crashes too. */
const DEAD_LETTERED = Number.MAX_SAFE_INTEGER;

/**
 * Finds a message that ends its process, by storing a raised count before risky work and clearing it afterwards. Each
 * crash narrows the search:
 *
 * 1. After a crash, the unfinished entries come first to a new instance, or out of order to a running one. Only such
 *    entries get a count.
 * 2. If an entry arrives with a count, each of its messages gets one.
 * 3. A message that arrives with a count runs alone. Only a crash during such a run makes a dead letter.
 */
export class CrashGuard implements Rule {
  readonly #plan: HandlingPlan;
  readonly #maxCrashes: number;
  readonly #workload: Workload;
  readonly #services: Services;
  readonly #commands: Commands;
  readonly #soloRuns: SoloRuns;
  readonly #log: CrashLog = new CrashLog((error) => this.#onLogFailed(error));
  /** The entries taken since each partition's deliveries last went back. */
  readonly #passes: WeakMap<HeldPartition, { entry: HeldEntry; taken: number }> = new WeakMap();
  /** The keys of entries that need a count before the next call. */
  readonly #unrecorded: Set<string> = new Set();
  /** The keys that this instance must clear, each with its timer if the clearing is delayed. */
  readonly #raised: Map<string, Timer | undefined> = new Map();
  /** The entries with a call that has timed out, and so may still be running. */
  readonly #timedOut: WeakSet<HeldEntry> = new WeakSet();
  /** Jobs whose next or running call is counted. */
  readonly #counted: Set<Job> = new Set();
  /** The jobs that must run alone, each with the end of that run. */
  readonly #soloRunEnds: Map<Job, Deferred<void>> = new Map();
  /** Jobs whose dead letter is being stored. */
  readonly #exhausted: Set<Job> = new Set();
  #startedAt: number | undefined;
  #writes = 0;
  #warnedAtMs = Number.NEGATIVE_INFINITY;

  constructor({ plan, workload, services, commands }: RuleContext, maxCrashes: number, soloRuns: SoloRuns) {
    this.#plan = plan;
    this.#maxCrashes = maxCrashes;
    this.#workload = workload;
    this.#services = services;
    this.#commands = commands;
    this.#soloRuns = soloRuns;
  }

  async open(signal: AbortSignal): Promise<void> {
    if (this.#startedAt !== undefined) return;
    await this.#log.open(this.#services.client, crashTopicOf(this.#plan), this.#plan.options.subscription, signal);
    this.#startedAt = this.#services.clock.now();
  }

  onPhase(phase: Phase): void {
    if (phase === "draining") this.#clearCounts();
  }

  onRevoked(entry: HeldEntry): void {
    const key = entryKeys.get(entry);
    if (key !== undefined) this.#clearCounts(key);
  }

  /** After a shutdown or the loss of an entry, the next instance must not count a crash. */
  #clearCounts(prefix: string = ""): void {
    for (const key of this.#raised.keys()) if (key.startsWith(prefix)) void this.#write(key, 0);
  }

  close(): Promise<void> {
    this.#clearCounts();
    return this.#log.close();
  }

  onTaken(job: Job): void {
    const { entry, received } = job;
    const { partition } = entry;
    const pass = this.#passes.get(partition) ?? { entry, taken: 0 };
    if (pass.taken === 0) this.#passes.set(partition, pass);
    else if (pass.entry === entry) return;
    const hasCrashed = this.#crashesOf(job) > 0;
    pass.taken = hasCrashed || pass.entry.pass !== entry.pass ? 1 : pass.taken + 1;
    pass.entry = entry;
    if (pass.taken > 2 + (activeMessagesOf(this.#plan) + LOST_ACKS) / this.#workload.held.partitions.size) return;
    const deliverAt = Number(receivedEntryOf(received).metadata.deliverAtTime ?? 0);
    // Retries and delayed messages are out of order in steady work too.
    const isTakenOver = partition.highest !== entry && received.redeliveryCount === 0 && deliverAt === 0;
    if (!hasCrashed && !isTakenOver && Math.max(received.publishTime, deliverAt) > (this.#startedAt ?? 0)) return;
    const key = entryKeyOf(job);
    if (!hasCrashed) this.#unrecorded.add(key);
    entry.onClosed = () => {
      if ((this.#unrecorded.delete(key) && !this.#raised.has(key)) || (hasCrashed && entry.isRevoked)) return;
      const known = hasCrashed ? new Set([...this.#log.counts.keys(), ...this.#raised.keys()]) : [];
      const messages = [...known].filter((other) => other.startsWith(`${key} `));
      for (const each of [key, ...messages]) void this.#clear(each, this.#timedOut.has(entry));
    };
  }

  /** Returns an outcome if the message has used up its crashes. */
  screen(job: Job): Outcome | undefined {
    const crashes = this.#crashesOf(job);
    if (crashes < this.#maxCrashes) return undefined;
    if (crashes === DEAD_LETTERED) return DUPLICATE;
    this.#exhausted.add(job);
    const error = new Error(`the process ended ${crashes} times while handling this message`);
    return { kind: "fatal", reason: error.message, error };
  }

  /** Keeps a job that must run alone. */
  keeps(job: Job): boolean {
    if (this.#crashesOf(job) < Math.min(2, this.#maxCrashes - 1)) return false;
    const ended = this.#soloRunEnds.get(job) ?? new Deferred<void>();
    this.#soloRunEnds.set(job, ended);
    job.skipsBatching = true;
    this.#soloRuns.request(job, () => this.#commands.runNext(job), ended.promise);
    return true;
  }

  /** Returns false if the call must wait for its counts to be stored. */
  mayStart(jobs: Jobs): boolean {
    if (this.#workload.drain !== undefined) return true;
    if (this.#writes + this.#exhausted.size > 0) return false;
    if (this.#unrecorded.size + this.#log.counts.size === 0) return true;
    for (const key of this.#unrecorded) this.#holdCalls(this.#write(key, 1));
    this.#unrecorded.clear();
    for (const job of jobs) {
      const crashes = this.#crashesOf(job);
      if (crashes === 0 || this.#counted.has(job)) continue;
      this.#counted.add(job);
      const limit = this.#soloRunEnds.has(job) ? this.#maxCrashes : this.#maxCrashes - 1;
      this.#holdCalls(this.#write(messageKeyOf(job), Math.min(crashes + 1, limit)));
    }
    return this.#writes === 0;
  }

  onCallEnded({ jobs, running: { hasTimedOut } }: Call): void {
    for (const job of jobs) {
      if (hasTimedOut) this.#timedOut.add(job.entry);
      this.#endRun(job, hasTimedOut);
    }
  }

  onSettled(job: Job): void {
    this.#endRun(job, false);
    if (!this.#exhausted.delete(job) || !job.isSettled || job.entry.isRevoked || job.retry !== undefined) return;
    this.#holdCalls(this.#write(messageKeyOf(job), DEAD_LETTERED));
  }

  #endRun(job: Job, hasTimedOut: boolean): void {
    if (this.#counted.size + this.#soloRunEnds.size === 0) return;
    const soloRun = this.#soloRunEnds.get(job);
    this.#soloRunEnds.delete(job);
    // Until the count is cleared, another message's crash would count against this one.
    if (this.#counted.delete(job)) void this.#clear(messageKeyOf(job), hasTimedOut).then(() => soloRun?.resolve());
    else soloRun?.resolve();
  }

  /** Returns a message's crash count. The crash that was counted for its entry is its first. */
  #crashesOf(job: Job): number {
    const { counts } = this.#log;
    return counts.size > 0 && counts.has(entryKeyOf(job)) ? (counts.get(messageKeyOf(job)) ?? 1) : 0;
  }

  #holdCalls(written: Promise<void>): void {
    this.#writes += 1;
    void written.then(() => {
      this.#writes -= 1;
      this.#commands.advance();
    });
  }

  /** @param hasTimedOut if true, the handler may still be running */
  #clear(key: string, hasTimedOut: boolean): Promise<void> {
    if (!hasTimedOut) return this.#write(key, 0);
    const { clock } = this.#services;
    return new Promise((resolve) => {
      // Does nothing if the key has been written since.
      const clear = (): void => resolve(this.#raised.get(key) === timer ? this.#write(key, 0) : undefined);
      const timer = clock.setTimeout(clear, OVERRUN_MS);
      this.#raised.set(key, timer);
    });
  }

  #write(key: string, count: number): Promise<void> {
    if (count === 0) this.#raised.delete(key);
    else this.#raised.set(key, undefined);
    return this.#log.write(key, count);
  }

  #onLogFailed(error: unknown): void {
    const { reports, statistics, clock } = this.#services;
    if (hasCode(error, "ALREADY_CLOSED") || clock.monotonicNow() - this.#warnedAtMs < 60_000) return;
    this.#warnedAtMs = clock.monotonicNow();
    const text = `cannot count crashes in ${crashTopicOf(this.#plan)}: ${failureReasonOf(error)}`;
    reports.onWarning(statistics.topic, "PULSEWIRE_WORKER_ERROR", text);
  }
}

/** The name of each entry in the crash log. */
const entryKeys: WeakMap<HeldEntry, string> = new WeakMap();

/** The key includes the publish time, because another cluster has the same positions. */
function entryKeyOf({ entry, received }: Job): string {
  const key = entryKeys.get(entry) ?? `${received.topic} ${entry.ledger}:${entry.entry} ${received.publishTime}`;
  entryKeys.set(entry, key);
  return key;
}

function messageKeyOf(job: Job): string {
  return `${entryKeyOf(job)} ${job.received.messageId.batchIndex}`;
}
