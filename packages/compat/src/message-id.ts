import { MessageId as NativeMessageId } from "@pulsewire/client";
import { Handles } from "./handles.ts";

const handles: Handles<MessageId, NativeMessageId> = new Handles("MessageId");

/** Protobuf tag of the length-delimited `first_chunk_message_id` field of MessageIdData. */
const FIRST_CHUNK = 0x3a;

/** The position of a message in its topic. */
export class MessageId {
  /** Returns the position before the first message of a topic. */
  static earliest(): MessageId {
    return toMessageId(NativeMessageId.earliest);
  }

  /** Returns the position after the last message of a topic. */
  static latest(): MessageId {
    return toMessageId(NativeMessageId.latest);
  }

  /** Parses the output of {@link serialize}, from any Pulsar client. @throws Error if the data is invalid */
  static deserialize(data: Buffer): MessageId {
    if (!((data as unknown) instanceof Uint8Array)) throw new Error("Expected buffer as first argument");
    return toMessageId(NativeMessageId.fromBytes(data));
  }

  /** Returns the same bytes as the official client, readable by any Pulsar client. The topic name is not included. */
  serialize(): Buffer {
    const id = handles.of(this);
    if (id.firstChunkMessageId === undefined) return bytesOf(id);
    const first = bytesOf(id.firstChunkMessageId);
    return Buffer.concat([bytesOf(id), Buffer.from([FIRST_CHUNK, first.length]), first]);
  }

  /**
   * Returns `(ledger,entry,partition,batch index)`, with -1 for unset parts. For a chunked message, returns the ids of
   * the first and last chunks.
   */
  toString(): string {
    const id = handles.of(this);
    return id.firstChunkMessageId === undefined ? textOf(id) : `${textOf(id.firstChunkMessageId)};${textOf(id)}`;
  }
}

export function toMessageId(id: NativeMessageId): MessageId {
  return handles.attach(new MessageId(), id);
}

/** Unwraps an id, or returns undefined if it is invalid. Also accepts a foreign id that has `serialize()`. */
export function findNativeId(id: unknown): NativeMessageId | undefined {
  const native = handles.find(id);
  if (native !== undefined || typeof id !== "object" || id === null) return native;
  const { serialize } = id as Partial<MessageId>;
  return typeof serialize === "function" ? NativeMessageId.fromBytes(serialize.call(id)) : undefined;
}

/** Unwraps an id. Invalid values pass through, so that @pulsewire/client can describe them in its error. */
export function toNativeId(id: MessageId): NativeMessageId {
  return findNativeId(id) ?? (id as unknown as NativeMessageId);
}

/** Serialises an id without its first chunk. The official client omits a batch size of 0, the last field. */
function bytesOf({ ledger, entry, partitionIndex, batchIndex, batchSize }: NativeMessageId): Buffer {
  const bytes = Buffer.from(new NativeMessageId(ledger, entry, partitionIndex, batchIndex, batchSize).toBytes());
  return batchSize === 0 ? bytes.subarray(0, -2) : bytes;
}

function textOf({ ledgerId, entryId, partitionIndex, batchIndex }: NativeMessageId): string {
  return `(${ledgerId},${entryId},${partitionIndex},${batchIndex})`;
}
