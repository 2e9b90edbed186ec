import { Deferred } from "@pulsewire/protocol/internal";
import { failureReasonOf } from "../../consumer/dead-letter/failure-reason.ts";
import { activeMessagesOf, crashTopicOf, type HandlingPlan } from "../consumer-options.ts";
import type { Workload } from "../held-limits.ts";
import { type HeldEntry, type HeldPartition, type Job, type Jobs, receivedEntryOf } from "../job.ts";
import type { Failure } from "../outcome.ts";
import type { SettlementServices } from "../settlement.ts";
import { CrashLog, type CrashLogClient } from "./crash-log.ts";

/** Finished entries whose acknowledgements a crash may have lost. They return ahead of the one that caused it. */
const LOST_ACKS = 16;

/** By client, the end of the last call that asked to run alone. One handler's crash must not count against another's message. */
const turns: WeakMap<object, Promise<void>> = new WeakMap();

/**
 * Finds a message that ends its process, by storing a raised count before risky work and clearing it afterwards.
 *
 * 1. After a crash, the unfinished entries come first to a new instance, or out of order to a running one. Only such
 *    entries get a count, and they run as usual.
 * 2. If an entry arrives with a count, each of its messages runs alone, with a count of its own.
 */
export class CrashGuard {
  readonly #plan: HandlingPlan;
  readonly #workload: Workload;
  readonly #services: SettlementServices;
  readonly #onChange: () => void;
  readonly #log: CrashLog = new CrashLog();
  /** The entries taken since each partition's deliveries last went back. */
  readonly #passes: WeakMap<HeldPartition, { entry: HeldEntry; taken: number }> = new WeakMap();
  /** The keys of entries that need a count before their first call. */
  readonly #unrecorded: Map<HeldEntry, string> = new Map();
  #client: object = this;
  #startedAt = 0;
  #writes = 0;
  #alone: { readonly job: Job; readonly ended: Deferred<void> } | undefined;

  /** @param onChange called when a call that had to wait may start */
  constructor(plan: HandlingPlan, workload: Workload, services: SettlementServices, onChange: () => void) {
    this.#plan = plan;
    this.#workload = workload;
    this.#services = services;
    this.#onChange = onChange;
  }

  /** Call before subscribing. Rejects like `subscribe`. */
  async open(client: CrashLogClient, signal: AbortSignal): Promise<void> {
    if (this.#client === client) return;
    await this.#log.open(client, crashTopicOf(this.#plan), this.#plan.options.subscription, signal);
    this.#client = client;
    this.#startedAt = this.#services.clock.now();
  }

  close(): Promise<void> {
    this.endTurn();
    return this.#log.close();
  }

  onTaken(job: Job): void {
    const { entry, received } = job;
    const { partition } = entry;
    const pass = this.#passes.get(partition) ?? { entry, taken: 0 };
    if (pass.taken === 0) this.#passes.set(partition, pass);
    else if (pass.entry === entry) return;
    const hasCrashed = this.isSuspect(job);
    pass.taken = hasCrashed || pass.entry.pass !== entry.pass ? 1 : pass.taken + 1;
    pass.entry = entry;
    if (pass.taken > 2 + (activeMessagesOf(this.#plan) + LOST_ACKS) / this.#workload.held.partitions.size) return;
    const deliverAt = Number(receivedEntryOf(received).metadata.deliverAtTime ?? 0);
    // Retries and delayed messages are out of order in steady work too.
    const isTakenOver = partition.highest !== entry && received.redeliveryCount === 0 && deliverAt === 0;
    if (!hasCrashed && !isTakenOver && Math.max(received.publishTime, deliverAt) > this.#startedAt) return;
    const key = entryKeyOf(job);
    if (!hasCrashed) this.#unrecorded.set(entry, key);
    entry.onClosed = () => {
      if (this.#unrecorded.delete(entry) || (hasCrashed && entry.isRevoked)) return;
      const messages = [...this.#log.counts.keys()].filter((other) => other.startsWith(`${key} `));
      for (const each of [key, ...messages]) void this.#write(each, 0);
    };
  }

  /** Whether a process has ended during the job's entry. */
  isSuspect(job: Job): boolean {
    return this.#log.counts.size > 0 && this.#log.counts.has(entryKeyOf(job));
  }

  /** Returns a failure if the message has used up its crashes. */
  screen(job: Job): Failure | undefined {
    const crashes = this.isSuspect(job) ? this.#crashesOf(job) : 0;
    if (crashes < (this.#plan.options.maxCrashes as number)) return undefined;
    const error = new Error(`the process ended ${crashes} times while handling this message`);
    return { kind: "fatal", reason: error.message, error };
  }

  /** Returns false if the call must wait, for its counts to be stored or for other calls to end. */
  allows(jobs: Jobs): boolean {
    const [first] = jobs;
    if (this.#writes > 0) return false;
    if (this.#alone?.job === first) return true;
    if (this.#alone !== undefined || (jobs.length === 1 && this.isSuspect(first))) {
      if (this.#workload.calls.length > 0) return false;
      if (this.#alone === undefined) this.#holdCalls(this.#takeTurn(first));
      else this.endTurn();
    } else if (this.#unrecorded.size > 0) {
      for (const key of this.#unrecorded.values()) this.#holdCalls(this.#write(key, 1));
      this.#unrecorded.clear();
    }
    return this.#writes === 0;
  }

  /** Call when the job that runs alone, if any, has ended or will not start. */
  endTurn(job?: Job): void {
    const alone = this.#alone;
    if (alone === undefined || (job ?? alone.job) !== alone.job) return;
    this.#alone = undefined;
    // Until this is stored, another message's crash would count against this one.
    this.#holdCalls(this.#write(messageKeyOf(alone.job), 0).then(() => alone.ended.resolve()));
  }

  async #takeTurn(job: Job): Promise<void> {
    const alone = { job, ended: new Deferred<void>() };
    const previous = turns.get(this.#client) ?? Promise.resolve();
    this.#alone = alone;
    turns.set(
      this.#client,
      previous.then(() => alone.ended.promise),
    );
    await previous;
    if (this.#alone === alone) await this.#write(messageKeyOf(job), this.#crashesOf(job) + 1);
  }

  /** The entry's crash is each message's first. */
  #crashesOf(job: Job): number {
    return this.#log.counts.get(messageKeyOf(job)) ?? 1;
  }

  #holdCalls(written: Promise<void>): void {
    this.#writes += 1;
    void written.then(() => {
      this.#writes -= 1;
      this.#onChange();
    });
  }

  /** Never rejects: an uncounted crash is better than a stopped worker. */
  #write(key: string, count: number): Promise<void> {
    const { reports, statistics } = this.#services;
    return this.#log.write(key, count).catch((error: unknown) => {
      const text = `could not store a count for maxCrashes: ${failureReasonOf(error)}`;
      reports.onWarning(statistics.topic, "PULSEWIRE_WORKER_ERROR", text);
    });
  }
}

/** Includes the time, because another cluster has the same positions. */
function entryKeyOf({ entry, received }: Job): string {
  entry.crashKey ??= `${received.topic} ${entry.ledger}:${entry.entry} ${received.publishTime}`;
  return entry.crashKey;
}

function messageKeyOf(job: Job): string {
  return `${entryKeyOf(job)} ${job.received.messageId.batchIndex}`;
}
