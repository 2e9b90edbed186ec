/** Delivery counters for stats. */
export interface Sent {
  readonly messages: number;
  /** Measured by stored size. */
  readonly bytes: number;
}

export const NOTHING_SENT: Sent = { messages: 0, bytes: 0 };

export function sentToAll(each: Iterable<{ readonly sent: Sent }>, before: Sent): Sent {
  let { messages, bytes } = before;
  for (const { sent } of each) {
    messages += sent.messages;
    bytes += sent.bytes;
  }
  return { messages, bytes };
}
