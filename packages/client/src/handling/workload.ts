import type { Clock } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { Incoming } from "../consumer/receiving/incoming.ts";
import type { Message } from "../message.ts";
import { RingQueue } from "../util/ring-queue.ts";
import { CallTimes } from "./calls/call-times.ts";
import { Slots } from "./calls/slots.ts";
import type { Drain } from "./drain.ts";
import type { AttemptHistory } from "./jobs/attempt-history.ts";
import { HeldLimits } from "./jobs/held-limits.ts";
import type { HeldMessages } from "./jobs/held-messages.ts";
import type { Call, Jobs } from "./jobs/job.ts";
import { Lanes } from "./jobs/lanes.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Settlement } from "./settlement.ts";

/** A consumer and its receiver queues. */
export interface Source {
  readonly incoming: Incoming<unknown>;
  readonly consumer: Consumer<unknown>;
  /** Set if some of the messages may be for another handler. */
  readonly mayTake?: (next: Message<unknown>) => boolean;
}

/** The facts that a scheduler's parts and rules share, so that they need not call each other. */
export class Workload {
  readonly held: HeldMessages;
  readonly history: AttemptHistory;
  readonly limits: HeldLimits;
  readonly lanes: Lanes = new Lanes();
  /** The calls that wait for a free slot. */
  readonly ready: RingQueue<Jobs> = new RingQueue();
  /** The running calls. */
  readonly calls: Call[] = [];
  readonly slots: Slots;
  readonly times: CallTimes = new CallTimes();
  /** The current consumer and its receiver queues. */
  source: Source | undefined;
  /** The consumers of retry topics that other options have left. They close with the current consumer. */
  readonly leftovers: Source[] = [];
  /** Set once the scheduler is closing, or leaving its consumer. */
  drain: Drain | undefined;
  isPaused = false;
  /** The number of running checks for which a rule keeps messages in their queue. Each ends with `advance`. */
  queueChecks = 0;
  /** When the current outage began. Set by a rule, and undefined without an outage. */
  outageSinceMs: number | undefined;

  constructor(plan: HandlingPlan, { held, history }: Settlement, clock: Clock, advance: () => void) {
    this.slots = new Slots(plan.options.concurrency, this, advance);
    this.held = held;
    this.history = history;
    this.limits = new HeldLimits(plan, this, clock, advance);
  }

  /** The number of messages in the receiver queues. */
  get queued(): number {
    const partitions = [this.source, ...this.leftovers].flatMap((source) => [...(source?.incoming.partitions() ?? [])]);
    return partitions.reduce((sum, { queuedMessages }) => sum + queuedMessages, 0);
  }
}
