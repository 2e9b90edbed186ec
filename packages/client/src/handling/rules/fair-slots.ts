import { originTopicOf } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { type Call, isWaiting, type Job, receivedEntryOf } from "../jobs/job.ts";
import { retriesKeepSlots } from "../plan/handling-plan.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";

/**
 * A tenant may have this many times as many calls as there are free slots. So one alone gets 12 of 16 slots, and several
 * slow ones still leave a slot for the others. Taking turns is not enough, because slow calls would fill every slot.
 */
const CALLS_PER_FREE_SLOT = 3;

/** The part of the limits that waiting jobs may use. The rest stays free for tenants that have none waiting. */
const WAITING_SHARE = 0.75;

/** A tenant that has jobs in the scheduler. Its topic and its retry topic count together. */
interface Tenant {
  held: number;
  running: number;
}

/** Shares a family's `concurrency` slots, and the room for waiting jobs, among its tenants. */
export class FairSlots implements Rule {
  readonly #context: RuleContext;
  /** By the tenant's topic. */
  readonly #tenants: Map<string, Tenant> = new Map();
  /** The tenant's topic for each receiver queue. */
  readonly #origins: WeakMap<object, string> = new WeakMap();
  /** The jobs that were taken earlier, such as retries in process, and wait for a slot or for their turn. */
  readonly #kept: Map<Tenant, Job[]> = new Map();
  /** Kept jobs take turns with the receiver queues, because no message is taken while a job is ready. */
  #isTurnOfQueues = false;
  /** Running jobs use no room, or one tenant's large jobs would stop every tenant that has a retry waiting. */
  #runningBytes = 0;

  constructor(context: RuleContext) {
    this.#context = context;
  }

  mayTake(next: Message<unknown>): boolean {
    const tenant = this.#tenants.get(this.#originOf(next));
    if (tenant === undefined) return true;
    const { plan, workload } = this.#context;
    const { held, slots, outageSinceMs, pausedJobs } = workload;
    if (this.#kept.has(tenant) || !this.#hasRoom(tenant)) return false;
    if (!retriesKeepSlots(plan) || outageSinceMs !== undefined) return this.#hasSlot(tenant);
    return tenant.held < CALLS_PER_FREE_SLOT * (slots.limit - held.count + pausedJobs + slots.released);
  }

  keeps(job: Job): boolean {
    const tenant = this.#tenantOf(job);
    const { drain, ready } = this.#context.workload;
    if (drain !== undefined || (ready.length === 0 && !this.#kept.has(tenant) && this.#hasSlot(tenant))) return false;
    const kept = this.#kept.get(tenant);
    if (kept === undefined) this.#kept.set(tenant, [job]);
    else kept.push(job);
    return true;
  }

  onAdvance(): void {
    if (this.#kept.size === 0) return;
    const { workload, commands } = this.#context;
    if (this.#isTurnOfQueues) {
      if (workload.ready.length > 0 || !workload.slots.hasFree) return;
      // The queues get their turn now, and may have nothing to take.
      this.#isTurnOfQueues = false;
      queueMicrotask(commands.advance);
      return;
    }
    for (const [tenant, kept] of this.#kept) {
      if (!this.#hasSlot(tenant)) continue;
      // The tenant goes to the back, so that tenants take turns.
      this.#kept.delete(tenant);
      const jobs = kept.splice(0, kept.findIndex(isWaiting) + 1 || kept.length);
      if (kept.length > 0) this.#kept.set(tenant, kept);
      this.#isTurnOfQueues = true;
      commands.handBack(this, jobs);
      return;
    }
  }

  onPhase(phase: Phase): void {
    if (phase !== "draining") return;
    const jobs = [...this.#kept.values()].flat();
    this.#kept.clear();
    if (jobs.length > 0) this.#context.commands.handBack(this, jobs);
  }

  onTaken(job: Job): void {
    this.#tenantOf(job).held += 1;
    this.#isTurnOfQueues = false;
  }

  onCallStarted({ jobs }: Call): void {
    this.#tenantOf(jobs[0]).running += 1;
    this.#runningBytes += bytesOf(jobs[0]);
    if (this.#kept.size > 0) queueMicrotask(this.#context.commands.advance);
  }

  onCallEnded({ jobs }: Call): void {
    this.#tenantOf(jobs[0]).running -= 1;
    this.#runningBytes -= bytesOf(jobs[0]);
  }

  onReleased(job: Job): void {
    if (--this.#tenantOf(job).held === 0) this.#tenants.delete(this.#originOf(job.received));
  }

  /**
   * A tenant's waiting jobs may use twice the room that is left, so one alone gets half of the limits. Otherwise the
   * retries of a tenant that fails quickly would use them up for everyone.
   */
  #hasRoom(tenant: Tenant): boolean {
    if (tenant.held <= tenant.running) return true;
    const { held, limits } = this.#context.workload;
    const usedShare = limits.usedShareWithout(this.#runningBytes);
    return (usedShare * tenant.held) / held.count < 2 * (WAITING_SHARE - usedShare);
  }

  /** Counts the ready calls as running, because they start before any other. */
  #hasSlot(tenant: Tenant): boolean {
    const { ready, slots } = this.#context.workload;
    let calls = tenant.running;
    for (let index = 0; index < ready.length; index++) {
      const job = ready.at(index)?.[0];
      if (job !== undefined && this.#tenants.get(this.#originOf(job.received)) === tenant) calls += 1;
    }
    return calls < CALLS_PER_FREE_SLOT * (slots.free - ready.length);
  }

  #tenantOf({ received }: Job): Tenant {
    const origin = this.#originOf(received);
    let tenant = this.#tenants.get(origin);
    if (tenant === undefined) {
      tenant = { held: 0, running: 0 };
      this.#tenants.set(origin, tenant);
    }
    return tenant;
  }

  #originOf(message: Message<unknown>): string {
    const { source } = receivedEntryOf(message);
    let origin = this.#origins.get(source);
    if (origin === undefined) {
      origin = originTopicOf(source.topic, this.#context.plan.options.subscription);
      this.#origins.set(source, origin);
    }
    return origin;
  }
}

/** Returns the job's even share of its batch. */
function bytesOf({ entry }: Job): number {
  return Math.floor(entry.bytes / Math.max(1, entry.batchSize));
}
