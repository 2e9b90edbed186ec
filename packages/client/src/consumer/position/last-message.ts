import { type CommandGetLastMessageIdResponse, compareInt64, MessageId, type MessageIdData } from "@pulsewire/protocol";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { type RequestTarget, requestWhenAttached } from "../subscription/consumer-request.ts";
import { isPast, type StartPosition, toStartPosition } from "./start-position.ts";

export interface LastMessageOptions extends RequestTarget {
  readonly partitionIndex: number;
}

/** Fetches and caches the topic's last message id. */
export class LastMessage {
  readonly #options: LastMessageOptions;
  #known: CommandGetLastMessageIdResponse | undefined;

  constructor(options: LastMessageOptions) {
    this.#options = options;
  }

  /** The entry id is -1 if the topic is empty. */
  async getId(): Promise<MessageId> {
    const { partitionIndex, topic } = this.#options;
    return toLastMessageId(await this.request(), partitionIndex, topic);
  }

  /** Whether the cached id is already past a position, which saves a request. */
  isKnownAfter(lastRead: MessageId | undefined, start: StartPosition): boolean {
    return lastRead !== undefined && this.#known !== undefined && hasMessageAfter(this.#known, lastRead, start);
  }

  /** Updates the cached response that {@link isAfter} uses. */
  async refresh(): Promise<void> {
    this.#known = await this.request();
  }

  /** Whether the cached response shows a message after a position. */
  isAfter(lastRead: MessageId | undefined, start: StartPosition): boolean {
    return this.#known !== undefined && hasMessageAfter(this.#known, lastRead, start);
  }

  /** Clears the cache after a seek. */
  forget(): void {
    this.#known = undefined;
  }

  request(): Promise<CommandGetLastMessageIdResponse> {
    const { consumerId } = this.#options;
    return requestWhenAttached(this.#options, (connection, options) =>
      connection.request("GET_LAST_MESSAGE_ID", { consumerId }, options),
    );
  }
}

/**
 * Returns the position of a subscription that has delivered nothing yet. Undefined before protocol version 17 and for
 * non-persistent topics.
 */
export async function findStart(
  connection: Connection,
  consumerId: number,
  options: RequestOptions,
): Promise<StartPosition | undefined> {
  try {
    const { consumerMarkDeletePosition: before } = await connection.request(
      "GET_LAST_MESSAGE_ID",
      { consumerId },
      options,
    );
    return before && toStartPosition(new MessageId(before.ledgerId, before.entryId), false);
  } catch {
    return undefined;
  }
}

function toLastMessageId(response: CommandGetLastMessageIdResponse, partitionIndex: number, topic: string): MessageId {
  const { ledgerId, entryId, batchIndex = -1, batchSize = 0, firstChunkMessageId: first } = response.lastMessageId;
  // Implementations encode absent batch fields differently. Treat negative values as absent.
  const size = batchIndex >= 0 && batchSize <= 0 ? batchIndex + 1 : Math.max(0, batchSize);
  const firstChunk = first === undefined ? undefined : new MessageId(first.ledgerId, first.entryId, partitionIndex);
  return new MessageId(ledgerId, entryId, partitionIndex, Math.max(-1, batchIndex), size, firstChunk, topic);
}

/**
 * Whether the topic has a message that the reader has not read.
 *
 * @param lastRead the last message read, if any
 * @param start the start position or last seek target
 */
function hasMessageAfter(
  response: CommandGetLastMessageIdResponse,
  lastRead: MessageId | undefined,
  start: StartPosition,
): boolean {
  const last = toLastMessageId(response, -1, "");
  if (last.entry < 0) return false;
  if (lastRead !== undefined) return isPast(last, lastRead, false);
  switch (start.kind) {
    case "earliest":
      return true;
    case "id":
      return isPast(last, start.id, start.isInclusive);
    case "latest":
    case "time":
      // Only the broker knows the start message. Its cursor is just before it.
      return isAfterMarkDelete(last, response.consumerMarkDeletePosition);
  }
}

function isAfterMarkDelete(last: MessageId, markDelete: MessageIdData | undefined): boolean {
  // Not reported before protocol version 17. A later call will find the next published message.
  if (markDelete === undefined) return false;
  const { ledgerId, entryId } = markDelete;
  return (compareInt64(last.ledger, ledgerId) || compareInt64(last.entry, entryId)) > 0;
}
