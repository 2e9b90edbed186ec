// Reads the dead letters that are neither acknowledged nor replayed.
import type { Consumer, MessageId } from "@pulsewire/client";
import type { Context } from "../../context.ts";
import { CommandError, codeOf } from "../../errors.ts";
import { backlogOf } from "../../messages/backlog.ts";
import { type Codec, WRITER_CODECS } from "../../messages/codec.ts";
import { Cursor } from "../../messages/cursor.ts";
import { messagesWithId } from "../../messages/reading.ts";
import type { DeadLetter } from "./failure.ts";
import type { Filter } from "./filter.ts";
import { ReplayedParts } from "./replayed-parts.ts";
import type { DeadLetterTopic } from "./topics.ts";

/** Created on a dead letter topic that has no subscription. */
export const REPLAY_SUBSCRIPTION = "pulsewire-replay";

/** Dead letters to replay. They stay on the subscription unless they are passed to `settle`. */
export interface Claim {
  readonly messages: readonly DeadLetter[];
  /** Call before publishing. Rejects if these messages could not be settled. */
  prepare(planned: readonly DeadLetter[]): Promise<void>;
  /** Resolves once the broker has confirmed that these messages are done. */
  settle(replayed: readonly DeadLetter[]): Promise<void>;
}

/** Yields the matching dead letters and changes nothing. The subscription may have consumers. */
export async function* browse(context: Context, topic: DeadLetterTopic, filter: Filter): AsyncGenerator<DeadLetter[]> {
  const { subscription = REPLAY_SUBSCRIPTION } = topic;
  for (const { name, subscriptions, end } of topic.partitions) {
    if (filter.isDone) return;
    const cursor = await Cursor.fetch(context, name, topic.subscription);
    const parts = await ReplayedParts.fetch(context, name, subscription, cursor);
    const isIdle = subscriptions.get(subscription)?.consumers.length === 0;
    let consumer: Promise<Consumer<Codec> | undefined> | undefined;
    const consumerFor = async (messages: readonly DeadLetter[]): Promise<Consumer<Codec> | undefined> => {
      // An Exclusive consumer keeps others out, so it only attaches if it has something to add.
      if (isIdle && messages.some(({ messageId }) => messageId.batchSize > 1))
        consumer ??= attach(context, name, subscription);
      return await consumer;
    };
    for await (const group of backlogOf(context, { name, end }, cursor, consumerFor)) {
      yield filter.take(
        group.filter((message) => !parts.has(message)),
        topic,
      );
      if (filter.isDone) break;
    }
    await (await consumer)?.close();
  }
}

/** Yields the matching dead letters as the subscription's only consumer. Creates it on a partition that lacks it. */
export async function* claim(context: Context, topic: DeadLetterTopic, filter: Filter): AsyncGenerator<Claim> {
  const { subscription = REPLAY_SUBSCRIPTION } = topic;
  for (const { name, subscriptions, end } of topic.partitions) {
    if (filter.isDone) return;
    const consumer = await attach(context, name, subscription);
    if (consumer === undefined) throw busyError(name, subscription);
    if (!subscriptions.has(subscription)) {
      context.terminal.note(`Created subscription "${subscription}" of ${name} on ${context.cluster}`);
    }
    // Fetched after attaching, when no other replay can change them.
    const cursor = await Cursor.fetch(context, name, subscription);
    const parts = await ReplayedParts.fetch(context, name, subscription, cursor);
    for await (const group of backlogOf(context, { name, end }, cursor, async () => consumer)) {
      // A batch only leaves the backlog once one consumer has acknowledged all of it.
      const earlier = group.filter((message) => parts.has(message));
      yield {
        messages: filter.take(
          group.filter((message) => !parts.has(message)),
          topic,
        ),
        prepare: (planned) => parts.prepare(group, planned),
        settle: async (replayed) => {
          await consumer.acknowledge([...earlier, ...replayed]);
          await parts.record(group, replayed);
        },
      };
      if (filter.isDone) break;
    }
    await consumer.close();
  }
}

/** Whether one of the topics still stores a message, acknowledged or not. */
export async function isStored(context: Context, topics: readonly DeadLetterTopic[], id: MessageId): Promise<boolean> {
  // No two partitions share a ledger.
  const partition = topics.flatMap((each) => each.partitions).find((each) => each.ledgerIds.includes(id.ledgerId));
  return partition !== undefined && (await messagesWithId(context, partition.name, id)).length > 0;
}

/** Rejects if {@link claim} would stop at a partition because of another consumer. */
export function requireIdle({ partitions, subscription = REPLAY_SUBSCRIPTION }: DeadLetterTopic): void {
  const busy = partitions.find(({ subscriptions }) => subscriptions.get(subscription)?.consumers.length);
  if (busy !== undefined) throw busyError(busy.name, subscription);
}

function busyError(partition: string, subscription: string): CommandError {
  return new CommandError(`subscription "${subscription}" of ${partition} has a consumer; stop it first`);
}

/** Resolves with undefined if the subscription has another consumer. */
async function attach(
  { client, signal }: Context,
  topic: string,
  subscription: string,
): Promise<Consumer<Codec> | undefined> {
  try {
    return await client.subscribe(
      {
        topic,
        subscription,
        schema: WRITER_CODECS,
        cryptoFailureAction: "CONSUME",
        forceTopicCreation: false,
        ackReceiptEnabled: true,
        acknowledgmentGroupTimeMs: 1,
      },
      { signal },
    );
  } catch (error) {
    if (codeOf(error) !== "CONSUMER_BUSY") throw error;
    return undefined;
  }
}
