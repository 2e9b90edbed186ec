// Changes the subscriptions of classic topics.
import { MessageId, type MessageIdFields } from "@pulsewire/protocol";
import type { ClassicCall } from "./classic-call.ts";
import { PulsarAdminError } from "./errors.ts";
import { checkTime, invalidArgument, subscriptionPath } from "./paths.ts";
import { mapLimited } from "./requests.ts";
import type { PersistentTopicInternalStats } from "./stats.ts";

/** A position in a topic. A subscription at a message id receives that message next. */
export type Position = MessageId | "earliest" | "latest";

/** Compaction and deduplication create their own cursors. */
const INTERNAL = /^(__compaction$|pulsar\.)/;

export async function createSubscription(topic: ClassicCall, name: string, position: Position): Promise<void> {
  subscriptionPath(topic.name, name);
  const id = idOf(position);
  const path = subscriptionPath(isEnd(id) ? topic.name : await ownerOf(topic, id), name);
  const body = positionJson(id);
  // The broker ignores the batch index of a new subscription.
  await topic.send("PUT", path, { body: { ...body, batchIndex: -1 } });
  if (body.batchIndex > 0) await topic.send("POST", `${path}/resetcursor`, { body });
}

export async function deleteSubscription(topic: ClassicCall, name: string, force: boolean | undefined): Promise<void> {
  subscriptionPath(topic.name, name);
  const partitions = await topic.partitions();
  // The broker would refuse only after it has deleted the backlog of the partitions that have no consumer.
  if (partitions.length > 0 && force !== true && topic.name.startsWith("persistent:")) {
    const all = [...(await topic.partitionStats()).values()];
    if (all.some(({ subscriptions }) => subscriptions[name]?.consumers?.length)) {
      throw topic.error(`deleting subscription "${name}" of`, 412, "Subscription has active connected consumers");
    }
  }
  await topic.changeEach((one) => topic.send("DELETE", subscriptionPath(one, name), { query: { force } }), partitions);
}

export async function skipAllMessages(topic: ClassicCall, name: string): Promise<void> {
  subscriptionPath(topic.name, name);
  await topic.changeEach((one) => topic.send("POST", `${subscriptionPath(one, name)}/skip_all`));
}

export async function resetCursor(topic: ClassicCall, name: string, to: Position | Date | number): Promise<void> {
  subscriptionPath(topic.name, name);
  const target = typeof to === "string" || MessageId.isMessageId(to) ? idOf(to) : checkTime(to);
  const reset = (one: string): Promise<void> =>
    typeof target === "object"
      ? topic.send("POST", `${subscriptionPath(one, name)}/resetcursor`, { body: positionJson(target) })
      : topic.send("POST", `${subscriptionPath(one, name)}/resetcursor/${target}`);
  if (typeof target === "object" && !isEnd(target)) return await reset(await ownerOf(topic, target));
  const lacking = await topic.changeEach(reset);
  const missing = await topic.missingOf(lacking);
  // Otherwise a consumer would start these partitions at its own initial position.
  await mapLimited(
    lacking.filter((partition) => !missing.includes(partition)),
    async (partition) => {
      await addAtEarliest(topic, partition, name);
      await reset(partition);
    },
  );
}

/** Gives new partitions the subscriptions of all others. The broker only copies those of the first. */
export async function copySubscriptions(topic: ClassicCall, added: readonly string[]): Promise<void> {
  const stats = await topic.partitionStats();
  const all = [...stats.values()].flatMap(({ subscriptions }) => Object.entries(subscriptions));
  const names = new Set(all.filter(([name, { isDurable }]) => isDurable && !INTERNAL.test(name)).map(([name]) => name));
  await mapLimited(added, async (partition) => {
    const existing = stats.get(partition)?.subscriptions ?? {};
    for (const name of names) if (!Object.hasOwn(existing, name)) await addAtEarliest(topic, partition, name);
  });
}

/** The broker would apply the id of another partition, which is an arbitrary position in this one. */
export function checkPartition({ name, partitionIndex }: ClassicCall, id: MessageId): void {
  if (partitionIndex < 0 || id.partitionIndex < 0 || id.partitionIndex === partitionIndex) return;
  throw invalidArgument("messageId", String(id), `an id of ${name}, not of partition ${id.partitionIndex}`);
}

async function addAtEarliest(topic: ClassicCall, partition: string, name: string): Promise<void> {
  const body = positionJson(MessageId.earliest);
  await topic.send("PUT", subscriptionPath(partition, name), { body }).catch((error: unknown) => {
    if (!(error instanceof PulsarAdminError && error.code === "CONFLICT")) throw error;
  });
}

/** Returns the topic or only partition in which to position a subscription, unless the id cannot be one of its own. */
async function ownerOf(topic: ClassicCall, id: MessageId): Promise<string> {
  checkPartition(topic, id);
  const [owner = topic.name, ...others] = await topic.partitions();
  if (others.length > 0) {
    const reason = `a message id is a position in one partition; pass ${topic.name}-partition-${id.partitionIndex < 0 ? "N" : id.partitionIndex}`;
    throw topic.error("positioning a subscription of", 405, reason);
  }
  const stats = await topic.find<PersistentTopicInternalStats>("/internalStats", owner);
  const ledgers = stats?.ledgers.map(({ ledgerId }) => BigInt(ledgerId)) ?? [];
  // An older ledger may have been trimmed, and an empty one dropped. Any other would skip an arbitrary part of the topic.
  if (id.entryId >= 0n && !ledgers.includes(id.ledgerId) && ledgers.some((ledgerId) => ledgerId < id.ledgerId)) {
    throw invalidArgument("messageId", String(id), `an id of ${owner}, which has no ledger ${id.ledgerId}`);
  }
  return owner;
}

function idOf(position: Position): MessageId {
  const id = position === "earliest" || position === "latest" ? MessageId[position] : position;
  // The broker would read anything else as the earliest position.
  if (!MessageId.isMessageId(id)) throw invalidArgument("position", id, 'a MessageId, "earliest" or "latest"');
  return id;
}

function isEnd({ ledgerId }: MessageId): boolean {
  return ledgerId === MessageId.earliest.ledgerId || ledgerId === MessageId.latest.ledgerId;
}

function positionJson(id: MessageId): MessageIdFields & { readonly batchIndex: number } {
  const { ledgerId, entryId, batchIndex } = id.firstChunkMessageId ?? id;
  return { ledgerId, entryId, batchIndex };
}
