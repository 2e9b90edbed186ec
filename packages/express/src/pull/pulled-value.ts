import type { Message, Schema } from "@pulsewire/client";
import { fieldErrorsOf } from "@pulsewire/client/internal";
import { definedData } from "../sse/event-data.ts";
import { Gap } from "../sse/gaps.ts";

/** The fields that a topic definition adds to a pulled message. */
export type PulledValue = { readonly text: string } | { readonly errors: readonly object[] };

/** An invalid message is still delivered, because only the caller can decide to acknowledge it. */
export function pulledValue(message: Message<unknown>, schema: Schema<unknown>): PulledValue {
  try {
    const data = definedData(message, schema);
    return data instanceof Gap ? { errors: errorsOfGap(data) } : { text: data.toString() };
  } catch (error) {
    return { errors: fieldErrorsOf(error) ?? errorsOfGap(new Gap("INVALID_VALUE")) };
  }
}

function errorsOfGap({ detail }: Gap): readonly object[] {
  return [{ message: detail, pointer: "" }];
}
