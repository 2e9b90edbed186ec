import {
  AckType,
  BatchReader,
  type CommandAck,
  type CommandSeek,
  type CommandSubscribe,
  type Entry,
  type Int64,
  KeySharedMode,
  type MessageIdData,
  SubType,
} from "@pulsewire/protocol";
import { errorName } from "./error-name.ts";
import { lookUp } from "./look-up.ts";
import type { RawClient, Received } from "./raw-client.ts";

export interface RawMessage {
  readonly id: MessageIdData;
  readonly redeliveryCount: number | undefined;
  readonly ackSet: readonly Int64[];
  readonly consumerEpoch: Int64 | undefined;
  readonly entry: Entry;
  /** The payload, or the payloads of a batch. */
  readonly texts: readonly string[];
}

/** The fields that identify a message in an ACK. */
export type AckedId = Pick<MessageIdData, "ledgerId" | "entryId"> & Partial<MessageIdData>;

let lastConsumerId = 0;

/** A consumer on a raw connection. */
export class RawConsumer {
  readonly client: RawClient;
  readonly consumerId: Int64;
  readonly #subscribe: Omit<CommandSubscribe, "requestId">;

  constructor(client: RawClient, subscribe: Omit<CommandSubscribe, "requestId">) {
    this.client = client;
    this.consumerId = subscribe.consumerId;
    this.#subscribe = subscribe;
  }

  flow(messagePermits: number): void {
    this.client.send("FLOW", { consumerId: this.consumerId, messagePermits });
  }

  async next(): Promise<RawMessage> {
    return toRawMessage(await this.client.expect("MESSAGE", ({ consumerId }) => consumerId === this.consumerId));
  }

  /** Waits for the given number of entries. */
  async receive(entries: number): Promise<RawMessage[]> {
    const messages: RawMessage[] = [];
    while (messages.length < entries) messages.push(await this.next());
    return messages;
  }

  /** Waits for the given number of entries and returns their payloads. */
  async receiveTexts(entries: number): Promise<string[]> {
    return (await this.receive(entries)).flatMap(({ texts }) => texts);
  }

  /** Rejects if a message is queued or arrives within `quietMs`. */
  async expectNone(quietMs?: number): Promise<void> {
    await this.client.expectNone("MESSAGE", ({ consumerId }) => consumerId === this.consumerId, quietMs);
  }

  /** Collects messages until none arrives for `quietMs`. */
  async receiveRest(quietMs = 250): Promise<RawMessage[]> {
    const messages: RawMessage[] = [];
    for (;;) {
      let received: Received<"MESSAGE">;
      try {
        received = await this.client.expect("MESSAGE", (body) => body.consumerId === this.consumerId, quietMs);
      } catch {
        return messages;
      }
      messages.push(toRawMessage(received));
    }
  }

  /** Sends an individual acknowledgement and waits for the response. */
  async ack(ids: readonly AckedId[], fields: Partial<CommandAck> = {}): Promise<Received> {
    return await this.client.request("ACK", {
      consumerId: this.consumerId,
      ackType: AckType.Individual,
      messageId: ids.map(({ ledgerId, entryId, ackSet }) => ({ ledgerId, entryId, ackSet })),
      ...fields,
    });
  }

  /** Sends a cumulative acknowledgement and waits for the response. */
  async ackCumulative(id: AckedId): Promise<Received> {
    return await this.ack([id], { ackType: AckType.Cumulative });
  }

  /** Requests redelivery of the given messages, or of all messages if `ids` is empty. */
  redeliver(ids: readonly MessageIdData[] = [], consumerEpoch?: number): void {
    this.client.send("REDELIVER_UNACKNOWLEDGED_MESSAGES", {
      consumerId: this.consumerId,
      messageIds: ids.map(({ ledgerId, entryId }) => ({ ledgerId, entryId })),
      consumerEpoch,
    });
  }

  /** Seeks, waits for the response and for CLOSE_CONSUMER, then resubscribes. */
  async seek(target: Pick<CommandSeek, "messageId" | "messagePublishTime">): Promise<void> {
    await this.client.ask("SEEK", { consumerId: this.consumerId, ...target }, "SUCCESS");
    await this.client.expect("CLOSE_CONSUMER", ({ consumerId }) => consumerId === this.consumerId);
    await this.resubscribe();
  }

  /** Resends the original SUBSCRIBE. */
  async resubscribe(): Promise<void> {
    await this.client.ask("SUBSCRIBE", this.#subscribe, "SUCCESS");
  }

  async close(): Promise<void> {
    await this.client.ask("CLOSE_CONSUMER", { consumerId: this.consumerId }, "SUCCESS");
  }
}

/** Looks up the topic and subscribes. Defaults to Exclusive, starting at the latest message. */
export async function subscribe(
  client: RawClient,
  topic: string,
  options: Partial<CommandSubscribe> = {},
): Promise<RawConsumer> {
  await lookUp(client, topic);
  const body = subscribeBody(topic, options);
  await client.ask("SUBSCRIBE", body, "SUCCESS");
  return new RawConsumer(client, body);
}

/** Looks up the topic, sends a SUBSCRIBE that must fail, and returns the error name. */
export async function subscribeError(
  client: RawClient,
  topic: string,
  options: Partial<CommandSubscribe> = {},
): Promise<string> {
  await lookUp(client, topic);
  return await errorName(client.request("SUBSCRIBE", subscribeBody(topic, options)));
}

function subscribeBody(topic: string, options: Partial<CommandSubscribe>): Omit<CommandSubscribe, "requestId"> {
  const defaults = { subscription: "s", subType: SubType.Exclusive, consumerName: "c" };
  return { topic, ...defaults, ...options, consumerId: options.consumerId ?? ++lastConsumerId };
}

function toRawMessage({ body, entry }: Received<"MESSAGE">): RawMessage {
  if (entry === undefined) throw new Error("MESSAGE has no payload");
  return {
    id: body.messageId,
    redeliveryCount: body.redeliveryCount,
    ackSet: body.ackSet ?? [],
    consumerEpoch: body.consumerEpoch,
    entry,
    texts: textsOf(entry),
  };
}

function textsOf({ metadata, payload }: Entry): string[] {
  if (metadata.numMessagesInBatch === undefined) return [payload.toString()];
  const texts: string[] = [];
  const reader = new BatchReader(payload, metadata.numMessagesInBatch);
  while (reader.next() !== undefined) texts.push(reader.payload().toString());
  return texts;
}

/** Returns the fields of a Key_Shared subscription to one sticky hash range. */
export function sticky(start: number, end: number) {
  return {
    subType: SubType.Key_Shared,
    keySharedMeta: { keySharedMode: KeySharedMode.STICKY, hashRanges: [{ start, end }] },
  };
}
