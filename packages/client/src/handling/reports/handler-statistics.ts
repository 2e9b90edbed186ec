import type { Message } from "../../message.ts";
import { type HandlerDiagnostics, handlerEnd, handlerStart } from "../../monitoring/channels.ts";

/** Upper bounds of the buckets, in seconds. */
export const DURATION_BOUNDS: readonly number[] = [
  0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60,
];

type Source = Pick<HandlerDiagnostics, "topic" | "subscription" | "serviceUrl">;

/** Counts a handler's calls and publishes them to the diagnostics channels. Allocates nothing without subscribers. */
export class HandlerStatistics {
  readonly name: string | undefined;
  /** Completed calls per duration bucket. The last bucket is +Inf. */
  readonly durations: number[] = Array.from({ length: DURATION_BOUNDS.length + 1 }, () => 0);
  durationSeconds = 0;
  failed = 0;
  active = 0;
  readonly #source: Source;

  constructor(source: Source, name: string | undefined) {
    this.#source = source;
    this.name = name;
  }

  /** Records the start of a call. Pass the result to {@link end}. */
  start<C>(call: C, messagesOf: (call: C) => Message<unknown>[]): HandlerDiagnostics | undefined {
    this.active += 1;
    if (!handlerStart.hasSubscribers && !handlerEnd.hasSubscribers) return undefined;
    const { topic, subscription, serviceUrl } = this.#source;
    const diagnostics = { topic, subscription, serviceUrl, handler: this.name, messages: messagesOf(call) };
    handlerStart.publish(diagnostics);
    return diagnostics;
  }

  end(diagnostics: HandlerDiagnostics | undefined, durationMs: number, failure?: { readonly error?: unknown }): void {
    const seconds = durationMs / 1000;
    let bucket = 0;
    while (seconds > (DURATION_BOUNDS[bucket] ?? seconds)) bucket += 1;
    this.durations[bucket] = (this.durations[bucket] ?? 0) + 1;
    this.durationSeconds += seconds;
    this.active -= 1;
    if (failure !== undefined) this.failed += 1;
    if (diagnostics === undefined) return;
    if (failure !== undefined) diagnostics.error = failure.error;
    handlerEnd.publish(diagnostics);
  }
}
