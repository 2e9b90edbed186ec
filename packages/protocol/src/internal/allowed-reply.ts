/**
 * Returns how long a reply may take before a producer counts its link as full. With more, each timeout would abandon more
 * bytes. With less, other delays would pass for a narrow link, such as a consumer's prefetch or a busy event loop.
 *
 * @param connectMs the time to connect, which stands for the round trip
 */
export function allowedReplyMs(connectMs: number, sendTimeoutMs: number): number {
  return Math.min(sendTimeoutMs / 2, connectMs + sendTimeoutMs / 3) || Number.POSITIVE_INFINITY;
}
