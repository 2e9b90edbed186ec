// Pulsar keeps one schema history for the persistent and the non-persistent topic of a name. It deletes that history
// with the inactive non-persistent topic, unless that one is partitioned. The binary protocol cannot create partitions.

import { isNonPersistent, parentTopicOf, warnOnce, withDomain } from "@pulsewire/protocol/internal";
import { internalsOf } from "../client-internals.ts";
import { parseTopic } from "../topics/topic-partitions.ts";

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
  const persistent = withDomain("persistent", topic);
  try {
    if (signal.aborted || attached.statistics().partitions.size > 0) return;
    if ((await lookup.schema(topic)) === undefined) return;
    // Without a persistent topic, no stored message needs the schemas.
    await lookup.partitions(persistent, { signal, autoCreate: false });
    const risk = `Pulsar will delete the schemas of ${persistent} if it deletes the inactive ${topic}, which has no partitions`;
    warnOnce(logger, "PULSEWIRE_SCHEMAS_AT_RISK", `${risk}. ${remedyFor(topic)}`, { topic });
  } catch {
    // The persistent topic is missing, or the broker has not answered. The next start checks again.
  }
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
