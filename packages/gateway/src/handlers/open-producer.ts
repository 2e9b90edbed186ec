import { MEMORY_ACCOUNT, OPENS_PARTLY, placeholderEncryption, tenantOptions } from "@pulsewire/client/internal";
import { parseEncryptionKeys } from "@pulsewire/protocol/internal";
import { parseProducerParameters } from "@pulsewire/protocol/websocket";
import { checkDefinedProducer, definedProducerOptions } from "../topics/defined-producer.ts";
import { callerProducerName } from "../topics/reserved-fields.ts";
import { RefusedError } from "../upgrade/refusal.ts";
import { toDataKeys } from "./client-encryption.ts";
import type { OpenHandlerOptions } from "./open-handler.ts";
import { ProducerHandler } from "./producer-handler.ts";

const NO_LIMIT = 2 ** 31 - 1;
/** Each key costs a public key operation, and a default key makes every name valid. */
const MAX_KEY_NAMES = 100;

/** Creates a session's producer with the parameters and defaults of Pulsar's WebSocket service. */
export async function openProducer(
  topic: string,
  { client, faults, query, memory, cryptoKeyReader, allowTopics, isForwarded, signal, forceClose }: OpenHandlerOptions,
): Promise<ProducerHandler> {
  const given = parseProducerParameters(query);
  const definition = allowTopics?.listedDefinitionOf(topic);
  if (definition !== undefined) checkDefinedProducer(topic, given, definition);
  const encryption = given.encryptionKeys === undefined ? undefined : parseEncryptionKeys(given.encryptionKeys);
  if (encryption?.kind === "names" && cryptoKeyReader === undefined) {
    throw new RefusedError({ status: 400, reason: "encryptionKeys: the service has no key reader" });
  }
  if (encryption?.kind === "names" && encryption.names.length > MAX_KEY_NAMES) {
    throw new RefusedError({ status: 400, reason: `encryptionKeys must have at most ${MAX_KEY_NAMES} names` });
  }
  const isEncrypted = encryption?.kind === "wrapped";
  const { messageRoutingMode, initialSequenceId } = given;
  // Payloads encrypted by the client cannot be compressed or batched.
  const batchingEnabled = given.batchingEnabled === true && !isEncrypted;
  const batching = {
    batchingMaxMessages: given.batchingMaxMessages === 0 ? NO_LIMIT : given.batchingMaxMessages,
    batchingMaxPublishDelayMs: given.batchingMaxPublishDelay,
    maxPendingMessages: given.maxPendingMessages ?? 1000,
  };
  const options = {
    topic,
    [MEMORY_ACCOUNT]: memory.account,
    name: isForwarded && definition === undefined ? given.producerName : callerProducerName(given.producerName),
    // A name that is in use on any partition must fail the handshake.
    ...(given.producerName === undefined ? { [OPENS_PARTLY]: true } : {}),
    sendTimeoutMs: given.sendTimeoutMillis,
    compressionType: isEncrypted ? undefined : given.compressionType,
    hashingScheme: given.hashingScheme ?? ("JavaStringHash" as const),
    // CustomPartition needs a router function, so it falls back to the default.
    messageRoutingMode:
      messageRoutingMode === "RoundRobinPartition" ? messageRoutingMode : ("SinglePartition" as const),
    initialSequenceId: initialSequenceId !== undefined && initialSequenceId < -1n ? -1n : initialSequenceId,
    batchingEnabled,
    // Without batching there is no message limit: sends wait when the queue is full.
    ...(batchingEnabled ? batching : { blockIfQueueFull: true }),
    ...(encryption?.kind === "names" ? { encryptionKeys: encryption.names, cryptoKeyReader } : {}),
    ...(isEncrypted ? placeholderEncryption() : {}),
  };
  const defined = definition && definedProducerOptions(options, definition);
  const tenant = definition && tenantOptions({ topic }, definition);
  // A tenant's producer takes no initial id. If the caller has one, the handler numbers each message itself.
  const member = tenant?.initialSubscriptionName === undefined ? {} : { ...tenant, initialSequenceId: undefined };
  const producer = await client.createProducer({ ...options, ...defined, ...member }, { signal });
  const wrappedKeys = isEncrypted ? toDataKeys(encryption.keys) : undefined;
  return new ProducerHandler({
    producer,
    account: memory.account,
    wrappedKeys,
    definition,
    isForwarded,
    initialSequenceId: options.initialSequenceId,
    forceClose,
    faults,
  });
}
