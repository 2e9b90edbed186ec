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
import { familyGrantsOf, isTopicNeed, type Need, TRANSACTION_NEED } from "./needs.ts";
import { type Answer, answerOf, Probes } from "./probes.ts";
import type { GrantAction, NamespaceDeclaration, TopicDeclaration } from "./topic-declaration.ts";

/** Something that a role needs and the cluster lacks. */
export interface Missing {
  /** A full topic name, or a namespace. */
  readonly topic: string;
  /** The code of the error that it would cause. */
  readonly code: "AUTHORIZATION" | "TOPIC_NOT_FOUND" | "SUBSCRIPTION_NOT_FOUND" | "INCOMPATIBLE_SCHEMA" | "NOT_ALLOWED";
  /** A noun phrase, such as `the grant "produce" on persistent://public/default/orders`. */
  readonly text: string;
}

/** Facts from the client's own parts, which need no request. */
export interface Known {
  /** Whether it has a working consumer on a subscription. */
  isSubscribed(partition: string, subscription: string): boolean;
  /** Returns a topic in the namespace that one of its parts consumes. */
  consumedIn(namespace: string): string | undefined;
}

/** Compares needs with a cluster, as far as the client's own role can see it. */
export class Inspection {
  readonly #context: ClientContext;
  readonly #signal: AbortSignal;
  readonly #probes: Probes;
  readonly #known: Known;

  constructor(context: ClientContext, signal: AbortSignal, known: Known) {
    this.#context = context;
    this.#signal = signal;
    this.#probes = new Probes(context, signal);
    this.#known = known;
  }

