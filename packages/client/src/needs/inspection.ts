import type { SchemaInfo } from "@pulsewire/protocol";
import { classicNameOf, isNonPersistent, isScalable, parentTopicOf } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { IncompatibleSchemaError } from "../errors.ts";
import { requiredPrefixOf } from "../faults/missing-grant.ts";
import { isRegistered } from "../schema/is-registered.ts";
import { registerSchema } from "../schema/register-schema.ts";
import { findVersion, type SchemaTarget } from "../schema/topic-versions.ts";
import { fetchLayout } from "../topics/layout-watch.ts";
import { parseTopic } from "../topics/topic-partitions.ts";
import { isTopicNeed, type Need, TRANSACTION_NEED } from "./needs.ts";
import { answerOf, Probes } from "./probes.ts";
import type { GrantAction, NamespaceDeclaration, TopicDeclaration } from "./topic-declaration.ts";

/** Something that a role needs and the cluster lacks. */
export interface Missing {
  /** A full topic name, or a namespace. */
  readonly topic: string;
  /** The code of the error that it would cause. */
  readonly code: "AUTHORIZATION" | "TOPIC_NOT_FOUND" | "SUBSCRIPTION_NOT_FOUND" | "INCOMPATIBLE_SCHEMA";
  /** A noun phrase, such as `the grant "produce" on persistent://public/default/orders`. */
  readonly text: string;
}

/** Whether the client has a working consumer on a subscription. */
export type IsSubscribed = (partition: string, subscription: string) => boolean;

/** One comparison of needs with a cluster, as far as the client's own role can see it. */
export class Inspection {
  readonly #context: ClientContext;
  readonly #signal: AbortSignal;
  readonly #probes: Probes;
  readonly #isSubscribed: IsSubscribed;
  /** The namespaces that have refused a producer, and so do not grant "produce" on all their topics. */
  readonly #refusing: Set<string> = new Set();
  /** The missing topics that depend on their namespace's grant. Trying a producer would create them. */
  readonly #untried: Set<Need> = new Set();

  constructor(context: ClientContext, signal: AbortSignal, isSubscribed: IsSubscribed) {
    this.#context = context;
    this.#signal = signal;
    this.#probes = new Probes(context, signal);
    this.#isSubscribed = isSubscribed;
  }

