import {
  BatchWriter,
  type CommandProducer,
  type CommandProducerSuccess,
  type CommandSend,
  type CommandSendReceipt,
  encodeSendFrame,
  type Int64,
  type MessageIdData,
  type MessageMetadata,
  type SingleMessageFields,
} from "@pulsewire/protocol";
import { errorName } from "./error-name.ts";
import { lookUp } from "./look-up.ts";
import type { RawClient } from "./raw-client.ts";

/** A message in a batch: a payload string, optionally with metadata. */
export type BatchedMessage = string | (SingleMessageFields & { readonly text: string });

export interface SendFields {
  readonly metadata?: Partial<MessageMetadata>;
  readonly send?: Partial<CommandSend>;
}

let lastProducerId = 0;

/** A producer on a raw connection. */
export class RawProducer {
  readonly client: RawClient;
  readonly producerId: Int64;
  readonly success: CommandProducerSuccess;
  #sequenceId = -1;

  constructor(client: RawClient, producerId: Int64, success: CommandProducerSuccess) {
    this.client = client;
    this.producerId = producerId;
    this.success = success;
  }

  /** Sends one message and waits for its receipt. */
  async send(text: string | Uint8Array, fields: SendFields = {}): Promise<CommandSendReceipt> {
    return await this.receipt(this.write(text, fields));
  }

  /** Sends one message and returns its id. */
  async sendForId(text: string, fields: SendFields = {}): Promise<MessageIdData> {
    const { messageId } = await this.send(text, fields);
    if (messageId === undefined) throw new Error("the receipt has no message id");
    return { ledgerId: messageId.ledgerId, entryId: messageId.entryId };
  }

  /** Sends the messages sequentially, one entry each. */
  async sendAll(texts: readonly string[], fields: SendFields = {}): Promise<MessageIdData[]> {
    const ids: MessageIdData[] = [];
    for (const text of texts) ids.push(await this.sendForId(text, fields));
    return ids;
  }

  /** Sends a batch and waits for its receipt. */
  async sendBatch(messages: readonly BatchedMessage[], fields: SendFields = {}): Promise<MessageIdData> {
    const { messageId } = await this.receipt(this.writeBatch(messages, fields));
    if (messageId === undefined) throw new Error("the receipt has no message id");
    return { ledgerId: messageId.ledgerId, entryId: messageId.entryId };
  }

  /** Sends a message without waiting and returns its sequence id. */
  write(text: string | Uint8Array, fields: SendFields = {}): Int64 {
    const payload = Buffer.from(text);
    const sequenceId = fields.send?.sequenceId ?? ++this.#sequenceId;
    const send = { producerId: this.producerId, sequenceId, ...fields.send };
    this.client.sendBytes(encodeSendFrame(send, this.metadata(sequenceId, fields.metadata), payload));
    return sequenceId;
  }

  /** Sends a batch without waiting and returns its sequence id. */
  writeBatch(messages: readonly BatchedMessage[], fields: SendFields = {}): Int64 {
    const batch = new BatchWriter();
    for (const message of messages) {
      const { text, ...single } = typeof message === "string" ? { text: message } : message;
      batch.add(single, Buffer.from(text));
    }
    const sequenceId = fields.send?.sequenceId ?? this.#sequenceId + 1;
    this.#sequenceId = Number(sequenceId) + messages.length - 1;
    const send = { producerId: this.producerId, sequenceId, numMessages: messages.length, ...fields.send };
    const metadata = this.metadata(sequenceId, { numMessagesInBatch: messages.length, ...fields.metadata });
    this.client.sendBytes(encodeSendFrame(send, metadata, batch.payload()));
    return sequenceId;
  }

  async receipt(sequenceId: Int64): Promise<CommandSendReceipt> {
    const isMine = (body: CommandSendReceipt): boolean =>
      body.producerId === this.producerId && body.sequenceId === sequenceId;
    return (await this.client.expect("SEND_RECEIPT", isMine)).body;
  }

  /** Returns default message metadata with overrides applied. */
  metadata(sequenceId: Int64, overrides: Partial<MessageMetadata> = {}): MessageMetadata {
    return { producerName: this.success.producerName, sequenceId, publishTime: Date.now(), ...overrides };
  }

  async close(): Promise<void> {
    await this.client.ask("CLOSE_PRODUCER", { producerId: this.producerId }, "SUCCESS");
  }
}

/** Looks up the topic and creates a producer. */
export async function createProducer(
  client: RawClient,
  topic: string,
  options: Partial<CommandProducer> = {},
): Promise<RawProducer> {
  await lookUp(client, topic);
  const producerId = options.producerId ?? ++lastProducerId;
  const success = await client.ask("PRODUCER", { topic, ...options, producerId }, "PRODUCER_SUCCESS");
  return new RawProducer(client, producerId, success);
}

/** Looks up the topic, sends a PRODUCER that must fail, and returns the error name. */
export async function producerError(
  client: RawClient,
  topic: string,
  options: Partial<CommandProducer> = {},
): Promise<string> {
  await lookUp(client, topic);
  return await errorName(client.request("PRODUCER", { topic, ...options, producerId: ++lastProducerId }));
}
