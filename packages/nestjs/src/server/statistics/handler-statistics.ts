import { type Channel, channel } from "node:diagnostics_channel";
import type { HandlerDiagnostics } from "@pulsewire/client";

/** Upper bounds of the buckets, in seconds. */
export const DURATION_BOUNDS: readonly number[] = [
  0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60,
];

const started: Channel = channel("pulsewire:handler:start");
const ended: Channel = channel("pulsewire:handler:end");

export type HandlerIdentity = Pick<HandlerDiagnostics, "topic" | "subscription" | "handler">;

/** Records a handler's call statistics and publishes them to the diagnostics channels. */
export class HandlerStatistics {
  readonly identity: HandlerIdentity;
  /** Completed calls per duration bucket. The last bucket is +Inf. */
  readonly durations: number[] = Array.from({ length: DURATION_BOUNDS.length + 1 }, () => 0);
  durationSeconds = 0;
  failed = 0;
  active = 0;

  constructor(identity: HandlerIdentity) {
    this.identity = identity;
  }

  /** Records the start of a call. The returned function records its end and any failure. */
  begin(): (failure?: Error) => void {
    const startedAtMs = performance.now();
    const diagnostics: HandlerDiagnostics | undefined =
      started.hasSubscribers || ended.hasSubscribers ? { ...this.identity } : undefined;
    this.active += 1;
    if (diagnostics !== undefined) started.publish(diagnostics);
    return (failure) => {
      this.active -= 1;
      this.#count((performance.now() - startedAtMs) / 1000);
      if (failure !== undefined) this.failed += 1;
      if (diagnostics === undefined) return;
      if (failure !== undefined) diagnostics.error = failure;
      ended.publish(diagnostics);
    };
  }

  #count(seconds: number): void {
    this.durationSeconds += seconds;
    const bucket = DURATION_BOUNDS.findIndex((bound) => seconds <= bound);
    const index = bucket < 0 ? DURATION_BOUNDS.length : bucket;
    this.durations[index] = (this.durations[index] ?? 0) + 1;
  }
}
