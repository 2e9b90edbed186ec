import { setTimeout as sleep } from "node:timers/promises";
import { type SubscriptionStats, topicPath } from "@pulsewire/admin";
import { MessageId } from "@pulsewire/client";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { CommandError } from "../../errors.ts";
import type { Cursor } from "../../messages/cursor.ts";
import { unlessMissing } from "../../messages/receiving.ts";
import type { DeadLetter } from "./failure.ts";

/** Followed by `ledger:entry`. The value lists batch indexes, such as `0,3`. */
const PREFIX = "pulsewire.replayed.";
/** The broker keeps these itself, and rejects a request that sets them. */
const INTERNAL_PREFIX = "#pulsar.internal.";
/** The properties are one node of the metadata store, and part of the topic's stats. */
const MAX_LENGTH = 200_000;
const SAVE_ATTEMPTS = 5;
const SAVE_PAUSE_MS = 100;

type Parts = ReadonlyMap<string, ReadonlySet<number>>;

/**
 * Tracks the replayed messages of batches that are not yet fully acknowledged, in the properties of the subscription.
 * Apache Pulsar 4.0 by default forgets an acknowledgement inside a batch, so the next run would replay them again.
 *
 * While the subscription has a consumer, `list` also shows the acknowledged messages of an unfinished batch.
 */
export class ReplayedParts {
  readonly #context: Context;
  readonly #path: string;
  #parts: Parts;
  #isWritable = false;

  /** Leaves out the batches that something else has acknowledged since. */
  static async fetch(
    context: Context,
    partition: string,
    subscription: string,
    cursor: Cursor,
  ): Promise<ReplayedParts> {
    const stats = await unlessMissing(context.admin.topics.getStats(partition, { signal: context.signal }));
    const parts = Object.entries(stats?.subscriptions[subscription]?.subscriptionProperties ?? {})
      .filter(
        ([name]) => name.startsWith(PREFIX) && !cursor.hasAcknowledged(MessageId.parse(name.slice(PREFIX.length))),
      )
      .map(([name, indexes]) => [name, new Set(indexes.split(",").map(Number))] as const);
    return new ReplayedParts(context, partition, subscription, new Map(parts));
  }

  /** Call after a seek, which makes the broker forget its own acknowledgements too. */
  static async clear(
    context: Context,
    partition: string,
    subscription: string,
    stats: SubscriptionStats,
  ): Promise<void> {
    if (!Object.keys(stats.subscriptionProperties ?? {}).some((name) => name.startsWith(PREFIX))) return;
    await new ReplayedParts(context, partition, subscription, new Map()).#save(new Map());
  }

  private constructor(context: Context, partition: string, subscription: string, parts: Parts) {
    this.#context = context;
    this.#path = `${topicPath(partition)}/subscription/${encodeURIComponent(subscription)}/properties`;
    this.#parts = parts;
  }

  has({ messageId }: DeadLetter): boolean {
    return this.#parts.size > 0 && this.#parts.get(nameOf(messageId))?.has(messageId.batchIndex) === true;
  }

  /** Call before publishing. Rejects if {@link record} could not store the result. */
  async prepare(group: readonly DeadLetter[], planned: readonly DeadLetter[]): Promise<void> {
    const parts = this.#after(group, planned);
    if (!planned.some(({ messageId }) => parts.has(nameOf(messageId)))) return;
    try {
      if (JSON.stringify(toProperties(parts)).length > MAX_LENGTH)
        throw new Error("too many batches are partly replayed");
      if (!this.#isWritable) await this.#save(this.#parts);
    } catch (error) {
      const problem = `cannot record the replay of part of a batch: ${reasonOf(error)}`;
      throw new CommandError(`${problem}; replay whole batches, without filters or --count`);
    }
  }

  /** @param group whole entries, as the subscription delivered them */
  async record(group: readonly DeadLetter[], replayed: readonly DeadLetter[]): Promise<void> {
    const parts = this.#after(group, replayed);
    const isChanged = parts.size !== this.#parts.size || replayed.some(({ messageId }) => parts.has(nameOf(messageId)));
    if (isChanged) await this.#save(parts);
  }

  #after(group: readonly DeadLetter[], replayed: readonly DeadLetter[]): Parts {
    const done = new Set(replayed);
    const left = group.filter((message) => !done.has(message) && !this.has(message));
    const unfinished = new Set(left.map(({ messageId }) => nameOf(messageId)));
    const parts = new Map(this.#parts);
    for (const message of group) {
      const name = nameOf(message.messageId);
      if (!unfinished.has(name)) parts.delete(name);
      else if (done.has(message)) parts.set(name, new Set(parts.get(name)).add(message.messageId.batchIndex));
    }
    return parts;
  }

  /** Has no signal, because an interrupted replay must still record what it published. */
  async #save(parts: Parts): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#write(parts);
      } catch (error) {
        // Apache Pulsar keeps the properties with the cursor, and fails the request if it is storing the cursor just then.
        if (attempt === SAVE_ATTEMPTS || !reasonOf(error).includes("BadVersionException")) throw error;
        await sleep(attempt * SAVE_PAUSE_MS);
      }
    }
  }

  async #write(parts: Parts): Promise<void> {
    const { admin } = this.#context;
    const current = await admin.request<Record<string, string> | undefined>("GET", this.#path);
    const others = Object.entries(current ?? {}).filter(
      ([name]) => !name.startsWith(PREFIX) && !name.startsWith(INTERNAL_PREFIX),
    );
    await admin.request("PUT", this.#path, { body: { ...Object.fromEntries(others), ...toProperties(parts) } });
    this.#parts = parts;
    this.#isWritable = true;
  }
}

function nameOf({ ledgerId, entryId }: MessageId): string {
  return `${PREFIX}${ledgerId}:${entryId}`;
}

function toProperties(parts: Parts): Record<string, string> {
  return Object.fromEntries([...parts].map(([name, indexes]) => [name, [...indexes].join(",")]));
}