  /** Whether the broker creates the need's topic by itself. */
  async isCreatedOnUse(need: Need): Promise<boolean> {
    return !isTopicNeed(need) || (await this.#probes.createsTopics(classicNameOf(need.topic)));
  }

  /** Rejects if the broker gives no final answer. */
  missingOf(need: Need): Promise<Missing[]> {
    if (!isTopicNeed(need)) return this.#inNamespace(need);
    return isScalable(need.topic) ? this.#onScalable(need) : this.#onClassic(need);
  }

  /** Returns what follows from the other needs. Call it once they are all inspected. */
  impliedFor(need: Need): Missing[] {
    const isRefused = isTopicNeed(need) && this.#untried.has(need) && this.#refusing.has(namespaceOf(need.topic));
    return isRefused ? [grant(need.topic, "produce")] : [];
  }

  async #inNamespace({ namespace, actions }: NamespaceDeclaration): Promise<Missing[]> {
    const topic = this.#probes.missingTopicIn(namespace);
    const target = `the namespace ${namespace}`;
    const missing = (action: GrantAction): Missing => ({ ...grant(target, action), topic: namespace });
    if ((await this.#probes.lookup(topic))?.code === "AUTHORIZATION") return actions.map(missing);
    if (namespace === TRANSACTION_NEED.namespace || !actions.includes("consume")) return [];
    return (await this.#probes.subscribe(topic, undefined))?.code === "AUTHORIZATION" ? [missing("consume")] : [];
  }

  /** Only shows whether the topic exists, and whether the role has any grant on it. */
  async #onScalable(need: TopicDeclaration): Promise<Missing[]> {
    const layout = fetchLayout(need.topic, this.#context, { signal: this.#signal, autoCreate: false });
    const refusal = await answerOf(layout);
    if (refusal === undefined) {
      return (await layout).isClassic ? await this.#onClassic({ ...need, topic: classicNameOf(need.topic) }) : [];
    }
    if (refusal.code === "AUTHORIZATION") return allGrants(need);
    return refusal.code === "TOPIC_NOT_FOUND" && !(await this.isCreatedOnUse(need)) ? wholeTopic(need) : [];
  }

  async #onClassic(need: TopicDeclaration): Promise<Missing[]> {
    const { topic, actions = [] } = need;
    const found = await this.#probes.find(topic);
    if (typeof found === "string") return await this.#onExisting(need, found);
    if (found.code === "AUTHORIZATION") {
      this.#refusing.add(namespaceOf(topic));
      return allGrants(need);
    }
    if (found.code !== "TOPIC_NOT_FOUND") return [];
    const missing = (await this.isCreatedOnUse(need)) ? [] : wholeTopic(need);
    const inherited = await this.#probes.lookup(this.#probes.missingTopicIn(namespaceOf(topic)));
    if (actions.includes("produce") && inherited?.code !== "AUTHORIZATION") this.#untried.add(need);
    return actions.includes("consume") ? [...missing, ...(await this.#asConsumer(need, topic))] : missing;
  }

  async #onExisting(need: TopicDeclaration, partition: string): Promise<Missing[]> {
    const { topic, actions = [], schema } = need;
    const missing = actions.includes("consume") ? await this.#asConsumer(need, partition) : [];
    const info = schema?.info;
    const target = { topic, lookup: this.#context.lookup, signal: this.#signal, logger: this.#context.logger };
    const lacksFirstSchema = info !== undefined && (await findVersion(target)) === undefined;
    const isWriter = actions.includes("produce");
    if (isWriter) {
      const code = (await this.#probes.produce(partition, lacksFirstSchema))?.code;
      if (code === "AUTHORIZATION") {
        this.#refusing.add(namespaceOf(topic));
        missing.push(grant(topic, "produce"));
      } else if (code === "TOPIC_NOT_FOUND" && !(await this.isCreatedOnUse(need))) {
        missing.push({ topic, code, text: `the partition ${partition}` });
      }
    }
    const needsVersion = lacksFirstSchema || (isWriter && info !== undefined && !(await hasVersion(info, target)));
    if (needsVersion && (await this.#probes.refusesNewSchemas(partition))) {
      missing.push({ topic, code: "INCOMPATIBLE_SCHEMA", text: `the schema of ${topic}` });
    }
    return missing;
  }

  async #asConsumer(need: TopicDeclaration, partition: string): Promise<Missing[]> {
    const { topic } = need;
    const names = subscriptionsOf(need);
    const missing: Missing[] = [];
    for (const name of names.length === 0 || isNonPersistent(topic) ? [undefined] : names) {
      // The broker logs each refusal, so a probe is not sent if the answer is known.
      if (name !== undefined && this.#isSubscribed(partition, name)) continue;
      const refusal = await this.#probes.subscribe(partition, name);
      const role = requiredPrefixOf(refusal);
      if (role !== undefined) {
        const text = `a subscription name that starts with "${role}" in place of "${name}" on ${topic}`;
        missing.push({ topic, code: "AUTHORIZATION", text });
      } else if (refusal?.code === "AUTHORIZATION") return [grant(topic, "consume")];
      else if (refusal?.code === "SUBSCRIPTION_NOT_FOUND") missing.push(subscription(topic, String(name)));
    }
    return missing;
  }
}

/** Tries the forms that a producer would, on a topic that accepts no new version. */
async function hasVersion(info: SchemaInfo, target: SchemaTarget): Promise<boolean> {
  const declare = async (form: SchemaInfo): Promise<void> => {
    if (!(await isRegistered(form, target))) throw new IncompatibleSchemaError("the schema is not registered");
  };
  return (await answerOf(registerSchema(info, target, declare))) === undefined;
}

function namespaceOf(topic: string): string {
  return parseTopic(topic).namespace.toString();
}

function subscriptionsOf({ subscriptions = [] }: TopicDeclaration): string[] {
  return subscriptions.map((each) => (typeof each === "string" ? each : each.name));
}

function grant(topic: string, action: GrantAction): Missing {
  return { topic, code: "AUTHORIZATION", text: `the grant "${action}" on ${parentTopicOf(topic)}` };
}

/** Shortens a list of missing items: two grants on one topic become one item. */
export function withBothGrants(texts: readonly string[]): string[] {
  const [produce, consume] = ['the grant "produce"', 'the grant "consume"'];
  return texts.flatMap((text) => {
    if (text.startsWith(consume) && texts.includes(text.replace(consume, produce))) return [];
    const hasBoth = text.startsWith(produce) && texts.includes(text.replace(produce, consume));
    return hasBoth ? text.replace(produce, 'the grants "produce" and "consume"') : text;
  });
}

function subscription(topic: string, name: string): Missing {
  return { topic, code: "SUBSCRIPTION_NOT_FOUND", text: `the subscription ${JSON.stringify(name)} on ${topic}` };
}

/** Without any grant, a role cannot see whether the topic exists. */
function allGrants({ topic, actions = [] }: TopicDeclaration): Missing[] {
  return actions.map((action) => grant(topic, action));
}

function wholeTopic(need: TopicDeclaration): Missing[] {
  const { topic } = need;
  const subscriptions = subscriptionsOf(need).map((name) => subscription(topic, name));
  return [{ topic, code: "TOPIC_NOT_FOUND", text: `the topic ${topic}` }, ...subscriptions];
}
