// Reports policies that delete work, for `doctor` and `plan`.

import type { PulsarAdmin } from "@pulsewire/admin";
import {
  type BrokerConfiguration,
  brokerDefaultOf,
  hasReadCache,
  mapLimited,
  type Policy,
  policyClientOf,
  policyInEffect,
  readBrokerConfiguration,
  type Setting,
  unlessMissing,
} from "@pulsewire/admin/internal";
import type { CallOptions } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import {
  DEAD_LETTER_SUFFIX,
  isScalable,
  parentTopicOf,
  RETRY_SUFFIX,
  reasonOf,
  withDomain,
} from "@pulsewire/protocol/internal";
import { codeOf, EXIT, exitCodeOf } from "../errors.ts";
import { DELETING_POLICIES, type DeletingPolicy, deletesWork } from "./deleting-policies.ts";
import { parseTarget, type Target } from "./target.ts";
import { formatValue } from "./value-text.ts";

export interface Finding {
  readonly status: "ok" | "skip" | "warn";
  readonly detail: string;
  readonly advice?: string;
  /** The name of the policy that a warning is about. */
  readonly policy?: string;
}

/** Returns the options for one read, so that each has its own timeout. */
export type NewCall = () => CallOptions;
type TargetSetting = Setting & { readonly target: Target };

/** Checks a classic topic, its retry and dead letter topics, and its namespace. The topic need not exist. Never rejects. */
export function checkDeletion(admin: PulsarAdmin, topic: string, newCall: NewCall): Promise<Finding[]> {
  const { namespace } = parseTarget(topic);
  return check(admin, namespace, newCall, async () =>
    relatedTopics(await admin.topics.getList(namespace, newCall()), topic),
  );
}

/** Checks some topics of a namespace, which need not exist. Never rejects. */
export function checkTopics(
  admin: PulsarAdmin,
  namespace: string,
  topics: readonly string[],
  newCall: NewCall,
): Promise<Finding[]> {
  // Pulsar can fail to list a namespace that it has just created, so the topics are read by name.
  const wanted = [...new Set(topics.filter((topic) => !isScalable(topic)).map(parentTopicOf))];
  return check(admin, namespace, newCall, async () => wanted, topics.some(isScalable) ? undefined : wanted.length);
}

/** @param topicCount if that many topics have their own policy, the namespace's does not matter */
async function check(
  admin: PulsarAdmin,
  namespace: string,
  newCall: NewCall,
  listTopics: () => Promise<readonly string[]>,
  topicCount?: number,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  const unknown: string[] = [];
  try {
    const targets = [...(await listTopics()), namespace].map(parseTarget);
    const broker = await readBrokerConfiguration(admin, newCall());
    const read = ({ policy }: DeletingPolicy): Promise<TargetSetting[]> =>
      settingsOf(admin, policy, targets, broker, newCall);
    // A plan fills its cache with all policies at once. The reads of `doctor` would time out in the admin client's queue.
    if (hasReadCache(newCall())) await Promise.allSettled(DELETING_POLICIES.map(read));
    for (const deleting of DELETING_POLICIES) {
      const all = await read(deleting);
      const own = all.filter(({ source }) => source === "topic" || source === "global");
      const settings = own.length === topicCount ? own : all;
      findings.push(...warningsOf(deleting, settings));
      if (settings.some(({ value }) => value === undefined)) unknown.push(deleting.policy.name);
    }
  } catch (error) {
    return [...findings, describeFailure(error, namespace)];
  }
  if (unknown.length > 0) {
    const detail = `cannot read the broker's default for ${unknown.join(", ")}`;
    findings.push({ status: "skip", detail, advice: "Run this as a superuser, or set each on the namespace." });
  }
  return findings.length > 0
    ? findings
    : [{ status: "ok", detail: `no policy of ${namespace} deletes waiting messages` }];
}

/** Matches by name, because the subscription that a dead letter topic is named after may have expired. */
export function relatedTopics(names: readonly string[], topic: string): string[] {
  const source = withDomain("persistent", parentTopicOf(topic));
  const isCopy = (name: string): boolean =>
    name.startsWith(`${source}-`) && [RETRY_SUFFIX, DEAD_LETTER_SUFFIX].some((suffix) => name.endsWith(`-${suffix}`));
  return [...new Set(names.map(parentTopicOf))].filter((name) => name === source || isCopy(name)).sort();
}

/** Returns the value in effect on each target that exists. It is undefined for a default that the role cannot read. */
export async function settingsOf(
  admin: PulsarAdmin,
  policy: Policy,
  targets: readonly Target[],
  broker: BrokerConfiguration | undefined,
  newCall: NewCall,
): Promise<TargetSetting[]> {
  const read = async (target: Target): Promise<TargetSetting[]> => {
    const isTopic = target.level === "topic";
    const client = policyClientOf(isTopic ? admin.topicPolicies : admin.namespaces);
    const request = policyInEffect(client, policy, target.name, newCall());
    // The broker may have deleted the topic since it was listed.
    const setting = await (isTopic ? unlessMissing(request) : request);
    return setting === undefined ? [] : [{ ...setting, target }];
  };
  const settings = (await mapLimited(targets, read)).flat();
  // A topic shows some of the broker's defaults to a tenant admin too.
  const shown = settings.find(({ source, value }) => source === "broker" && value !== undefined);
  const fallback = shown?.value ?? (broker && brokerDefaultOf(policy, broker));
  return settings.map((setting) => ({ ...setting, value: setting.value ?? fallback }));
}

function warningsOf(deleting: DeletingPolicy, settings: readonly TargetSetting[]): Finding[] {
  const { policy, effect, safeValue } = deleting;
  const harmful = settings.filter(({ value }) => deletesWork(deleting, value));
  return describeSettings(policy, harmful).map(({ name, text }) => ({
    status: "warn",
    policy: policy.name,
    detail: `${text}: ${effect}`,
    advice: `To keep them, run "pulsewire policies set ${name} ${policy.name} ${safeValue}".`,
  }));
}

/** Returns one text for each topic with its own value, and one for all that inherit theirs. */
export function describeSettings(policy: Policy, settings: readonly TargetSetting[]): { name: string; text: string }[] {
  const inheriting = settings.filter(
    ({ target, source }) => target.level === "topic" && (source === "namespace" || source === "broker"),
  );
  const names = inheriting.map(({ target }) => TopicName.parse(target.name).localName).join(", ");
  return settings
    .filter((setting) => !inheriting.includes(setting))
    .map(({ target: { level, name }, source, value }) => {
      const origin = source === "broker" ? "by the broker's default" : `on ${level} ${name}`;
      const scope = level === "topic" ? "" : `, for ${names && `${names} and `}new topics`;
      return { name, text: `${policy.name} is ${formatValue(policy, value)} ${origin}${scope}` };
    });
}

function describeFailure(error: unknown, namespace: string): Finding {
  if (codeOf(error) === "NOT_FOUND") return { status: "skip", detail: `cannot find the policies of ${namespace}` };
  if (exitCodeOf(error) !== EXIT.denied) return { status: "warn", detail: `cannot be read: ${reasonOf(error)}` };
  return {
    status: "skip",
    detail: `this role may not read the policies of ${namespace}`,
    advice:
      "Ask an administrator to run this. A message TTL, subscription expiry or backlog quota can delete dead letters.",
  };
}
