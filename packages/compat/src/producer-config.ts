import type { ProducerOptions } from "@pulsewire/client";
import { CPP_BATCHING } from "@pulsewire/client/internal";
import { COMPRESSION_TYPES, type CompressionType } from "./compression-type.ts";
import { ConfigReader } from "./config-reader.ts";
import { flag, MAX_INT32, number, properties, text } from "./config-values.ts";
import type { CryptoKeyReader, EncryptionKeyResult } from "./crypto-key-reader.ts";
import { type MessageRouter, toNativeRouter } from "./message-routing.ts";
import { toEncryption } from "./producer-encryption.ts";
import { toSequenceId } from "./producer-message.ts";
import { configurationError } from "./result-error.ts";
import { type SchemaInfo, toSchema } from "./schema/schema-info.ts";

/** How messages without a key are distributed across partitions. */
export type MessageRoutingMode = "UseSinglePartition" | "RoundRobinDistribution" | "CustomPartition";
/** Hash function that maps a key to a partition. */
export type HashingScheme = "Murmur3_32Hash" | "BoostHash" | "JavaStringHash";
/** Whether a batch may mix keys or holds a single key. */
export type ProducerBatchType = "DefaultBatching" | "KeyBasedBatching";
/** What to do with a message that cannot be encrypted. */
export type ProducerCryptoFailureAction = "FAIL" | "SEND";
/** Whether other producers may publish to the same topic. */
export type ProducerAccessMode = "Shared" | "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";

/** Producer options. Zero and negative numbers are ignored unless noted. */
export interface ProducerConfig {
  topic: string;
  /** Random by default. */
  producerName?: string | undefined;
  /** Maximum time from `send()` to the broker's receipt. Default 30,000. */
  sendTimeoutMs?: number | undefined;
  /** The first message uses this sequence id plus one. Default -1. */
  initialSequenceId?: number | undefined;
  /** Maximum number of pending messages. Default 1000. */
  maxPendingMessages?: number | undefined;
  /** Maximum number of pending messages across all partitions. Default 50,000. */
  maxPendingMessagesAcrossPartitions?: number | undefined;
  /** Makes `send()` wait when the queue is full instead of rejecting with ProducerQueueIsFull. Default false. */
  blockIfQueueFull?: boolean | undefined;
  /** Default RoundRobinDistribution. Keyed messages are routed by key in every mode except CustomPartition. */
  messageRoutingMode?: MessageRoutingMode | undefined;
  /** Default BoostHash. The Java client defaults to JavaStringHash, which maps keys to different partitions. */
  hashingScheme?: HashingScheme | undefined;
  /** Default None. */
  compressionType?: CompressionType | undefined;
  /** Whether to batch messages. Default true. A lone message is then a batch of one, with the batch index 0. */
  batchingEnabled?: boolean | undefined;
  /** Maximum time to wait for a batch to fill. Default 10. */
  batchingMaxPublishDelayMs?: number | undefined;
  /** Maximum number of messages per batch. Default 1000. */
  batchingMaxMessages?: number | undefined;
  /** Shown in the broker's statistics. */
  properties?: { [key: string]: string } | undefined;
  /** PEM file of the public key to encrypt with. `encryptionKey` names it. */
  publicKeyPath?: string | undefined;
  /** Name of the key in `publicKeyPath`. */
  encryptionKey?: string | undefined;
  /** Names of the public keys to encrypt with, loaded through `cryptoKeyReader`. */
  encryptionKeys?: string[] | undefined;
  cryptoKeyReader?: CryptoKeyReader<EncryptionKeyResult> | undefined;
  /** Default FAIL. */
  cryptoFailureAction?: ProducerCryptoFailureAction | undefined;
  /** Splits messages that exceed the broker's size limit into chunks. Default false. */
  chunkingEnabled?: boolean | undefined;
  /** Schema to declare to the broker. */
  schema?: SchemaInfo | undefined;
  /** Default Shared. */
  accessMode?: ProducerAccessMode | undefined;
  /** Default DefaultBatching. Key-based batches are published in the order of their first message. */
  batchingType?: ProducerBatchType | undefined;
  /** Used when `messageRoutingMode` is CustomPartition. */
  messageRouter?: MessageRouter | undefined;
  /** Maximum batch size. Default 131,072. */
  batchingMaxAllowedSizeInBytes?: number | undefined;
}

const ROUTING_MODES = {
  UseSinglePartition: "SinglePartition",
  RoundRobinDistribution: "RoundRobinPartition",
  CustomPartition: "CustomPartition",
} as const;
const HASHING_SCHEMES = {
  Murmur3_32Hash: "Murmur3_32Hash",
  BoostHash: "BoostHash",
  JavaStringHash: "JavaStringHash",
} as const;
const ACCESS_MODES = {
  Shared: "Shared",
  Exclusive: "Exclusive",
  WaitForExclusive: "WaitForExclusive",
  ExclusiveWithFencing: "ExclusiveWithFencing",
} as const;
const BATCHING_TYPES = { DefaultBatching: "MixedKeys", KeyBasedBatching: "KeyBased" } as const;

/**
 * Converts the config to @pulsewire/client options, applying the official client's defaults.
 *
 * Unlike in the official client, a message of 4 MiB or more is not batched, so its id has batch index -1 instead of 0.
 *
 * @throws ResultError if the topic is missing, InvalidConfigurationError, TypeError for an unknown schema type
 */
export function toProducerOptions(config: ProducerConfig): ProducerOptions {
  const topic = text(config.topic);
  if (topic === undefined) {
    throw configurationError("Topic is required and must be specified as a string when creating producer");
  }
  const read = ConfigReader.of(config);
  const messageRoutingMode = read.choice("messageRoutingMode", ROUTING_MODES);
  const { messageRouter: router } = config;
  const isCustom = messageRoutingMode === "CustomPartition" && typeof router === "function";
  const options = {
    topic,
    name: text(config.producerName),
    schema: toSchema(config.schema),
    sendTimeoutMs: number(config.sendTimeoutMs, 1, MAX_INT32),
    initialSequenceId: toSequenceId(config.initialSequenceId),
    maxPendingMessages: number(config.maxPendingMessages, 1) ?? 1000,
    maxPendingMessagesAcrossPartitions: number(config.maxPendingMessagesAcrossPartitions, 1) ?? 50_000,
    blockIfQueueFull: flag(config.blockIfQueueFull),
    messageRoutingMode,
    messageRouter: isCustom ? toNativeRouter(router) : undefined,
    hashingScheme: read.choice("hashingScheme", HASHING_SCHEMES) ?? "BoostHash",
    compressionType: read.choice("compressionType", COMPRESSION_TYPES),
    batchingEnabled: flag(config.batchingEnabled),
    batchingType: read.choice("batchingType", BATCHING_TYPES) ?? "MixedKeys",
    batchingMaxPublishDelayMs: number(config.batchingMaxPublishDelayMs, 1, MAX_INT32) ?? 10,
    batchingMaxMessages: number(config.batchingMaxMessages, 1) ?? 1000,
    batchingMaxBytes: number(config.batchingMaxAllowedSizeInBytes, 1),
    properties: properties(config.properties),
    ...toEncryption(config, read),
    chunkingEnabled: flag(config.chunkingEnabled),
    accessMode: read.choice("accessMode", ACCESS_MODES),
  } satisfies ProducerOptions;
  read.finish();
  return Object.assign(options, { [CPP_BATCHING]: true });
}
