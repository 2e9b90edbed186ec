import {
  type CommandGetLastMessageIdResponse,
  type CommandSubscribe,
  decodeEntry,
  MessageId,
  type MessageIdData,
  type MessageMetadata,
  SubType,
} from "@pulsewire/protocol";
import { unlessThrown } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { TimeoutError } from "../../errors.ts";
import { autoConsume } from "../../schema/auto/auto-consume.ts";
import { hasCode } from "../../util/has-code.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { readFirstEntry, retryIfSlotTaken, sideSubscriptionName, withSideSubscription } from "./side-subscription.ts";
import { toSubscribe } from "./subscribe-command.ts";

/** An entry filter or a dispatch rate can keep a stored entry from arriving. */
const READ_TIMEOUT_MS = 3000;

/** A subscription's view of its topic. */
export interface Cursor {
  /** The last entry that can be delivered. Its entry id is -1 if there is none. */
  readonly last: MessageId;
  /** The entry before the first unacknowledged one. Not reported before protocol version 17. */
  readonly markDelete: MessageId | undefined;
}

export interface StoredEntry {
  readonly id: MessageId;
  readonly metadata: MessageMetadata;
}

/** Asks the broker about a topic through side subscriptions, which share no state with the consumer's own. */
export class TopicView {
  readonly #partition: PartitionContext<unknown>;
  readonly #connection: Connection;
  readonly #request: { readonly signal: AbortSignal; readonly timeoutMs: number };
  /** Whether the broker has accepted a side subscription. */
  hasSubscribed = false;

  constructor(
    partition: PartitionContext<unknown>,
    connection: Connection,
    request: { readonly signal: AbortSignal; readonly timeoutMs: number },
  ) {
    this.#partition = partition;
    this.#connection = connection;
    this.#request = { ...partition.errorContext, ...request };
  }

  async cursorOf(consumerId: number): Promise<Cursor> {
    this.hasSubscribed = true;
    return toCursor(await this.#connection.request("GET_LAST_MESSAGE_ID", { consumerId }, this.#request));
  }

  /** Returns the cursor of a new subscription that starts at an entry. */
  cursorAt(start: MessageIdData, fields: Partial<CommandSubscribe> = {}): Promise<Cursor> {
    return this.subscribe(start, fields, (consumerId) => this.cursorOf(consumerId));
  }

  /**
   * Returns the cursor of a subscription at the end of the topic. Its name is not random, because the broker keeps metrics
   * for each name. At a limit it can also keep a refused subscription, which the next use of the name removes.
   */
  liveCursor(): Promise<Cursor> {
    const partition = this.#partition;
    const fields = {
      // The consumer's own type admits as many instances as its subscription does.
      ...this.#ownFields(),
      subscription: sideSubscriptionName(partition.subscriptionName.current, "check"),
      readCompacted: partition.options.readCompacted,
      forceTopicCreation: false,
    };
    const use = (consumerId: number): Promise<Cursor> => this.cursorOf(consumerId);
    return retryIfSlotTaken(partition, this.#request.signal, () =>
      withSideSubscription(partition, this.#connection, MessageId.latest, use, fields, this.#request),
    );
  }

  /** Also returns the first stored entry from `start` on. Rejects instead of creating the topic. */
  readAt(start: MessageId): Promise<Cursor & { readonly first?: StoredEntry }> {
    const { readCompacted } = this.#partition.options;
    return this.subscribe(start, { readCompacted, forceTopicCreation: false }, async (consumerId) => {
      const cursor = await this.cursorOf(consumerId);
      if (cursor.last.entry < 0 || compareEntries(cursor.last, start) < 0) return cursor;
      const limits = { signal: this.#request.signal, timeoutMs: READ_TIMEOUT_MS };
      const frame = await readFirstEntry(this.#partition, this.#connection, consumerId, limits);
      if (frame === undefined)
        throw new TimeoutError("the broker did not send a stored entry", this.#partition.errorContext);
      const metadata = metadataOf(frame.buffer, frame.start, frame.end);
      return metadata ? { ...cursor, first: { id: toEntryId(frame.message.messageId), metadata } } : cursor;
    });
  }

  /** Runs `use` with a new subscription that starts at an entry. */
  async subscribe<R>(
    start: MessageIdData,
    fields: Partial<CommandSubscribe>,
    use: (consumerId: number) => Promise<R>,
  ): Promise<R> {
    const partition = this.#partition;
    const connection = this.#connection;
    const own = this.#ownFields();
    const subscribeAs = (subType: CommandSubscribe["subType"]): Promise<R> =>
      retryIfSlotTaken(partition, this.#request.signal, () =>
        withSideSubscription(partition, connection, start, use, { ...own, ...fields, subType }, this.#request),
      );
    try {
      return await subscribeAs(SubType.Exclusive);
    } catch (error) {
      // A policy may allow only the consumer's own type.
      if (!hasCode(error, "NOT_ALLOWED") || own.subType === SubType.Exclusive) throw error;
      return subscribeAs(own.subType);
    }
  }

  #ownFields(): Partial<CommandSubscribe> & Pick<CommandSubscribe, "subType"> {
    // On an empty topic, a consumer without any schema would make the broker refuse those that have one.
    const own = toSubscribe(this.#partition, { consumerEpoch: 0 }, this.#connection.protocolVersion, autoConsume.info);
    const { subType, schema, metadata, subscriptionProperties, forceTopicCreation } = own;
    return { subType, schema, metadata, subscriptionProperties, forceTopicCreation };
  }
}

export function toCursor({ lastMessageId, consumerMarkDeletePosition }: CommandGetLastMessageIdResponse): Cursor {
  return {
    last: toEntryId(lastMessageId),
    markDelete: consumerMarkDeletePosition && toEntryId(consumerMarkDeletePosition),
  };
}

/** Returns undefined for a malformed entry, which is the entry decoder's to report. */
export function metadataOf(buffer: Uint8Array, from: number, to: number): MessageMetadata | undefined {
  return unlessThrown(() => decodeEntry(buffer, from, to).metadata);
}

function toEntryId({ ledgerId, entryId }: MessageIdData): MessageId {
  return new MessageId(ledgerId, entryId);
}
