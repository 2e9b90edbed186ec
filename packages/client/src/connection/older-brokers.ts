import {
  AckType,
  type CommandAck,
  decodeCommand,
  encodeCommand,
  type MessageIdData,
  toBigInt,
} from "@pulsewire/protocol";
import type { Connection } from "./connection.ts";
import type { RequestType } from "./request-types.ts";

type Broker = Pick<Connection, "protocolVersion" | "features">;

/** The first protocol version that allows several message ids in one ACK. */
const GROUPED_ACK_VERSION = 12;
/** Pulsar 2.8. Batch index acknowledgement came with 2.6, but that has the same protocol version as 2.5. */
const ACK_SET_VERSION = 17;
/** Pulsar 2.10, and also 2.9, which ignores its fields. */
const CONSUMER_EPOCH_VERSION = 19;

/** The first protocol version that may know each optional field. */
const FIELD_VERSIONS: Readonly<Partial<Record<RequestType, Readonly<Record<string, number>>>>> = {
  PRODUCER: { producerAccessMode: 17, topicEpoch: 17, txnEnabled: 19, initialSubscriptionName: 19 },
  SUBSCRIBE: { subscriptionProperties: 19, consumerEpoch: CONSUMER_EPOCH_VERSION },
  UNSUBSCRIBE: { force: 21 },
  LOOKUP: { properties: 21 },
};

// A frame starts with its total size and the size of its command.
const COMMAND_START = 8;

/**
 * Whether the broker is Pulsar 2.11 or newer. 2.11 has the protocol version of 2.9, but always sets this flag.
 *
 * Some releases announce the same version and flags, so the client cannot tell them apart. Pulsar 2.9 receives the
 * fields of 2.10 and ignores them.
 */
export function hasFeatureFlags({ protocolVersion, features }: Broker): boolean {
  return protocolVersion > 19 || features.supportsTopicWatchers !== undefined;
}

/** Returns a request without the fields that the broker cannot know. */
export function downgradeRequest(broker: Broker, type: RequestType, body: object): object {
  const { protocolVersion } = broker;
  if (protocolVersion >= 21) return body;
  const known: Record<string, unknown> = { ...body };
  for (const [field, version] of Object.entries(FIELD_VERSIONS[type] ?? {})) {
    if (protocolVersion < version) known[field] = undefined;
  }
  if (type === "GET_TOPICS_OF_NAMESPACE" && !hasFeatureFlags(broker)) {
    return { ...known, topicsPattern: undefined, topicsHash: undefined };
  }
  // The consumer skips the earlier messages of the batch by itself.
  if (type === "SEEK" && protocolVersion < ACK_SET_VERSION && known["messageId"] !== undefined) {
    return { ...known, messageId: toEntryId(known["messageId"] as MessageIdData) };
  }
  return known;
}

/** Rewrites a frame that needs no response as zero or more frames that the broker understands. */
export function downgradeFrame(protocolVersion: number, frame: Uint8Array): Uint8Array {
  if (protocolVersion >= CONSUMER_EPOCH_VERSION) return frame;
  const commandSize = new DataView(frame.buffer, frame.byteOffset).getUint32(4);
  const { type, body } = decodeCommand(frame, COMMAND_START, COMMAND_START + commandSize);
  if (type === "REDELIVER_UNACKNOWLEDGED_MESSAGES") return encodeCommand(type, { ...body, consumerEpoch: undefined });
  if (type !== "ACK" || protocolVersion >= ACK_SET_VERSION) return frame;
  const ids = wholeEntriesOf(body);
  const groups = protocolVersion < GROUPED_ACK_VERSION || ids.length === 0 ? ids.map((id) => [id]) : [ids];
  return Buffer.concat(groups.map((messageId) => encodeCommand("ACK", { ...body, messageId })));
}

/** A broker that ignores `ack_set` would remove the whole batch, so a batch is acknowledged with its last message. */
function wholeEntriesOf({ ackType, messageId = [] }: CommandAck): MessageIdData[] {
  return messageId.flatMap((id) => {
    if (id.ackSet?.some((word) => toBigInt(word) !== 0n) !== true) return [toEntryId(id)];
    const entryId = toBigInt(id.entryId) - 1n;
    return ackType === AckType.Cumulative && entryId >= 0n ? [{ ledgerId: id.ledgerId, entryId }] : [];
  });
}

function toEntryId({ ledgerId, entryId }: MessageIdData): MessageIdData {
  return { ledgerId, entryId };
}
