import { type CommandMessage, MessageId } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { PulsarError } from "../../errors.ts";
import type { Discard } from "../acknowledgement/discard.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { Seeker } from "./seek.ts";
import type { StartPosition } from "./start-position.ts";
import { isOrdered } from "./subscribe-command.ts";
import { metadataOf } from "./topic-view.ts";

/** Each attempt goes back this many times as far as the one before. */
const GROWTH = 4n;

interface Search {
  readonly uuid: string;
  readonly guesses: Iterator<MessageId, undefined>;
  /** For each guess so far, the start id with that guess as its first chunk. */
  readonly attempts: MessageId[];
  /** Set until the cursor has moved to the latest attempt. */
  pendingSeek?: AbortController | undefined;
}

/**
 * Moves an inclusive start back to the first chunk of its message. The broker's last message id names only the last
 * chunk, and no command returns the first. So if the start entry turns out to be a later chunk, this seeks further and
 * further back until the first chunk arrives. Any other start costs no request.
 */
export class FirstChunkSearch<T> {
  readonly #partition: PartitionContext<T>;
  readonly #seeker: Seeker<T>;
  readonly #discard: Discard;
  #start: Extract<StartPosition, { kind: "id" }> | undefined;
  #search: Search | undefined;

  constructor(partition: PartitionContext<T>, seeker: Seeker<T>, discard: Discard) {
    this.#partition = partition;
    this.#seeker = seeker;
    this.#discard = discard;
  }

  /** The start that the application asked for, while the consumer's own position is only a guess. */
  get requestedStart(): StartPosition | undefined {
    return this.#search && this.#start;
  }

  /** Call with the first position, and whenever a seek has moved the cursor. */
  moveTo(position: StartPosition): void {
    if (position.kind === "id" && this.#search?.attempts.includes(position.id)) {
      // After an unload, an earlier seek can be retried while the latest one still waits.
      if (position.id !== this.#search.attempts.at(-1)) return;
      // Messages are delivered from now on, so a retry of the seek would repeat them.
      this.#search.pendingSeek?.abort();
      this.#search.pendingSeek = undefined;
      return;
    }
    this.#stop();
    const { isPersistent, options } = this.#partition;
    // On a shared subscription, other consumers would receive the entries before the start.
    if (!isPersistent || !isOrdered(options.subscriptionType) || position.kind !== "id") return;
    const { id, isInclusive } = position;
    if (isInclusive && id.batchIndex < 0 && id.firstChunkMessageId === undefined) this.#start = position;
  }

  /** Whether to drop an incoming entry, because it precedes the first chunk or will be redelivered. */
  drops({ messageId }: CommandMessage, buffer: Uint8Array, from: number, to: number): boolean {
    if (this.#start === undefined) return false;
    const search = this.#search;
    if (search?.pendingSeek !== undefined) return true;
    const { id } = this.#start;
    const position = { ledger: messageId.ledgerId, entry: messageId.entryId };
    const order = compareEntries(position, id);
    const { uuid, chunkId = 0 } = metadataOf(buffer, from, to) ?? {};
    if (order === 0 && uuid !== undefined && chunkId > 0) {
      this.#search ??= { uuid, guesses: guessFirstChunk(id, BigInt(chunkId)), attempts: [] };
      if (this.#seekBack(id, this.#search)) return true;
    } else if (order < 0 && search === undefined) {
      // A non-durable subscription may start early. A durable one does so only after an administrator has reset it.
      if (!this.#partition.isDurable) return false;
    } else if (order < 0 && (uuid !== search?.uuid || chunkId > 0)) {
      if (this.#partition.acknowledgesSkipped) void this.#discard("beforeSeekTarget", position);
      return true;
    }
    this.#stop();
    return false;
  }

  /** Returns false if the whole topic has been searched. */
  #seekBack({ ledger, entry, partitionIndex }: MessageId, search: Search): boolean {
    const guess = search.guesses.next().value;
    if (guess === undefined) return false;
    const seek = new AbortController();
    search.pendingSeek = seek;
    const attempt = new MessageId(ledger, entry, partitionIndex, -1, 0, guess);
    search.attempts.push(attempt);
    this.#seeker.seek(attempt, seek.signal, true).catch((error: unknown) => {
      const { signal, context, source } = this.#partition;
      if (this.#search?.pendingSeek !== seek || signal.aborted) return;
      context.logger.warn("failed to seek to the first chunk", { topic: source.topic, error: reasonOf(error) });
      search.pendingSeek = undefined;
      if (!(PulsarError.isPulsarError(error) && error.retryable)) this.#stop();
      // Brings back the entries that were dropped during the seek.
      this.#partition.resubscribe("resubscribing after a failed seek");
    });
    return true;
  }

  #stop(): void {
    this.#search?.pendingSeek?.abort();
    this.#search = undefined;
    this.#start = undefined;
  }
}

/** The first guess is right unless other entries lie between the chunks, or the message began in an earlier ledger. */
function* guessFirstChunk({ ledgerId, entryId }: MessageId, chunkId: bigint): Generator<MessageId, undefined> {
  for (let back = chunkId; back < entryId; back *= GROWTH) yield MessageId.of({ ledgerId, entryId: entryId - back });
  if (chunkId <= entryId) yield MessageId.of({ ledgerId, entryId: 0 });
  // Topics share one sequence of ledger ids. The broker moves on to the next ledger that belongs to this topic.
  for (let back = 1n; back < ledgerId; back *= GROWTH) yield MessageId.of({ ledgerId: ledgerId - back, entryId: 0 });
  yield MessageId.earliest;
}
