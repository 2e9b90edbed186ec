import { PulsarError, type Schema } from "@pulsewire/client";
import {
  ABANDONED,
  controlOf,
  DONE,
  interruption,
  type Outcome,
  PROPERTIES,
  type Producers,
  type RunningCall,
  rateLimited,
  StoppingError,
} from "@pulsewire/client/internal";
import type { PulsarContext } from "../context/pulsar-context.ts";
import { wrapsPromise } from "../nest-patches/handler-results.ts";
import { replyOf, thrownOf } from "../outcomes/outcome.ts";
import type { ServerReports } from "../outcomes/server-reports.ts";
import { reasonOf } from "../reason-of.ts";
import type { ControlTopic } from "./control-topic.ts";
import { ReplyWriter } from "./reply-writer.ts";
import type { StreamSlot } from "./stream-slots.ts";
import { CancelledError, StreamWatchdog } from "./stream-watchdog.ts";

export interface RequestCall {
  /** Runs the handler and passes each value to `onValue` until that returns false. See `runHandler`. */
  readonly handle: (onValue: (value: unknown) => boolean, onOpen: () => void) => Promise<void>;
  readonly context: PulsarContext;
  readonly replies: Producers;
  readonly replySchema: Schema<unknown> | undefined;
  /** Maximum replies awaiting a receipt. */
  readonly maxPendingReplies: number;
  readonly controlTopic: ControlTopic;
  readonly running: RunningCall;
  readonly slot: StreamSlot;
  readonly cancelWhenAbandoned: boolean;
  /** Whether a run that stops can leave the request to another. */
  readonly mayRepeat: boolean;
  /** Whether an attempt is left that can be answered in time. @param delayMs replaces the retry backoff */
  readonly mayRetry: (delayMs: number | undefined) => boolean;
  /** Whether the request may run again after a pause, and could then be answered in time. */
  readonly mayPause: (delayMs: number) => boolean;
  readonly reports: Pick<ServerReports, "onReplyFailed" | "onInvalidReply">;
}

/**
 * Runs a request handler and replies with its values or error. An error reply also completes the request, unless the
 * handler asks for a retry and has the attempts and the time for one.
 */
export async function handleRequest(call: RequestCall): Promise<Outcome> {
  const { context, replies, maxPendingReplies, controlTopic, running, reports } = call;
  const { [PROPERTIES.id]: id, [PROPERTIES.replyTo]: replyTo } = context.getProperties();
  if (id === undefined || replyTo === undefined) return { kind: "fatal", reason: "the request has no reply topic" };
  let watchdog: StreamWatchdog | undefined;
  try {
    return await replies.use({ topic: replyTo }, (producer) => {
      const watch = (): StreamWatchdog =>
        (watchdog ??= new StreamWatchdog(controlTopic, running, context.getProperties(), {
          slot: call.slot,
          cancelWhenAbandoned: call.cancelWhenAbandoned,
          isPromise: () => wrapsPromise(context),
          run: () => writer.run,
          sendStatus: (topic) => void writer.sendStatus("running", topic),
        }));
      const onInvalid = (error: unknown): void => reports.onInvalidReply(error);
      const writer: ReplyWriter = new ReplyWriter(
        producer,
        id,
        maxPendingReplies,
        () => watch().onReply(),
        onInvalid,
        call.replySchema,
      );
      return answer(
        call,
        replyTo,
        writer,
        call.handle((value) => writer.next(value), watch),
      );
    });
  } catch (error) {
    return onReplyTopicFailed(reports, replyTo, error);
  } finally {
    watchdog?.stop();
  }
}

export function onReplyTopicFailed(reports: RequestCall["reports"], replyTo: string, error: unknown): Outcome {
  reports.onReplyFailed(replyTo, error);
  // The caller is gone and its reply topic was deleted.
  if (PulsarError.isPulsarError(error) && error.code === "TOPIC_NOT_FOUND") return DONE;
  return { kind: "failed", reason: `reply topic unavailable: ${reasonOf(error)}`, delayMs: undefined };
}

/** Never rejects. */
async function answer(
  { context, running, reports, mayRepeat, mayRetry, mayPause }: RequestCall,
  replyTo: string,
  writer: ReplyWriter,
  handled: Promise<void>,
): Promise<Outcome> {
  let answered: Promise<void>;
  try {
    await handled;
    answered = writer.end();
  } catch (error) {
    if (mayRepeat && (isShutdown(error) || running.isInterrupted)) {
      await stopRun(writer, context);
      return ABANDONED;
    }
    const thrown = thrownOf(error);
    const control = controlOf(thrown);
    if (control?.kind === "retry" && mayRetry(control.delayMs)) {
      await stopRun(writer, context);
      return { kind: "failed", reason: reasonOf(thrown), delayMs: control.delayMs };
    }
    // A pause that outlasts this caller would only turn the next callers' errors into timeouts.
    if (control?.kind === "pause" && mayPause(control.delayMs)) {
      await stopRun(writer, context);
      return rateLimited(reasonOf(thrown), control.delayMs);
    }
    const isCutOff = isShutdown(error) && (writer.hasValues || PROPERTIES.stream in context.getProperties());
    answered =
      control?.kind === "skip" ? writer.end() : writer.fail(isCutOff ? interruption(reasonOf(error)) : replyOf(error));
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

async function stopRun(writer: ReplyWriter, context: PulsarContext): Promise<void> {
  // A held value must not be sent once the watchdog has stopped.
  writer.flush();
  if (context.getProperty(PROPERTIES.acceptsStatus) !== undefined) await writer.sendStatus("stopped");
}

function isShutdown(error: unknown): error is StoppingError {
  return error instanceof StoppingError && !(error instanceof CancelledError);
}
