import {
  BatchReader,
  type CommandBodies,
  type CommandGetOrCreateSchema,
  type CommandProducer,
  decodeCommand,
  decodeEntry,
  type Int64,
  type MessageMetadata,
  ServerError,
  type SingleMessageMetadata,
} from "@pulsewire/protocol";
import type { BrokerUrls, RequestOptions } from "../../src/connection/connection.ts";
import type { RequestType } from "../../src/connection/request-types.ts";
import type { UploadWindow } from "../../src/connection/upload-window.ts";
import { TestConnection } from "../test-kit.ts";

/** A message within a written entry. */
export interface WrittenMessage {
  readonly text: string;
  readonly single: SingleMessageMetadata | undefined;
}

/** A decoded SEND frame. */
export interface WrittenSend {
  readonly frame: Uint8Array;
  readonly command: CommandBodies["SEND"];
  readonly sequenceId: Int64;
  readonly highestSequenceId: Int64 | undefined;
  readonly numMessages: number | undefined;
  readonly metadata: MessageMetadata;
  readonly payload: Uint8Array;
  readonly messages: readonly WrittenMessage[];
}

type ProducerBody = Omit<CommandProducer, "requestId">;
type SuccessBody = CommandBodies["PRODUCER_SUCCESS"];

/** The response to PRODUCER: success, an error, or none. */
export type ProducerAnswer = Partial<SuccessBody> | Error | "never";

/** Records written frames and lets a test send the broker's responses. */
export class FakeConnection extends TestConnection {
  /** The result of write(). False signals backpressure. */
  isWritable = true;
  /** The response to every later PRODUCER request. */
  producerAnswer: ProducerAnswer = {};
  readonly frames: Uint8Array[] = [];
  /** The producer's buffers that `frames` were copied from. */
  readonly originals: Uint8Array[] = [];
  readonly producerRequests: ProducerBody[] = [];
  readonly producerOptions: RequestOptions[] = [];
  closeProducerRequests = 0;
  uploadWindow: UploadWindow | undefined;
  /** Answers GET_OR_CREATE_SCHEMA with a version. */
  registerSchema: (body: CommandGetOrCreateSchema) => Promise<Uint8Array> = () =>
    Promise.reject(new Error("unexpected call"));
  #drained: (() => void)[] = [];

  override async respond(type: RequestType, body: unknown, options: RequestOptions): Promise<unknown> {
    if (type === "CLOSE_PRODUCER") {
      this.closeProducerRequests += 1;
      return { requestId: 0 };
    }
    if (type === "GET_OR_CREATE_SCHEMA") {
      const schemaVersion = await this.registerSchema(body as CommandGetOrCreateSchema);
      return { requestId: 0, schemaVersion };
    }
    if (type === "GET_SCHEMA") return { requestId: 0 };
    if (type !== "PRODUCER") throw new Error(`unexpected ${type}`);
    const producer = body as ProducerBody;
    this.producerRequests.push(producer);
    this.producerOptions.push(options);
    const answer = this.producerAnswer;
    if (answer instanceof Error) throw answer;
    if (answer === "never") return new Promise(() => {});
    const success: SuccessBody = {
      requestId: 0,
      producerName: producer.producerName ?? "standalone-0-1",
      lastSequenceId: -1,
      producerReady: true,
      ...answer,
    };
    return success;
  }

  override write(frame: Uint8Array): boolean {
    // Copy like a real socket, because the producer may reuse the buffer after the receipt.
    if (!this.isOpen) return this.isWritable;
    this.originals.push(frame);
    this.frames.push(Buffer.copyBytesFrom(frame));
    return this.isWritable;
  }

  override onceDrained(callback: () => void): void {
    this.#drained.push(callback);
  }

  /** Simulates the socket's drain event. */
  drain(): void {
    const callbacks = this.#drained;
    this.#drained = [];
    for (const callback of callbacks) callback();
  }

  get hasProducer(): boolean {
    return this.producer !== undefined;
  }

  receipt(sequenceId: Int64, ledgerId: Int64 = 7, entryId: Int64 = 0): void {
    this.producer?.onSendReceipt({ producerId: 1, sequenceId, messageId: { ledgerId, entryId } });
  }

  /** Sends a receipt for every frame from this index on. */
  receiptAll(fromFrame = 0): void {
    for (const [index, send] of this.sends().entries()) {
      if (index >= fromFrame) this.receipt(send.sequenceId, 7, index);
    }
  }

  sendError(sequenceId: Int64, error: keyof typeof ServerError): void {
    this.producer?.onSendError({ producerId: 1, sequenceId, error: ServerError[error], message: `test ${error}` });
  }

  /** Simulates CLOSE_PRODUCER from the broker, as after an unload. */
  closeProducer(hint?: BrokerUrls): void {
    const handler = this.producer;
    this.producer = undefined;
    handler?.onClosedByBroker(hint);
  }

  /** Simulates TOPIC_MIGRATED. */
  migrate(urls: BrokerUrls): void {
    this.producer?.onTopicMigrated(urls);
  }

  /** Decodes all written frames and verifies their checksums. */
  sends(): WrittenSend[] {
    return this.frames.map((frame) => decodeSend(frame));
  }

  /** Returns the payloads of all written messages, in order. */
  texts(): string[] {
    return this.sends().flatMap((send) => send.messages.map((message) => message.text));
  }
}

function decodeSend(frame: Uint8Array): WrittenSend {
  const commandSize = Buffer.from(frame.buffer, frame.byteOffset, frame.length).readUInt32BE(4);
  const command = decodeCommand(frame, 8, 8 + commandSize);
  if (command.type !== "SEND") throw new Error(`unexpected ${command.type}`);
  const { metadata, payload } = decodeEntry(frame, 8 + commandSize, frame.length);
  const { sequenceId, highestSequenceId, numMessages } = command.body;
  const messages: WrittenMessage[] = [];
  const isReadable = metadata.compression === undefined && metadata.encryptionKeys === undefined;
  if (metadata.numMessagesInBatch === undefined || !isReadable) {
    messages.push({ text: Buffer.from(payload).toString(), single: undefined });
  } else {
    const reader = new BatchReader(payload, metadata.numMessagesInBatch);
    for (let single = reader.next(); single !== undefined; single = reader.next()) {
      messages.push({ text: reader.payload().toString(), single });
    }
  }
  return { frame, command: command.body, sequenceId, highestSequenceId, numMessages, metadata, payload, messages };
}
