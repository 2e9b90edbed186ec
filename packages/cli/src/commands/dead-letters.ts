import { randomUUID } from "node:crypto";
import { type Consumer, type Message, type Producer, Schema } from "@pulsewire/client";
import { temporarySubscription } from "@pulsewire/client/internal";
import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Properties } from "../arguments.ts";
import type { Context } from "../context.ts";
import { CommandError, codeOf, EXIT, exitCodeOf, messageOf } from "../errors.ts";
import { backlogOf } from "../messages/backlog.ts";
import { type Codec, WRITER_CODECS } from "../messages/codec.ts";
import { keyOf, Printer, timeOf } from "../messages/printer.ts";
import { existingPartitions, fullName } from "../messages/receiving.ts";
import { requireRetained } from "../messages/retention.ts";
import { counted, type Row } from "../terminal/text.ts";
import { statsOf } from "./topics.ts";

interface Flags {
  readonly subscription?: string;
  readonly origin?: string;
  readonly reason?: string;
  readonly key?: string;
  readonly property?: Properties;
  readonly id?: readonly string[];
  readonly count?: number;
  readonly to?: string;
  readonly force?: boolean;
}

type DeadLetter = Message<Codec>;

const REPLAY_SUBSCRIPTION = "pulsewire-replay";
/** Left on a replayed message, these would count against its retries and hide the cause of its next failure. */
const FAILURE_PROPERTY = /^(REAL_(TOPIC|SUBSCRIPTION)|ORIGIN_MESSAGE_ID(Y_TIME)?|RECONSUMETIMES|DELAY_TIME|pw-reason)$/;

export async function list(context: Context, topic: string, flags: Flags): Promise<void> {
  const { terminal } = context;
  const printer = new Printer(terminal);
  const rows: Row[] = [];
  for await (const { messages } of matching(context, topic, await chooseSubscription(context, topic, flags), flags)) {
    if (terminal.isJson) {
      await terminal.list(
        messages.map((message) => ({ ...printer.toJson(message), deadLetter: failureOf(message) })),
        "",
      );
    } else rows.push(...messages.map((message) => rowOf(message, printer)));
  }
  await terminal.list(rows, "No dead letters.");
}

export async function replay(context: Context, topic: string, flags: Flags): Promise<void> {
  const { client, signal, terminal } = context;
  const subscription = (await chooseSubscription(context, topic, flags)) ?? REPLAY_SUBSCRIPTION;
  const producers = new Map<string, Promise<Producer<Uint8Array>>>();
  const checks = new Map<string, Promise<void>>();
  const retained = (target: string): Promise<void> => {
    if (flags.force) return Promise.resolve();
    const check = checks.get(target) ?? requireRetained(context, target);
    checks.set(target, check);
    return check;
  };
  if (flags.to !== undefined) await retained(flags.to);
  let replayed = 0;

  /** Returns the topic that stored the copy. */
  const publish = async (message: DeadLetter): Promise<string> => {
    const target = flags.to ?? failureOf(message).origin;
    if (target === null) throw new CommandError("it does not name its origin; pass --to");
    await retained(target);
    const { data, isNull, schemaVersion, orderingKey, eventTime, encryptionContext } = message;
    // Without a version, the codec is only a guess from the topic's latest schema.
    const schema = (schemaVersion?.length && encryptionContext === undefined && message.value?.schema) || Schema.bytes;
    const options = { topic: target, schema, batchingEnabled: false, chunkingEnabled: true, blockIfQueueFull: true };
    const producer = producers.get(target) ?? client.createProducer(options, { signal });
    producers.set(target, producer);
    const properties = Object.fromEntries(
      Object.entries(message.properties).filter(([name]) => !FAILURE_PROPERTY.test(name)),
    );
    const copy = {
      value: isNull ? null : data,
      key: keyOf(message),
      orderingKey,
      eventTime,
      properties,
      encryptionContext,
    };
    await (await producer).send({ ...copy, schema });
    return target;
  };

  terminal.showProgress(() => `${counted(replayed, "message")} replayed`);
  let failed = 0;
  try {
    for await (const { consumer, messages } of matching(context, topic, subscription, flags)) {
      const copies = messages.map((message) => ({ message, stored: publish(message) }));
      await Promise.allSettled(copies.map(({ stored }) => stored));
      // A producer recreates a topic that is deleted meanwhile, so each target is checked again.
      checks.clear();
      const replaying = copies.map(async ({ message, stored }) => {
        await retained(await stored);
        await consumer.acknowledge(message);
        replayed++;
      });
      for (const [at, result] of (await Promise.allSettled(replaying)).entries()) {
        // One bad origin must not hold up the rest, but a broker that is down would time out for each group.
        if (result.status === "fulfilled") continue;
        signal.throwIfAborted();
        if (exitCodeOf(result.reason) === EXIT.unreachable) throw result.reason;
        if (++failed <= 10)
          terminal.note(`cannot replay ${messages[at]?.messageId.toString()}: ${messageOf(result.reason)}`);
      }
    }
    if (failed > 0) throw new CommandError(`${counted(failed, "dead letter")} could not be replayed`);
  } catch (error) {
    const progress = `${counted(replayed, "message")} replayed; the rest stay in ${topic}`;
    throw new CommandError(`${messageOf(error)} (${progress})`, exitCodeOf(error));
  }
  const text = `Replayed ${counted(replayed, "message")} from subscription "${subscription}" of ${fullName(topic)}`;
  await terminal.result({ topic: fullName(topic), subscription, replayed }, text);
}

