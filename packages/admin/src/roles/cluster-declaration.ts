// Validates the lists of all roles, and joins them.

import {
  type GrantAction,
  InvalidConfigurationError,
  type NamespaceDeclaration,
  type OptionProblem,
  type Schema,
  type TopicDeclaration,
} from "@pulsewire/client";
import {
  asFamily,
  BOTH,
  familyGrantsOf,
  familyOf,
  isTopicNeed,
  type Need,
  OptionReader,
  topicNeed,
  unstoredTopicOf,
} from "@pulsewire/client/internal";
import {
  type AnyDefinition,
  invalidOption,
  isDefinition,
  isFamily,
  isNonPersistent,
  isRecord,
  isScalable,
  isText,
} from "@pulsewire/protocol/internal";
import { type Declaration, type DeclaredTopic, readDeclarations } from "../declare/declarations.ts";
import { namespacePath, segment } from "../paths.ts";
import { readClients } from "./entry-clients.ts";

/** Lists a role's needs. Accepts entries, the results of functions such as `workerTopics()`, and promises of both. */
export type RoleDeclaration =
  | TopicDeclaration<string | AnyDefinition>
  | AnyDefinition
  | NamespaceDeclaration
  | readonly RoleDeclaration[]
  | PromiseLike<RoleDeclaration>;

/** Maps each role to its needs. It is the default export of the file for `pulsewire plan` and `pulsewire apply`. */
export type ClusterDeclaration = Readonly<Record<string, RoleDeclaration>>;

export interface ClusterNeeds {
  /** Includes the grants between callers and services. Every topic has its full name. */
  readonly roles: ReadonlyMap<string, readonly Need[]>;
  /** One entry per topic. */
  readonly topics: readonly DeclaredTopic[];
}

const SUBJECT = "cluster declaration";
const ACTIONS = 'an array of "produce" and "consume"';

/** Waits for the promises in a declaration, and joins it. Rejects like {@link joinRoles}, or like one of them. */
export async function readCluster(cluster: ClusterDeclaration): Promise<ClusterNeeds> {
  const settle = async (item: unknown): Promise<unknown> => {
    const value: unknown = await item;
    return Array.isArray(value) ? await Promise.all(value.map(settle)) : value;
  };
  const roles = rolesOf(cluster).map(async ([role, list]) => [role, await settle(list)]);
  return joinRoles(Object.fromEntries(await Promise.all(roles)));
}

/** @throws InvalidConfigurationError listing every invalid entry, or InvalidTopicNameError */
export function joinRoles(cluster: ClusterDeclaration): ClusterNeeds {
  const problems: OptionProblem[] = [];
  const roles = new Map<string, Need[]>();
  const declarations: { readonly path: string; readonly declaration: Declaration }[] = [];
  for (const [role, list] of rolesOf(cluster)) {
    segment("role", role);
    const needs: Need[] = [];
    for (const [path, entry] of entriesOf(role, list).flatMap(withFamilyEntry)) {
      const found = readEntry(path, entry, problems);
      if (found.some(isTopicNeed)) declarations.push({ path, declaration: entry as Declaration });
      needs.push(...found);
    }
    roles.set(role, needs);
  }
  if (problems.length > 0) throw new InvalidConfigurationError(SUBJECT, problems);
  for (const [role, need] of grantsForRequests(roles)) {
    roles.get(role)?.push(need);
    declarations.push({ path: role, declaration: need });
  }
  const topics = readDeclarations(
    declarations.map(({ declaration }) => declaration),
    (index) => declarations[index]?.path ?? "",
  );
  // Pulsar forgets a non-persistent topic that has no partitions, along with its grants.
  for (const declared of topics)
    if (isNonPersistent(declared.topic) && declared.kind !== "partition") declared.partitions ??= 1;
  return { roles, topics };
}

/** Returns every role's entries for topics. */
export function topicNeedsOf({ roles }: Pick<ClusterNeeds, "roles">): (TopicDeclaration & { readonly role: string })[] {
  return [...roles].flatMap(([role, needs]) => needs.filter(isTopicNeed).map((need) => ({ ...need, role })));
}

/** A service publishes to its callers' reply topics, and they publish to its control topic. Neither knows the other's. */
function grantsForRequests(roles: ClusterNeeds["roles"]): [role: string, need: TopicDeclaration][] {
  const all = topicNeedsOf({ roles });
  const grants = new Map<string, [string, TopicDeclaration]>();
  const add = (role: string, topic: string, producer?: TopicDeclaration["producer"]): unknown =>
    grants.set(JSON.stringify([role, topic]), [role, { ...topicNeed(topic, ["produce"]), producer }]);
  for (const service of all) {
    if (service.controlTopic === undefined) continue;
    for (const { role, topic, replyTopic } of all) {
      if (typeof replyTopic !== "string") continue;
      // A proxy that stores no requests cannot know whether a plain name is that of a request or an event.
      if (topic !== service.topic) {
        if (!isNonPersistent(replyTopic) || unstoredTopicOf(topic) !== service.topic) continue;
        add(role, service.topic);
      }
      add(service.role, replyTopic, { isEncrypted: false });
      add(role, service.controlTopic);
    }
  }
  return [...grants.values()];
}

