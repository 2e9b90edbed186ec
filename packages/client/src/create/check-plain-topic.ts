// A new tenant's topic has no schema yet, and would accept any. So the family's plain topic decides for all of them.
import { schemaInfoToWire } from "@pulsewire/protocol";
import { anySignal, type DefinitionParts, untilAborted } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { RetriedRefusals } from "../core/retried-refusals.ts";
import { PulsarError } from "../errors.ts";
import {
  type ProducerSettings,
  type ResolvedProducerOptions,
  resolveProducerOptions,
} from "../producer/producer-options.ts";
import type { TopicProducer } from "../producer/topic-producer.ts";
import { registerSchema } from "../schema/register-schema.ts";
import type { Schema } from "../schema/schema.ts";
import { inRootContext } from "../util/root-context.ts";

type Create<T> = (
  options: ResolvedProducerOptions<T>,
  context: ClientContext,
  signal: AbortSignal,
) => Promise<TopicProducer<T>>;

type Check<T> = Pick<ResolvedProducerOptions<T>, "topic" | "schema"> &
  Pick<ProducerSettings, "initialSubscriptionName" | "encryptionKeys" | "cryptoKeyReader">;

/** What is left on the plain topic from before `topicPer` must not stop the tenants. */
const LEFTOVERS = ["PRODUCER_BLOCKED_QUOTA_EXCEEDED", "TOPIC_TERMINATED", "PRODUCER_FENCED", "PRODUCER_BUSY"];

/** By client, definition and topic. A check that has failed is removed. */
const checks: WeakMap<object, WeakMap<DefinitionParts, Map<string, Promise<void>>>> = new WeakMap();

/**
 * Registers the schema on the plain topic, once per client. The topic is created with the family's subscription, like a
 * member, so that the broker keeps it and its schemas.
 */
export function checkPlainTopic<T>(
  options: Check<T>,
  parts: DefinitionParts,
  context: ClientContext,
  create: Create<T>,
  signal: AbortSignal | undefined,
): Promise<void> {
  const ofClient = checks.get(context.lookup) ?? new WeakMap<DefinitionParts, Map<string, Promise<void>>>();
  const byTopic = ofClient.get(parts) ?? new Map<string, Promise<void>>();
  checks.set(context.lookup, ofClient.set(parts, byTopic));
  const check = byTopic.get(options.topic) ?? inRootContext(() => run(options, context, create));
  byTopic.set(options.topic, check);
  check.catch(() => byTopic.get(options.topic) === check && byTopic.delete(options.topic));
  // Other producers may wait for the same check, so the signal does not cancel it.
  return untilAborted(signal, () => check);
}

async function run<T>(given: Check<T>, context: ClientContext, create: Create<T>): Promise<void> {
  const { topic, schema, initialSubscriptionName, encryptionKeys, cryptoKeyReader } = given;
  // A namespace may require encryption of every producer.
  const encryption = cryptoKeyReader && { encryptionKeys, cryptoKeyReader };
  const options = resolveProducerOptions({ topic, schema, initialSubscriptionName, ...encryption });
  const full = new AbortController();
  const refusals = new RetriedRefusals();
  refusals.listen((refused, error) => {
    context.refusals?.record(refusals, refused, error);
    if (error.code === "PRODUCER_BLOCKED_QUOTA_EXCEEDED") full.abort(error);
    return false;
  });
  const closed = context.forceClose ?? new AbortController().signal;
  const signal = anySignal(closed, full.signal);
  try {
    await (await create(options, { ...context, refusals }, signal)).close();
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || !LEFTOVERS.includes(error.code)) throw error;
    await registerWithoutProducer(error.topic ?? topic, schema, context, closed);
  } finally {
    context.refusals?.clear(refusals);
  }
}

/** Works only on a topic that exists. */
async function registerWithoutProducer<T>(
  topic: string,
  { info }: Schema<T>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<void> {
  if (info === undefined) return;
  const connection = await context.connector.connect(topic, { signal });
  await registerSchema(info, { ...context, topic }, (form) =>
    connection.request("GET_OR_CREATE_SCHEMA", { topic, schema: schemaInfoToWire(form) }, { topic }),
  );
}
