import { Deferred } from "@pulsewire/protocol/internal";
import { callListener } from "../../consumer/diagnostics.ts";
import { inRootContext } from "../../util/root-context.ts";
import type { Call } from "../jobs/job.ts";

/** Runs a call with a span for each of its messages. A handler's batch runs in the span of its first message. */
export function traceCall(call: Call, run: (call: Call) => Promise<unknown> | undefined): void {
  const [first, ...others] = call.jobs;
  const { consumer } = first.entry.partition;
  const ended = new Deferred<void>();
  for (const { message } of others) void inRootContext(() => callListener(() => ended.promise, message, consumer));
  const listener = async (): Promise<void> => {
    await run(call);
    ended.resolve();
  };
  void callListener(listener, first.message, consumer);
}
