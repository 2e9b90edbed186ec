import { PulsarError, type Schema } from "@pulsewire/client";
import {
  ABANDONED,
  controlOf,
  DONE,
  type Outcome,
  PROPERTIES,
  type Producers,
  type RunningCall,
  StoppingError,
} from "@pulsewire/client/internal";
import type { PulsarContext } from "../context/pulsar-context.ts";
import { reasonOf } from "../reason-of.ts";
import type { ControlTopic } from "./control-topic.ts";
import { replyOf, thrownOf } from "./outcome.ts";
import { ReplyWriter } from "./reply-writer.ts";
import type { ServerReports } from "./server-reports.ts";
import { CancelledError, StreamWatchdog } from "./stream-watchdog.ts";

export interface RequestCall {
  /** Runs the handler and passes each value to `onValue` until that returns false. */
  readonly handle: (onValue: (value: unknown) => boolean) => Promise<void>;
  readonly context: PulsarContext;
  readonly replies: Producers;
  readonly replySchema: Schema<unknown> | undefined;
  /** Maximum replies awaiting a receipt. */
  readonly maxPendingReplies: number;
  readonly controlTopic: ControlTopic;
  readonly running: RunningCall;
  readonly reports: Pick<ServerReports, "onReplyFailed" | "onInvalidReply">;
}

/**
 * Runs a request handler and replies with its values or error. An error reply also completes the request, unless the
 * handler asks for a retry and has attempts left.
 */
export async function handleRequest(call: RequestCall): Promise<Outcome> {
  const { context, replies, maxPendingReplies, controlTopic, running, reports } = call;
  const { [PROPERTIES.id]: id, [PROPERTIES.replyTo]: replyTo } = context.getProperties();
  if (id === undefined || replyTo === undefined) return { kind: "fatal", reason: "the request has no reply topic" };
  let watchdog: StreamWatchdog | undefined;
  try {
    const streamProperties = (): Readonly<Record<string, string>> => {
      watchdog ??= new StreamWatchdog(controlTopic, running, context.getProperties());
      return watchdog.onReply();
    };
    const onInvalid = (error: unknown): void => reports.onInvalidReply(error);
    return await replies.use({ topic: replyTo }, (producer) =>
      answer(
        call,
        replyTo,
        new ReplyWriter(producer, id, maxPendingReplies, streamProperties, onInvalid, call.replySchema),
      ),
    );
  } catch (error) {
    reports.onReplyFailed(replyTo, error);
    // The caller is gone and its reply topic was deleted.
    if (PulsarError.isPulsarError(error) && error.code === "TOPIC_NOT_FOUND") return DONE;
    return { kind: "failed", reason: `reply topic unavailable: ${reasonOf(error)}`, delayMs: undefined };
  } finally {
    watchdog?.stop();
  }
}

/** Never rejects. */
async function answer(
  { handle, context, running, reports }: RequestCall,
  replyTo: string,
  writer: ReplyWriter,
): Promise<Outcome> {
  let answered: Promise<void>;
  try {
    await handle((value) => writer.next(value));
    answered = writer.end();
  } catch (error) {
    if (isShutdown(error) || running.isInterrupted) return ABANDONED;
    const thrown = thrownOf(error);
    const control = controlOf(thrown);
    if (control?.kind === "retry" && !context.isLastAttempt()) {
      // A held value must not be sent once the watchdog has stopped.
      writer.flush();
      return { kind: "failed", reason: reasonOf(thrown), delayMs: control.delayMs };
    }
    answered = control?.kind === "skip" ? writer.end() : writer.fail(replyOf(error));
  }
  try {
    await answered;
  } catch (error) {
    reports.onReplyFailed(replyTo, error);
    // Leaves the request to another instance.
    if (isShutdown(running.reason)) return ABANDONED;
  }
  return DONE;
}

function isShutdown(error: unknown): error is StoppingError {
  return error instanceof StoppingError && !(error instanceof CancelledError);
}
