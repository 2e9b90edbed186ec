import type { EventGap, FollowEventsOptions } from "./follow-options.ts";
import { POSITION_EVENT, type StreamEvent } from "./stream-parser.ts";

/** Passes an event to the user's callback, and waits for it. */
export async function deliver<Value>(
  { event: type = "message", data, isNull }: StreamEvent,
  id: string,
  { topic, onMessage, onGap = warn }: FollowEventsOptions<Value>,
): Promise<unknown> {
  if (type === POSITION_EVENT) return;
  if (type === "pulsewire-gap") return onGap({ ...JSON.parse(data), id });
  let value: Value | null = null;
  try {
    // Without a definition, `Value` is a string.
    if (!isNull) value = topic ? topic.parse(data) : (data as Value);
  } catch (error) {
    // Older servers don't mark a null value.
    if (data !== "null") return onGap({ code: "INVALID_VALUE", detail: String(error), id });
  }
  return onMessage({ value, id, type });
}

function warn({ code, detail }: EventGap): void {
  console.warn(`pulsewire: an event stream has a gap (${code}): ${detail}`);
}