/** Returns undefined if the topic has no durable subscription. */
async function chooseSubscription(context: Context, topic: string, flags: Flags): Promise<string | undefined> {
  // Brokers do not report where the backlog of a segment ends.
  if (isScalable(topic)) {
    throw new CommandError(
      `${topic} is a scalable topic; use "read" or "consume", and pipe into "produce"`,
      EXIT.usage,
    );
  }
  const { subscriptions } = await statsOf(context, topic);
  const names = Object.keys(subscriptions).filter((name) => subscriptions[name]?.isDurable);
  const choices = names.map((name) => `"${name}"`).join(", ") || "none";
  if (flags.subscription === undefined) {
    if (names.length <= 1) return names[0];
    throw new CommandError(
      `${topic} has several subscriptions; pass --subscription with one of ${choices}`,
      EXIT.usage,
    );
  }
  // A misspelled name would create a subscription, and replay messages a second time.
  if (names.includes(flags.subscription)) return flags.subscription;
  throw new CommandError(`${topic} has no subscription "${flags.subscription}"; it has ${choices}`, EXIT.notFound);
}

/** Yields the unacknowledged dead letters that pass the filters, one partition after another. */
async function* matching(
  context: Context,
  topic: string,
  subscription: string | undefined,
  flags: Flags,
): AsyncGenerator<{ readonly consumer: Consumer<Codec>; readonly messages: DeadLetter[] }> {
  const matches = filterOf(flags);
  let remaining = flags.count ?? Number.POSITIVE_INFINITY;
  for (const partition of await existingPartitions(context, topic)) {
    const consumer = await subscribe(context, partition, subscription);
    for await (const group of backlogOf(context, consumer)) {
      const messages = group.filter(matches).slice(0, remaining);
      yield { consumer, messages };
      remaining -= messages.length;
      if (remaining === 0) break;
    }
    await consumer.close();
    if (remaining === 0) return;
  }
}

async function subscribe(context: Context, topic: string, subscription: string | undefined): Promise<Consumer<Codec>> {
  try {
    return await context.client.subscribe(
      {
        topic,
        ...(subscription === undefined ? temporarySubscription(`pulsewire-list-${randomUUID()}`) : { subscription }),
        subscriptionInitialPosition: "Earliest",
        schema: WRITER_CODECS,
        cryptoFailureAction: "CONSUME",
      },
      { signal: context.signal },
    );
  } catch (error) {
    if (codeOf(error) !== "CONSUMER_BUSY") throw error;
    throw new CommandError(`subscription "${subscription}" has a consumer; stop it, or look with "pulsewire read"`);
  }
}

function filterOf({ origin, reason, key, property = {}, id }: Flags): (message: DeadLetter) => boolean {
  const from = origin === undefined ? undefined : fullName(origin);
  return (message) => {
    const failure = failureOf(message);
    return (
      (from === undefined || isFrom(failure.origin, from)) &&
      (reason === undefined || (failure.reason ?? "").toLowerCase().includes(reason.toLowerCase())) &&
      (key === undefined || message.key === key) &&
      (id === undefined || id.includes(message.messageId.toString())) &&
      Object.entries(property).every(([name, value]) => message.properties[name] === value)
    );
  };
}

function isFrom(origin: string | null, topic: string): boolean {
  if (isScalable(topic)) return origin === topic;
  try {
    const name = TopicName.parse(origin ?? "");
    return name.toString() === topic || name.partitionedTopic.toString() === topic;
  } catch {
    return false;
  }
}

function failureOf({
  properties,
}: DeadLetter): Record<"origin" | "subscription" | "originId" | "reason", string | null> {
  const retries = properties["RECONSUMETIMES"];
  return {
    origin: properties["REAL_TOPIC"] ?? null,
    subscription: properties["REAL_SUBSCRIPTION"] ?? null,
    originId: properties["ORIGIN_MESSAGE_ID"] ?? properties["ORIGIN_MESSAGE_IDY_TIME"] ?? null,
    reason:
      properties["pw-reason"] ?? properties["reason"] ?? (retries === undefined ? null : `failed ${retries} times`),
  };
}

function rowOf(message: DeadLetter, printer: Printer): Row {
  const { origin, reason } = failureOf(message);
  const shorten = (text: string, length: number): string =>
    text.length > length ? `${text.slice(0, length - 1)}…` : text;
  return {
    id: message.messageId.toString(),
    time: timeOf(message.publishTime),
    origin: origin?.replace("persistent://public/default/", ""),
    key: message.key,
    reason: shorten(reason ?? "not recorded", 60),
    value: shorten(printer.valueText(message), 40),
  };
}