function rolesOf(cluster: ClusterDeclaration): [string, unknown][] {
  if (isRecord(cluster) && !Array.isArray(cluster) && Object.keys(cluster).length > 0) return Object.entries(cluster);
  const expected = "a non-empty object with a list for each role, such as { billing: workerTopics(options) }";
  throw new InvalidConfigurationError(SUBJECT, [invalidOption("the declaration", cluster, expected)]);
}

function entriesOf(path: string, item: unknown): [path: string, entry: unknown][] {
  return Array.isArray(item) ? item.flatMap((each, index) => entriesOf(`${path}[${index}]`, each)) : [[path, item]];
}

/** Adds the entry of the family, if a role publishes to one of its members. */
function withFamilyEntry([path, entry]: [string, unknown]): [path: string, entry: unknown][] {
  const { topic, actions } = Object(entry) as Partial<TopicDeclaration<AnyDefinition>>;
  const isMember = topic !== undefined && familyOf(topic) !== undefined && !isFamily(topic);
  const isPublished = isMember && areActions(actions) && actions.includes("produce");
  return [entry, ...(isPublished ? [topicNeed(topic, actions)] : [])].map((each) => [path, each]);
}

/** Reads the fields that `readDeclarations()` skips. */
function readEntry(path: string, given: unknown, problems: OptionProblem[]): Need[] {
  const entry = isDefinition(given) ? { topic: given } : given;
  if (!isRecord(entry) || !("topic" in entry || "namespace" in entry)) {
    const isPromise = given instanceof Promise;
    problems.push(invalidOption(path, given, isPromise ? "awaited first" : "an entry with a topic, or a list of them"));
    return [];
  }
  const read = new OptionReader(SUBJECT, entry, { prefix: `${path}.`, problems });
  const actions = read.value("actions", [], areActions, ACTIONS);
  if (!("topic" in entry)) {
    const namespace = read.requiredText("namespace");
    if (namespace !== "") namespacePath(namespace);
    read.finish();
    return [{ namespace, actions }];
  }
  const isTopic = (value: unknown): value is string | AnyDefinition => isText(value) || isDefinition(value);
  // Without actions, a member stands for its own topic.
  const named = { ...topicNeed(read.required("topic", "", isTopic, "a name or a definition"), []), actions };
  // `readDeclarations()` reports an invalid one.
  const family = isText(entry["familySubscription"]) ? entry["familySubscription"] : named.familySubscription;
  const schema = read.value("schema", named.schema, isSchema, "a schema");
  const isExclusive = read.boolean("isExclusive", false);
  const retentionMs = read.has("retentionMs")
    ? read.integer("retentionMs", { default: 1, min: 1, max: 2 ** 46 })
    : undefined;
  if (retentionMs !== undefined && (isNonPersistent(named.topic) || isScalable(named.topic))) {
    read.reject("retentionMs", "omitted, except for a persistent topic");
  }
  const needsRetention = read.boolean("needsRetention", false);
  const fullNameIn = (name: string): string | undefined => {
    const topic = read.text(name);
    return topic && topicNeed(topic, []).topic;
  };
  const replyTopic = entry["replyTopic"] === null ? null : fullNameIn("replyTopic");
  const controlTopic = fullNameIn("controlTopic");
  const namespaces = entriesOf(`${path}.namespaces`, read.value("namespaces", [], Array.isArray, "an array"));
  const { subscriptions, needsCompaction } = entry as Partial<TopicDeclaration>;
  const need: TopicDeclaration = {
    ...named,
    ...readClients(read),
    schema,
    isExclusive,
    subscriptions,
    retentionMs,
    needsRetention,
    needsCompaction,
    replyTopic,
    controlTopic,
  };
  const own = family !== undefined && Array.isArray(subscriptions ?? []) ? asFamily(need, family) : need;
  return [own, ...familyGrantsOf(own), ...namespaces.flatMap(([inner, each]) => readEntry(inner, each, problems))];
}

function isSchema(value: unknown): value is Pick<Schema<unknown>, "info"> {
  const info: unknown = isRecord(value) ? value["info"] : null;
  return isRecord(info) ? info["schemaData"] instanceof Uint8Array : info === undefined && "encode" in Object(value);
}

function areActions(value: unknown): value is readonly GrantAction[] {
  return Array.isArray(value) && value.every((action) => BOTH.includes(action));
}
