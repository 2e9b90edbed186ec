import { anySignal, MAX_TIMER_MS, untilAborted } from "@pulsewire/protocol/internal";
import { reportsOutage } from "../connection/outage.ts";
import { RECHECK_WAIT_MS } from "../core/callers.ts";
import type { ClientContext, Closable } from "../core/client-context.ts";
import { AlreadyClosedError, type PulsarError, TimeoutError } from "../errors.ts";
import { explainFault } from "../faults/operator-faults.ts";
import { OptionReader } from "../options/option-reader.ts";
import { parseTopic } from "../topics/topic-partitions.ts";
import { ANY_TOPIC, ignoreTopicError, toPulsarError } from "./check-health.ts";
import type { CheckReadinessOptions, ReadinessReport } from "./health-report.ts";

/** A locked-down broker logs each request, so they must not come with every probe. */
const CONFIRM_INTERVAL_MS = 10_000;
const nextConfirmations: WeakMap<ClientContext, number> = new WeakMap();

/** The parts of a client that decide its readiness. */
export interface ReadinessSources {
  readonly context: ClientContext;
  /** Aborts when the client starts to close. */
  readonly closing: AbortSignal;
  /** Repeats the failed checks of callers and of the start. Never rejects. */
  checkParts(waitMs: number): Promise<readonly { readonly text: string }[]>;
  isConnected(): boolean;
  /** The open producers, consumers and readers, and the failed workers and listeners. */
  attachments(): readonly Closable[];
}

/** @throws InvalidConfigurationError */
export async function checkReadiness(
  given: CheckReadinessOptions,
  sources: ReadinessSources,
): Promise<ReadinessReport> {
  const options = new OptionReader("checkReadiness options", given);
  const timeoutMs = options.integer("timeoutMs", { default: 1000, min: 1, max: MAX_TIMER_MS });
  const signal = options.value(
    "signal",
    undefined,
    (value): value is AbortSignal => value instanceof AbortSignal,
    "an AbortSignal",
  );
  options.finish();
  signal?.throwIfAborted();
  const isKnown = sources.isConnected() || sources.closing.aborted;
  if (isKnown) confirmIfIdle(timeoutMs, sources);
  const [found, ofParts] = await untilAborted(signal, () =>
    Promise.all([
      isKnown ? undefined : askCluster(timeoutMs, sources),
      sources.checkParts(Math.min(timeoutMs, RECHECK_WAIT_MS)),
    ]),
  );
  if (sources.closing.aborted) {
    const clusterError = new AlreadyClosedError("the client is closed");
    return { isReady: false, problems: [clusterError.message], clusterError };
  }
  const problems = [...sources.attachments().flatMap(problemsOf), ...ofParts.map(({ text }) => text)];
  if (found !== undefined) problems.unshift(explainFault(found));
  return { isReady: problems.length === 0, problems, clusterError: found };
}

/**
 * An idle connection to a proxy stays open when the brokers behind it have gone. The client drops it if a request reports
 * that, and a later check then fails.
 */
function confirmIfIdle(timeoutMs: number, sources: ReadinessSources): void {
  const { context, closing } = sources;
  const nowMs = context.clock.monotonicNow();
  if (closing.aborted || nowMs < (nextConfirmations.get(context) ?? 0)) return;
  nextConfirmations.set(context, nowMs + CONFIRM_INTERVAL_MS);
  if (!sources.attachments().some(({ state }) => state === "ready")) void askCluster(timeoutMs, sources);
}

/** Any broker answers this request itself. A lookup could be redirected to one that is down. */
async function askCluster(timeoutMs: number, sources: ReadinessSources): Promise<PulsarError | undefined> {
  const { clock, lookup } = sources.context;
  const deadline = new AbortController();
  const timer = clock.setTimeout(
    () => deadline.abort(new TimeoutError(`no broker has answered within ${timeoutMs} ms`)),
    timeoutMs,
    true,
  );
  try {
    const signal = anySignal(deadline.signal, sources.closing);
    // An older broker may create the topic that it is asked about, but never for the name of a partition.
    const partition = parseTopic(ANY_TOPIC).partition(0).toString();
    await lookup.partitions(partition, { signal, autoCreate: false }).catch(ignoreTopicError);
    return undefined;
  } catch (error) {
    const failure = toPulsarError(error);
    // A proxy accepts connections even when it has no broker.
    return sources.isConnected() && !reportsOutage(failure) ? undefined : failure;
  } finally {
    clock.clearTimeout(timer);
  }
}

function problemsOf({ topic, subscription, problem }: Closable): readonly string[] {
  return problem === undefined ? [] : [`subscription "${subscription}" on ${topic} ${problem}`];
}
