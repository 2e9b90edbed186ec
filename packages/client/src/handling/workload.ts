import type { Clock } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { Incoming } from "../consumer/receiving/incoming.ts";
import { RingQueue } from "../util/ring-queue.ts";
import { CallTimes, type Drain } from "./drain.ts";
import { HeldLimits } from "./jobs/held-limits.ts";
import type { HeldMessages } from "./jobs/held-messages.ts";
import type { Call, Jobs } from "./jobs/job.ts";
import { Lanes } from "./jobs/lanes.ts";
import type { HandlingPlan } from "./plan/consumer-options.ts";

/** What a scheduler holds and is doing. Its parts and rules read this, and not each other. */
export class Workload {
  readonly held: HeldMessages;
  readonly limits: HeldLimits;
  readonly lanes: Lanes = new Lanes();
  readonly ready: RingQueue<Jobs> = new RingQueue();
  readonly calls: Call[] = [];
  readonly times: CallTimes = new CallTimes();
  source: { readonly incoming: Incoming<unknown>; readonly consumer: Consumer<unknown> } | undefined;
  drain: Drain | undefined;
  isPaused = false;
  /** Set while every call fails. */
  outageSinceMs: number | undefined;

  constructor(plan: HandlingPlan, held: HeldMessages, clock: Clock, advance: () => void) {
    this.held = held;
    this.limits = new HeldLimits(plan, this, clock, advance);
  }

  /** The messages in the receiver queues. */
  get queued(): number {
    return [...(this.source?.incoming.partitions() ?? [])].reduce((sum, { queuedMessages }) => sum + queuedMessages, 0);
  }
}
