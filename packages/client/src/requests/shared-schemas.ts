// Pulsar keeps one schema history for the persistent and the non-persistent topic of a name. It deletes that history
// with the inactive non-persistent topic, unless that one is partitioned. The binary protocol cannot create partitions.

import { isNonPersistent, parentTopicOf, warnOnce, withDomain } from "@pulsewire/protocol/internal";
import { internalsOf } from "../client-internals.ts";
import { NotAllowedError } from "../errors.ts";
import type { LookupService } from "../lookup/lookup-service.ts";
import { isFinal } from "../session/retry-policy.ts";
import { parseTopic, retryLookup } from "../topics/topic-partitions.ts";
import { hasCode } from "../util/has-code.ts";

/** A producer or consumer. */
interface Attached {
  readonly topic: string;
  statistics(): { readonly partitions: ReadonlyMap<string, unknown> };
}

/**
 * Warns if a non-persistent topic can cost a persistent topic its schemas. Only a non-persistent topic without
 * partitions needs requests: at most two, which are not retried. Never rejects. It cannot see whether the broker
 * deletes inactive topics.
 */
export async function warnOfSharedSchemas(client: object, attached: Attached): Promise<void> {
  const internals = internalsOf(client);
  const { topic } = attached;
  if (internals === undefined || !isNonPersistent(topic) || parentTopicOf(topic) !== topic) return;
  const { lookup, logger } = internals.context;
  const signal = internals.shutdown.closing;
  try {
    if (signal.aborted || attached.statistics().partitions.size > 0) return;
    if (!(await sharesSchemas(lookup, topic, signal))) return;
    warnOnce(logger, "PULSEWIRE_SCHEMAS_AT_RISK", `${riskOf(topic)}. ${remedyFor(topic)}`, { topic });
  } catch {
    // The broker has not answered. The next start checks again.
  }
}

/**
 * Call before using a non-persistent topic that the user may not have chosen. A topic that already exists passes,
 * because leaving it idle would bring the deletion forward. If the broker refuses to say, as it does without a
 * grant, the topic passes too.
 *
 * @returns true if the topic shares no schemas, so that `warnOfSharedSchemas` need not ask again
 * @throws NotAllowedError if the broker would create the topic, and so put a persistent topic's schemas at risk
 * @throws a transient error that outlasts the operation timeout
 */
export async function refuseSharedSchemas(client: object, topic: string, signal: AbortSignal): Promise<boolean> {
  const context = internalsOf(client)?.context;
  if (context === undefined) return false;
  const { lookup } = context;
  const inspect = async (): Promise<"unshared" | "shared" | "harmful"> => {
    if (!(await sharesSchemas(lookup, topic, signal))) return "unshared";
    if (await exists(lookup, topic, signal)) return "shared";
    // A namespace may give new topics partitions.
    return (await lookup.partitions(topic, { signal })) > 0 ? "shared" : "harmful";
  };
  const result = await retryLookup(topic, context, signal, inspect).catch((error: unknown) => {
    // The subscription would outlast an outage, and then create the topic.
    if (!isFinal(error, true)) throw error;
  });
  if (result === "harmful") throw new NotAllowedError(riskOf(topic), { topic });
  return result === "unshared";
}

/** Without a persistent topic, no stored message needs the schemas. */
async function sharesSchemas(lookup: LookupService, topic: string, signal: AbortSignal): Promise<boolean> {
  return (await lookup.schema(topic)) !== undefined && (await exists(lookup, withDomain("persistent", topic), signal));
}

async function exists(lookup: LookupService, topic: string, signal: AbortSignal): Promise<boolean> {
  try {
    await lookup.partitions(topic, { signal, autoCreate: false });
    return true;
  } catch (error) {
    if (hasCode(error, "TOPIC_NOT_FOUND")) return false;
    throw error;
  }
}

function riskOf(topic: string): string {
  const persistent = withDomain("persistent", topic);
  return `Pulsar will delete the schemas of ${persistent} if it deletes the inactive ${topic}, which has no partitions`;
}

/** The policy comes first, because the broker can delete the topic within seconds of its last consumer's close. */
function remedyFor(topic: string): string {
  const namespace = parseTopic(topic).namespace.toString();
  return (
    `Note the result of "pulsewire policies get ${namespace} inactive-topics". ` +
    `Run "pulsewire policies set ${namespace} inactive-topics delete=false", and stop the topic's services and callers. ` +
    `Then run "pulsar-admin topics unload ${topic}" and "pulsewire topics create ${topic} --partitions 1". ` +
    `Finally, set the earlier policy again, or run "pulsewire policies remove ${namespace} inactive-topics". ` +
    "Don't delete the topic, because that deletes the schemas too"
  );
}
