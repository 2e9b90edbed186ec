import { parentTopicOf } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import { NotAllowedError } from "../../errors.ts";
import { COMPACTION_THRESHOLD_MB, isCompacted } from "../../needs/compaction.ts";
import { retry } from "../../session/retry.ts";
import { findPartitions, parseTopic, type TopicPartition } from "../../topics/topic-partitions.ts";
import { hasCode } from "../../util/has-code.ts";
import { sleep } from "../../util/sleep.ts";

/**
 * Apache Pulsar confirms a new threshold a moment before it creates the subscription. If a check holds the name just then,
 * it gives up until the topic is loaded again.
 */
const FIRST_CHECK_MS = 200;
/** A busy broker takes longer. */
const SETTLE_MS = 500;

/** @throws NotAllowedError if the broker shows that one of the topic's partitions is not compacted */
export async function requireCompaction(
  topic: string,
  context: ClientContext,
  options: { readonly signal: AbortSignal; readonly forceTopicCreation: boolean },
): Promise<void> {
  const { signal, forceTopicCreation: autoCreate } = options;
  const { backoff, clock, random, operationTimeoutMs: timeoutMs } = context;
  const name = parseTopic(topic);
  const check = async (partition: TopicPartition): Promise<void> => {
    const attempt = (): Promise<boolean | undefined> => isCompacted(partition.topic, context, options);
    const ask = (): Promise<boolean | undefined> => retry(attempt, { timeoutMs, backoff, clock, random, signal });
    // Another view's check may have the last slot.
    const first = await ask().catch((error: unknown) =>
      hasCode(error, "CONSUMER_BUSY") ? false : Promise.reject(error),
    );
    if (first !== false) return;
    await sleep(SETTLE_MS, clock, signal);
    if ((await ask()) === false) throw notCompacted(name.toString());
  };
  const [{ partitions }] = await Promise.all([
    findPartitions(name, context, { signal, autoCreate }),
    sleep(FIRST_CHECK_MS, clock, signal),
  ]);
  // The first partition decides for nearly every topic, which spares the others a temporary subscription.
  for (const group of [partitions.slice(0, 1), partitions.slice(1)]) await Promise.all(group.map(check));
}

function notCompacted(topic: string): NotAllowedError {
  const command = `pulsewire policies set ${parentTopicOf(topic)} compaction-threshold ${COMPACTION_THRESHOLD_MB}MB`;
  return new NotAllowedError(
    `the topic is not compacted, so the broker would delete the values of its table view. Run "${command}", or declare ` +
      "it with tableViewTopics(). If the topic retains its messages in another way, set requireCompaction: false",
    { topic },
  );
}
