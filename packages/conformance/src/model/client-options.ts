import { type ConsumerOptions, MemoryCryptoKeyReader, type ProducerOptions } from "@pulsewire/client";
import { createRsaKeyPair } from "../suite/key-pairs.ts";
import { formats } from "./payload.ts";
import { BATCH_BYTES, CHUNK_BYTES, isScalable, type ProducerSpec, type Program } from "./program.ts";

export const SUBSCRIPTION = "s";

const { publicKey, privateKey } = createRsaKeyPair();
const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { key: publicKey }, privateKeys: { key: privateKey } });

export function producerOptions(program: Program, topic: string, spec: ProducerSpec): ProducerOptions<unknown> {
  return {
    topic,
    schema: formats[program.schema].schema,
    sendTimeoutMs: 0,
    compressionType: spec.compression,
    chunkingEnabled: spec.chunking !== "off",
    ...(spec.chunking === "small" && { chunkMaxMessageSizeBytes: CHUNK_BYTES }),
    batchingEnabled: spec.batching !== "off",
    ...(spec.batching !== "off" && { batchingType: spec.batching, batchingMaxBytes: BATCH_BYTES }),
    ...(spec.isEncrypted && { encryptionKeys: ["key"], cryptoKeyReader }),
  };
}

/** Options that are just enough to read the program's messages. */
export function plainConsumerOptions(program: Program, topic: string): ConsumerOptions<unknown> {
  return { topic, subscription: SUBSCRIPTION, schema: formats[program.schema].schema, cryptoKeyReader };
}

export function consumerOptions(program: Program, topic: string): ConsumerOptions<unknown> {
  const spec = program.consumer;
  const topics = { deadLetterTopic: `${topic}-dead`, retryLetterTopic: `${topic}-retry` };
  return {
    ...plainConsumerOptions(program, topic),
    subscriptionType: spec.type,
    subscriptionInitialPosition: "Earliest",
    receiverQueueSize: spec.queueSize,
    ackReceiptEnabled: spec.ackReceipt,
    acknowledgmentGroupTimeMs: spec.ackGroupMs,
    batchIndexAckEnabled: spec.batchIndexAck,
    batchReceivePolicy: { maxNumMessages: 3, timeoutMs: 30 },
    negativeAckRedeliveryDelayMs: 100,
    startMessageIdInclusive: !isScalable(program),
    maxPendingChunkedMessages: spec.maxPendingChunked,
    expireTimeOfIncompleteChunkedMessageMs: spec.chunkExpiryMs,
    ...(spec.onFailure === "ackTimeout" && { ackTimeoutMs: 1000, ackTimeoutTickMs: 100 }),
    ...(spec.onFailure === "deadLetter" && { deadLetterPolicy: { ...topics, maxRedeliverCount: 2 } }),
    ...(spec.onFailure === "retry" && { retryEnable: true, deadLetterPolicy: { ...topics, maxRedeliverCount: 1000 } }),
  };
}
