import type { Message } from "../message.ts";
import type { Outcome } from "./calls/outcome.ts";
import type { RateLimit } from "./calls/rate-limit.ts";
import type { RunningCall } from "./calls/running-call.ts";
import type { Jobs } from "./jobs/job.ts";
import type { HandlerStatistics } from "./reports/handler-statistics.ts";
import type { Settlement, SettlementServices } from "./settlement.ts";

/** Calls the application's handlers. */
export interface Dispatch {
  /** Must end once `call` is aborted. */
  call(jobs: Jobs, call: RunningCall, settlement: Settlement): Outcome | Promise<Outcome>;
  /** Returns an outcome if the message needs no call, so it waits for neither a batch nor the rate limit. Never fails. */
  screen(message: Message<unknown>, lane: unknown): Outcome | undefined | Promise<Outcome | undefined>;
  /** Starts the batches that the dispatch is collecting itself. Urgent ones do not wait for the rate limit. */
  flush?(isUrgent: boolean): void;
}

export interface SchedulerServices extends SettlementServices {
  readonly rate: RateLimit | undefined;
  readonly dispatch: Dispatch;
  /** Identifies the schedulers that share a process. */
  readonly client: object;
  /** Omitted if the dispatch measures its handlers itself. */
  readonly handler?: HandlerStatistics;
}
