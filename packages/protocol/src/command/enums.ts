import * as gen from "../gen/pulsar-api.js";

// All protocol enums are open: a newer peer may send unknown values.
const proto = gen.pulsar.proto;

/** Why a request failed. */
export const ServerError: gen.ServerErrorValues = proto.ServerError;
/** Versions of the protocol. */
export const ProtocolVersion: gen.ProtocolVersionValues = proto.ProtocolVersion;
/** Whether other producers may publish to the same topic. */
export const ProducerAccessMode: gen.ProducerAccessModeValues = proto.ProducerAccessMode;
/** How Key_Shared ranges are assigned. */
export const KeySharedMode: gen.KeySharedModeValues = proto.KeySharedMode;
/** Commit or abort. */
export const TxnAction: gen.TxnActionValues = proto.TxnAction;
/** Subscription types. */
export const SubType: gen.CommandSubscribeSubTypeValues = proto.CommandSubscribe.SubType;
/** Where a new subscription starts. */
export const InitialPosition: gen.CommandSubscribeInitialPositionValues = proto.CommandSubscribe.InitialPosition;
/** Outcome of PARTITIONED_METADATA. */
export const PartitionedMetadataLookupType: gen.CommandPartitionedTopicMetadataResponseLookupTypeValues =
  proto.CommandPartitionedTopicMetadataResponse.LookupType;
/** Outcome of LOOKUP. */
export const LookupType: gen.CommandLookupTopicResponseLookupTypeValues = proto.CommandLookupTopicResponse.LookupType;
/** Individual or cumulative acknowledgement. */
export const AckType: gen.CommandAckAckTypeValues = proto.CommandAck.AckType;
/** Why a message could not be read. */
export const ValidationError: gen.CommandAckValidationErrorValues = proto.CommandAck.ValidationError;
/** Whether a migrated resource is a producer or a consumer. */
export const MigratedResourceType: gen.CommandTopicMigratedResourceTypeValues = proto.CommandTopicMigrated.ResourceType;
/** Which topics of a namespace to list. */
export const TopicsMode: gen.CommandGetTopicsOfNamespaceModeValues = proto.CommandGetTopicsOfNamespace.Mode;
/** Whether a segment of a scalable topic accepts writes. */
export const SegmentState: gen.SegmentStateValues = proto.SegmentState;
/** The consumers that register with a scalable topic's controller. */
export const ScalableConsumerType: gen.ScalableConsumerTypeValues = proto.ScalableConsumerType;

/** Returns the name of a ServerError, e.g. `ServiceNotReady`, or `UnknownServerError(99)` for an unknown code. */
export function serverErrorName(code: number): string {
  for (const [name, number] of Object.entries(ServerError)) if (number === code) return name;
  return `UnknownServerError(${code})`;
}
