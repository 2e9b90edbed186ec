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
  /** Whether a queued message may be taken. Set if the topic may also hold messages for another handler. */
  readonly mayTake?: (next: Message<unknown>) => boolean;
}

/**
 * The state that a scheduler's parts and rules share, such as its jobs and running calls, so that they need not call
 * each other.
 */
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
  /** Consumers of retry topics from this handler's earlier configuration. They close with the current consumer. */
  readonly leftovers: Source[] = [];
  /** Set once the scheduler is closing, or leaving its consumer. */
  drain: Drain | undefined;
  isPaused = false;
  /**
   * The number of queue checks in progress. In a queue check, a rule keeps messages in the receiver queue while it
   * waits for the broker, as `maxCrashes` does to look up their crashes. The rule calls `advance` afterwards.
   */
  queueChecks = 0;
  /** When the circuit breaker opened for an outage of the handler's dependencies. Undefined while it is closed. */
  outageSinceMs: number | undefined;
  /** The number of held jobs that wait for a topic's pause to end. They leave their room to the other topics. */
  pausedJobs = 0;
  hasPausedTopic = false;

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
