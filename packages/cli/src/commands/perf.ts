import { randomUUID } from "node:crypto";
import type { SubscriptionInitialPosition, SubscriptionType } from "@pulsewire/client";
import { temporarySubscription } from "@pulsewire/client/internal";
import type { CompressionType } from "@pulsewire/protocol";
import { anySignal, untilAborted } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { type DiscardFlags, discard } from "../discard.ts";
import { codeOf, messageOf, Stopped } from "../errors.ts";
import { fullName } from "../messages/receiving.ts";
import { Limit, payloadOf, receive, Sender } from "../perf/load.ts";
import { Meter, type Report } from "../perf/meter.ts";
import { counted } from "../terminal/text.ts";
import { inspectTopic, subscriptionIn } from "../topic-stats.ts";

/** The command works without the admin API, so it does not wait long for one. */
const ADMIN_TIMEOUT_MS = 5000;

interface RunFlags {
  readonly count?: number;
  readonly duration?: number;
  readonly interval?: number;
}

interface ProduceFlags extends RunFlags {
  readonly rate?: number;
  readonly size: number;
  readonly maxPending: number;
  readonly compression?: CompressionType;
  readonly batch: boolean;
}

interface ConsumeFlags extends RunFlags, DiscardFlags {
  readonly subscription?: string;
  readonly type?: SubscriptionType;
  readonly from?: SubscriptionInitialPosition;
}

export async function produce(context: Context, topic: string, flags: ProduceFlags): Promise<void> {
  const { size, maxPending, batch, compression } = flags;
  const producer = await context.client.createProducer(
    { topic, batchingEnabled: batch, compressionType: compression, blockIfQueueFull: true },
    { signal: context.signal },
  );
  const sender = new Sender(producer, Buffer.from(payloadOf(size)), maxPending);
  await measure(context, flags, { cluster: context.cluster }, (limit, record) =>
    sender.run(limit, { push: (ms) => record(ms, size) }, flags.rate),
  );
}

export async function consume(context: Context, topic: string, flags: ConsumeFlags): Promise<void> {
  const { terminal, cluster } = context;
  const { subscription } = flags;
  const name = subscription === undefined ? "a temporary subscription" : `subscription "${subscription}"`;
  const action = `Consume ${name} of ${fullName(topic)}`;
  const found = subscription === undefined ? undefined : await inspectSubscription(context, topic, subscription);
  if (flags.dryRun) {
    const bound = found === undefined || found.state === "missing" ? undefined : "at least";
    const loss = { count: found?.backlog ?? 0, unit: "entries", bound } as const;
    const plan = { action, target: { topic: fullName(topic), subscription }, loss };
    return await discard(context, flags, plan, async () => ({ text: action }));
  }
  if (found !== undefined && found.state !== "missing") {
    const backlog = found.backlog === undefined ? "any backlog" : counted(found.backlog, "entry", "entries");
    const loss = `${found.backlog === undefined ? backlog : `its backlog of ${backlog}`} and new messages`;
    // Released scripts need no --yes.
    if (process.stdin.isTTY && process.stderr.isTTY && !context.flags.yes) {
      await terminal.confirm(`${action} on ${cluster} (discards ${loss})`);
    } else terminal.note(`warning: consuming ${name} discards ${loss}`);
  }
  const consumer = await context.client.subscribe(
    {
      topic,
      ...(flags.subscription === undefined
        ? temporarySubscription(`pulsewire-perf-${randomUUID()}`)
        : { subscription: flags.subscription }),
      subscriptionType: flags.type,
      subscriptionInitialPosition: flags.from,
    },
    { signal: context.signal },
  );
  if (found !== undefined && found.state !== "complete") {
    const where = { missing: "", partial: " for the partitions that lacked it", unknown: ", unless it existed" };
    terminal.note(`Created durable ${name} on ${cluster}${where[found.state]}; it keeps messages until you delete it`);
  }
  await measure(context, flags, { cluster, discards: found !== undefined }, (limit, record) =>
    receive(consumer, limit, ({ publishTime, data }) => record(Date.now() - publishTime, data.length)),
  );
}

/** Reports which partitions have the subscription. A role may consume without access to the admin API. */
async function inspectSubscription(
  context: Context,
  topic: string,
  name: string,
): Promise<{ readonly state: "missing" | "partial" | "complete" | "unknown"; readonly backlog?: number }> {
  try {
    await context.confirmUrl("adminUrl");
    const signal = AbortSignal.timeout(ADMIN_TIMEOUT_MS);
    const { stats, partitions } = await untilAborted(signal, () => inspectTopic(context, topic));
    const backlog = subscriptionIn<{ readonly msgBacklog: number }>(stats, name)?.msgBacklog;
    if (backlog === undefined) return { state: "missing" };
    return { state: partitions.every((each) => subscriptionIn(each.stats, name)) ? "complete" : "partial", backlog };
  } catch (error) {
    context.signal.throwIfAborted();
    if (codeOf(error) === "NOT_FOUND") return { state: "missing" };
    context.terminal.note(`warning: cannot check subscription "${name}": ${messageOf(error)}`);
    return { state: "unknown" };
  }
}

/** Prints a report for each interval, and one for the whole run. */
async function measure(
  context: Context,
  { count = 0, duration, interval = 5000 }: RunFlags,
  { cluster, discards }: { readonly cluster: string; readonly discards?: boolean },
  run: (limit: Limit, record: Meter["record"]) => Promise<unknown>,
): Promise<void> {
  const { terminal } = context;
  const stop = new AbortController();
  const total = new Meter();
  let recent = new Meter();
  const reporting = setInterval(() => {
    const report = recent.report();
    terminal.result({ period: "interval", ...report }, describe(report)).catch((error: unknown) => stop.abort(error));
    recent = new Meter();
  }, interval);
  const ending =
    duration === undefined ? undefined : setTimeout(() => stop.abort(new Stopped("time is up", 0)), duration);
  terminal.hint(`Measuring on ${cluster}, with a report every ${interval / 1000} s. Press Ctrl-C to stop.`);
  try {
    const limit = new Limit(count, 0, anySignal(context.signal, stop.signal));
    await context.untilStopped(() =>
      run(limit, (latencyMs, bytes) => {
        total.record(latencyMs, bytes);
        recent.record(latencyMs, bytes);
      }),
    );
  } finally {
    clearInterval(reporting);
    clearTimeout(ending);
  }
  const report = total.report();
  const discarded = discards ? { count: report.messages, unit: "messages" } : undefined;
  const amount = `${counted(report.messages, "message")}${discards ? " discarded" : ""}`;
  const text = `Total on ${cluster}: ${amount} in ${report.seconds.toFixed(1)} s, ${describe(report)}`;
  await terminal.result({ period: "total", ...report, discarded, cluster }, text);
}

function describe(report: Report): string {
  const { messages, messagesPerSecond, megabitsPerSecond, latencyMs } = report;
  const rates = `${Math.round(messagesPerSecond).toLocaleString("en-US")} msg/s, ${megabitsPerSecond.toFixed(1)} Mbit/s`;
  const latencies = Object.entries(latencyMs).map(([name, ms]) => `${name} ${ms.toFixed(1)}`);
  return `${rates}${messages === 0 ? "" : `; latency in ms: ${latencies.join(", ")}`}`;
}
