/**
 * Values of `marker_type`, for control entries that brokers write between messages. Replicated subscription markers
 * start at 10 and transaction markers at 20.
 */
export const MarkerType = {
  REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST: 10,
  REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE: 11,
  REPLICATED_SUBSCRIPTION_SNAPSHOT: 12,
  REPLICATED_SUBSCRIPTION_UPDATE: 13,
  TXN_COMMITTING: 20,
  TXN_COMMIT: 21,
  TXN_ABORT: 22,
} as const;

/** A `marker_type` value. */
export type MarkerType = (typeof MarkerType)[keyof typeof MarkerType];

/**
 * Returns whether an entry is a marker, even of an unknown type. Clients skip and acknowledge markers and return their
 * permits.
 */
export function isMarker(metadata: { readonly markerType?: number | undefined }): boolean {
  return metadata.markerType !== undefined;
}
