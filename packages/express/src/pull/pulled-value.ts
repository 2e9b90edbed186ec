import { isUtf8 } from "node:buffer";
import type { Message, Schema } from "@pulsewire/client";
import { fieldErrorsOf, isJsonSchema, shownPayload } from "@pulsewire/client/internal";
import type { RouteLog } from "../http/route-log.ts";
import { definedData } from "../sse/events/event-data.ts";
import { Gap } from "../sse/positions/gaps.ts";

/** A pulled message's payload, as its topic definition reads it. */
export type PulledValue =
  { readonly data: Buffer; readonly text: string | null } | { readonly data: null; readonly errors: readonly object[] };

/** A validator's own message may quote a field that the definition omits. */
const INVALID = "The value does not match the topic's definition.";

/** An invalid message is still delivered, without its bytes, because only the caller can decide to acknowledge it. */
export function pulledValue(message: Message<unknown>, schema: Schema<unknown>, log: RouteLog): PulledValue {
  try {
    const text = textOf(message, schema);
    if (text instanceof Gap) return unsent(text);
    const data = text && isJsonSchema(schema) ? text : shownPayload(schema, message.value, message.data, message);
    return { data, text: text && isUtf8(text) ? text.toString() : null };
  } catch (error) {
    if (!message.isNull) log.skippedMessage("a pull route withheld an invalid message", message, error);
    const errors = fieldErrorsOf(error)?.map((each) => ({ ...each, message: INVALID }));
    return errors === undefined ? unsent(new Gap("INVALID_VALUE")) : { data: null, errors };
  }
}

/** Returns undefined for a valid value that JSON cannot store, such as NaN in an Avro double. */
function textOf(message: Message<unknown>, schema: Schema<unknown>): Buffer | Gap | undefined {
  try {
    return definedData(message, schema);
  } catch (error) {
    if (isJsonSchema(schema) || message.isNull || (message.value ?? undefined) === undefined) throw error;
    return undefined;
  }
}

function unsent({ detail }: Gap): PulledValue {
  return { data: null, errors: [{ message: detail, pointer: "" }] };
}
