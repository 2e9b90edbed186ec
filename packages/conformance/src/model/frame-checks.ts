import { ok } from "node:assert/strict";
import { compressionTypeFromWire, decodeMessageMetadata, type KeyValue, readPayloadPart } from "@pulsewire/protocol";
import type { ProxiedFrame } from "../fault-proxy/frame-hook.ts";
import { SUBSCRIPTION } from "./client-options.ts";
import type { Context } from "./context.ts";
import { BATCH_BYTES, CHUNK_BYTES, type ProducerSpec } from "./program.ts";

/** Upper bounds on a message's metadata within a batch, and on what encryption adds to a payload. */
const SINGLE_METADATA_BYTES = 64;
const TAG_BYTES = 16;

interface WireProducer {
  readonly spec: ProducerSpec;
  /** The message count of each entry that has no receipt yet, by sequence id. */
  readonly pending: Map<number, number>;
}

interface WireConsumer {
  readonly isReader: boolean;
  readonly queueSize: number;
  /** A lower bound on the permits that the broker holds. */
  permits: number;
}

/** Checks the frames of producers, consumers and readers against their options, which they carry in `properties`. */
export class FrameChecks {
  readonly #context: Context;
  readonly #producers = new Map<string, WireProducer>();
  readonly #consumers = new Map<string, WireConsumer>();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Throws if the frame breaks an option's promise. */
  check(frame: ProxiedFrame): void {
    const { command, connection } = frame;
    const { body } = command;
    const id = `${connection.id}/${"producerId" in body ? body.producerId : "consumerId" in body && body.consumerId}`;
    const producer = this.#producers.get(id);
    const consumer = this.#consumers.get(id);
    if (command.type === "PRODUCER") {
      const spec = propertyOf(command.body, "spec");
      if (spec !== undefined) this.#producers.set(id, { spec: JSON.parse(spec) as ProducerSpec, pending: new Map() });
    } else if (command.type === "SUBSCRIBE") {
      const queueSize = Number(propertyOf(command.body, "queueSize") ?? Infinity);
      this.#consumers.set(id, { isReader: command.body.subscription !== SUBSCRIPTION, queueSize, permits: 0 });
    } else if (command.type === "SEND" && producer) this.#checkSend(producer, frame);
    else if (command.type === "SEND_RECEIPT") producer?.pending.delete(Number(command.body.sequenceId));
    else if (command.type === "ACK" && consumer?.isReader === false)
      this.#context.model.acknowledgementSent(command.body);
    else if (command.type === "MESSAGE" && consumer) consumer.permits -= metadataOf(frame).numMessagesInBatch ?? 1;
    else if (command.type === "FLOW" && consumer) {
      consumer.permits += command.body.messagePermits;
      const { permits, queueSize } = consumer;
      ok(permits <= queueSize, `the broker has ${permits} permits for a receiver queue of ${queueSize}`);
    }
  }

  #checkSend({ spec, pending }: WireProducer, frame: ProxiedFrame): void {
    const metadata = metadataOf(frame);
    const { numMessagesInBatch: count = 1, uncompressedSize = 0, payloadBytes } = metadata;
    const codec = compressionTypeFromWire(metadata.compression ?? 0);
    ok(
      codec === spec.compression || uncompressedSize === 0,
      `an entry is compressed with ${codec} instead of ${spec.compression}`,
    );
    ok((metadata.encryptionKeys?.[0]?.key ?? "off") === spec.encryption, "an entry has the wrong encryption key");
    ok(count === 1 || spec.batching !== "off", "a producer without batching sends a batch");
    const maxBatchBytes = BATCH_BYTES + count * SINGLE_METADATA_BYTES;
    ok(count === 1 || uncompressedSize <= maxBatchBytes, `a batch has ${uncompressedSize} bytes`);
    ok(metadata.chunkId === undefined || spec.chunking !== "off", "a producer without chunking sends a chunk");
    const mustFitChunk = spec.chunking === "small" && (spec.batching === "off" || metadata.chunkId !== undefined);
    ok(!mustFitChunk || payloadBytes <= CHUNK_BYTES + TAG_BYTES, `a chunk has ${payloadBytes} bytes`);
    pending.set(Number(metadata.sequenceId), count);
    const total = [...pending.values()].reduce((sum, one) => sum + one);
    // A send that has failed frees its place without a receipt.
    const isLimited = spec.maxPending > 0 && !this.#context.model.messages.some(({ send }) => send === "unknown");
    ok(!isLimited || this.#context.model.hadFault || total <= spec.maxPending, `${total} messages are pending`);
  }
}

function propertyOf({ metadata }: { readonly metadata?: readonly KeyValue[] | undefined }, name: string) {
  return metadata?.find(({ key }) => key === name)?.value;
}

function metadataOf({ bytes, payloadStart }: ProxiedFrame) {
  const { metadataStart, metadataEnd } = readPayloadPart(bytes, payloadStart, bytes.length);
  return { ...decodeMessageMetadata(bytes, metadataStart, metadataEnd), payloadBytes: bytes.length - metadataEnd };
}
