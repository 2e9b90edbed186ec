/** Delivery counters for stats. */
export interface DeliveryTotals {
  readonly messages: number;
  /** Measured by stored size. */
  readonly bytes: number;
}

export const ZERO_TOTALS: DeliveryTotals = { messages: 0, bytes: 0 };

export function sumDeliveryTotals(
  each: Iterable<{ readonly sent: DeliveryTotals }>,
  before: DeliveryTotals,
): DeliveryTotals {
  let { messages, bytes } = before;
  for (const { sent } of each) {
    messages += sent.messages;
    bytes += sent.bytes;
  }
  return { messages, bytes };
}
