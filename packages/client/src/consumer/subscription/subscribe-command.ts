import {
  type CommandSubscribe,
  InitialPosition,
  type KeySharedMeta,
  KeySharedMode,
  type KeyValue,
  ProtocolVersion,
  type SchemaInfo,
  SubType,
  schemaInfoToWire,
} from "@pulsewire/protocol";
import { isReplicatedSubscription } from "../../geo-replication.ts";
import { autoConsume } from "../../schema/auto/auto-consume.ts";
import { acceptsAnySchema } from "../../schema/untyped-topic.ts";
import { isRetryPartition } from "../dead-letter/retry-topics.ts";
import type { SubscriptionType } from "../options/consumer-options.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { KeySharedPolicy } from "./key-shared-policy.ts";
import { type StartPosition, toStartMessageId } from "./start-position.ts";

/** The SUBSCRIBE fields that change between connections. */
export interface SubscribeState {
  /** Where a non-durable subscription starts. If undefined, the broker decides. */
  readonly start?: StartPosition | undefined;
  /** Starts a reader this many seconds in the past, instead of at `start`. */
  readonly startMessageRollbackDurationSec?: number | undefined;
  /** Overrides the initial position, which applies if the broker has to create the subscription. */
  readonly startsAtEarliest?: boolean;
  /** Incremented by each full redelivery. */
  readonly consumerEpoch: number;
}

/** Ordered subscriptions have one active consumer, always redeliver everything, and use consumer epochs. */
export function isOrdered(type: SubscriptionType): boolean {
  return type === "Exclusive" || type === "Failover";
}

/**
 * Unlike no schema, AUTO_CONSUME still lets a consumer that declares one join the empty topic. A retry topic holds the
 * writers' schemas, so the reader's is neither registered there nor checked.
 */
export function declaredSchema<T>({ options }: PartitionContext<T>): SchemaInfo | undefined {
  const { info } = options.schema;
  const readsAnySchema = info === undefined ? acceptsAnySchema(options.schema) : isRetryPartition(options);
  return readsAnySchema ? autoConsume.info : info;
}

export function toSubscribe<T>(
  { options, context, consumerId, isDurable }: PartitionContext<T>,
  state: SubscribeState,
  protocolVersion: number,
  info: SchemaInfo | undefined,
): Omit<CommandSubscribe, "requestId" | "subscription"> {
  const { start, startMessageRollbackDurationSec } = state;
  return {
    topic: options.topic,
    subType: SubType[options.subscriptionType],
    consumerId,
    consumerName: options.consumerName,
    priorityLevel: options.priorityLevel,
    durable: isDurable,
    startMessageId: isDurable || start === undefined ? undefined : toStartMessageId(start),
    metadata: toKeyValues(options.properties),
    readCompacted: options.readCompacted,
    schema: info === undefined || !isSchemaSupported(protocolVersion, info) ? undefined : schemaInfoToWire(info),
    initialPosition: InitialPosition[state.startsAtEarliest ? "Earliest" : options.subscriptionInitialPosition],
    replicateSubscriptionState: isReplicatedSubscription(options, context.geoReplication),
    forceTopicCreation: options.forceTopicCreation,
    startMessageRollbackDurationSec,
    keySharedMeta: toKeySharedMeta(options.keySharedPolicy, options.entryBucketDispatch),
    subscriptionProperties: toKeyValues(options.subscriptionProperties),
    // Shared and Key_Shared have no epoch. Omitting it here also omits it from their messages.
    consumerEpoch: isOrdered(options.subscriptionType) ? state.consumerEpoch : undefined,
  };
}

/** Older brokers expect an AUTO_CONSUME consumer to send no schema. */
function isSchemaSupported(protocolVersion: number, { type }: SchemaInfo): boolean {
  return type !== "AUTO_CONSUME" || protocolVersion >= ProtocolVersion.v21;
}

function toKeyValues(properties: Readonly<Record<string, string>>): readonly KeyValue[] | undefined {
  const entries = Object.entries(properties);
  return entries.length === 0 ? undefined : entries.map(([key, value]) => ({ key, value }));
}

function toKeySharedMeta(
  policy: KeySharedPolicy | undefined,
  entryBucketDispatch?: boolean,
): KeySharedMeta | undefined {
  if (policy === undefined) return undefined;
  const { allowOutOfOrderDelivery } = policy;
  switch (policy.mode) {
    case "AutoSplit":
      return { keySharedMode: KeySharedMode.AUTO_SPLIT, allowOutOfOrderDelivery };
    case "Sticky":
      return {
        keySharedMode: KeySharedMode.STICKY,
        hashRanges: policy.ranges,
        allowOutOfOrderDelivery,
        entryBucketDispatch,
      };
  }
}