  /** Whether the broker creates the need's topic by itself. */
  async isCreatedOnUse(need: Need): Promise<boolean> {
    return !isTopicNeed(need) || (await this.#probes.createsTopics(classicNameOf(need.topic)));
  }

  /** Rejects if the broker gives no final answer. */
  missingOf(need: Need): Promise<Missing[]> {
    if (!isTopicNeed(need)) return this.#inNamespace(need);
    if (need.familySubscription !== undefined) return this.#onFamily(need, need.familySubscription);
    return isScalable(need.topic) ? this.#onScalable(need) : this.#onClassic(need);
  }

  async #inNamespace({ namespace, actions }: NamespaceDeclaration): Promise<Missing[]> {
    const missing = (action: GrantAction): Missing => ({
      ...grant(`the namespace ${namespace}`, action),
      topic: namespace,
    });
    const topic = this.#probes.missingTopicIn(namespace);
    if ((await this.#probes.lookup(topic))?.code === "AUTHORIZATION") return actions.map(missing);
    // A transaction only needs the lookup.
    if (namespace === TRANSACTION_NEED.namespace) return [];
    const ask = (action: GrantAction): Promise<Answer> =>
      action === "produce" ? this.#probes.produceIn(namespace) : this.#probes.subscribe(topic, undefined);
    const answers = await Promise.all(actions.map(ask));
    return actions.filter((_, index) => answers[index]?.code === "AUTHORIZATION").map(missing);
  }

  /** The plain topic shows what the namespace would do for a new tenant. */
  async #onFamily(need: TopicDeclaration, name: string): Promise<Missing[]> {
    const { topic, schema } = need;
    const grants = (await Promise.all(familyGrantsOf(need).map((each) => this.#inNamespace(each)))).flat();
    if (grants.length > 0) return grants;
    const missing = await this.#onClassic(need);
    const lacks = (code: Missing["code"], policy: string): unknown =>
      missing.push({ topic, code, text: `the policy ${policy} on ${namespaceOf(topic)}, for new tenants of ${topic}` });
    if (!(await this.isCreatedOnUse(need))) lacks("TOPIC_NOT_FOUND", "auto-topic-creation");
    const partition = await this.#probes.find(topic);
    if (typeof partition !== "string") return missing;
    const refusal = await this.#probes.subscribe(partition, `${name}-pulsewire-check`);
    if (refusal?.code === "SUBSCRIPTION_NOT_FOUND") lacks(refusal.code, "auto-subscription-creation");
    if (schema?.info !== undefined && (await this.#probes.refusesNewSchemas(partition))) {
      lacks("INCOMPATIBLE_SCHEMA", "schema-auto-update");
    }
    return missing;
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
    const found = await this.#probes.find(need.topic);
    if (typeof found === "string") return await this.#onExisting(need, found);
    if (found.code === "AUTHORIZATION") return allGrants(need);
    return found.code === "TOPIC_NOT_FOUND" ? await this.#onMissing(need) : [];
  }

  /** A request for the topic itself could create it, so its namespace is asked instead. */
  async #onMissing(need: TopicDeclaration): Promise<Missing[]> {
    const { topic, actions = [] } = need;
    const missing = await Promise.all([
      this.isCreatedOnUse(need).then((isCreated) => (isCreated ? this.#subscriptionsOfNew(need) : wholeTopic(need))),
      actions.includes("produce") ? this.#asProducerOfNew(topic) : [],
      actions.includes("consume") ? this.#asConsumer(need, topic) : [],
    ]);
    return missing.flat();
  }

  /** Only a role with a grant on the namespace can see that it lacks this one. */
  async #asProducerOfNew(topic: string): Promise<Missing[]> {
    const namespace = namespaceOf(topic);
    if ((await this.#probes.lookup(this.#probes.missingTopicIn(namespace)))?.code === "AUTHORIZATION") return [];
    return (await this.#probes.produceIn(namespace))?.code === "AUTHORIZATION" ? [grant(topic, "produce")] : [];
  }

  /** Only an existing topic shows whether its namespace creates subscriptions. */
  async #subscriptionsOfNew(need: TopicDeclaration): Promise<Missing[]> {
    const names = subscriptionsOf(need);
    const other = names.length === 0 ? undefined : this.#known.consumedIn(namespaceOf(need.topic));
    const partition = other && (await this.#probes.find(other));
    if (typeof partition !== "string") return [];
    // A namespace may require the prefix that the subscription has.
    const refusal = await this.#probes.subscribe(partition, `${names[0]}-pulsewire-check`);
    return refusal?.code === "SUBSCRIPTION_NOT_FOUND" ? wholeTopic(need) : [];
  }

  async #onExisting(need: TopicDeclaration, partition: string): Promise<Missing[]> {
    const { topic, actions = [], schema, isExclusive = false } = need;
    const missing = actions.includes("consume") ? await this.#asConsumer(need, partition) : [];
    if (need.needsCompaction && (await this.#probes.isCompacted(partition)) === false) {
      missing.push({ topic, code: "NOT_ALLOWED", text: `a compaction threshold on ${parentTopicOf(topic)}` });
    }
    const isWriter = actions.includes("produce");
    // A validator's consumer also works on a topic that is in use without a schema.
    const isAccepted = !isWriter && subscriptionsOf(need).some((name) => this.#known.isSubscribed(partition, name));
    const info = isAccepted ? undefined : schema?.info;
    const target = { topic, lookup: this.#context.lookup, signal: this.#signal, logger: this.#context.logger };
    const lacksFirstSchema = info !== undefined && (await findVersion(target)) === undefined;
    // An attached producer would keep out an exclusive one, or a consumer that registers the first schema.
    const code = isWriter ? (await this.#probes.produce(partition, isExclusive || lacksFirstSchema))?.code : undefined;
    if (code === "AUTHORIZATION") missing.push(grant(topic, "produce"));
    else if (code === "TOPIC_NOT_FOUND" && !(await this.isCreatedOnUse(need))) {
      missing.push({ topic, code, text: `the partition ${partition}` });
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
      if (name !== undefined && this.#known.isSubscribed(partition, name)) continue;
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
