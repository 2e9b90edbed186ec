import { util } from "../util/on-demand.cjs";

/** Why a message's listener failed, for its dead letter. */
export const listenerFailures: WeakMap<object, string> = new WeakMap();

/** Records why a message was dead-lettered. */
export const REASON_PROPERTY = "pw-reason";

const MAX_REASON_LENGTH = 1000;
const MAX_CAUSES = 8;
/** Keeps a long message, such as a whole SQL query, from pushing its causes out of the reason. */
const MAX_PART_LENGTH = 400;

/** Returns a better description of an object than its `message`, if there is one. */
type DetailsOf = (error: object) => string | undefined;

/** Returns the property that records why a message was dead-lettered. */
export function reasonProperty(reason: string | undefined): Readonly<Record<string, string>> {
  // The cut may split a surrogate pair, which the round trip replaces.
  return reason === undefined ? {} : { [REASON_PROPERTY]: Buffer.from(reason.slice(0, MAX_REASON_LENGTH)).toString() };
}

/** Describes any thrown value and its causes. Never throws, since that would leave the message unsettled. */
export function failureReasonOf(error: unknown, detailsOf?: DetailsOf): string {
  const parts = [failureMessageOf(error, detailsOf)];
  const errors = new Set([error]);
  for (const each of errors) {
    for (const cause of causesOf(each)) if (errors.size <= MAX_CAUSES) errors.add(cause);
    if (each === error) continue;
    const text = failureMessageOf(each, detailsOf);
    // Many errors already quote their cause.
    if (!parts.some((part) => part.includes(text))) parts.push(text);
  }
  const isTooLong = parts.length > 1 && parts.join(": ").length > MAX_REASON_LENGTH;
  return parts.map((part) => (isTooLong ? part.slice(0, MAX_PART_LENGTH) : part)).join(": ");
}

/** Leaves out a cause that has no message. It may be a request or a response, with credentials. */
function causesOf(error: unknown): unknown[] {
  try {
    const { name, cause, errors } = Object(error) as AggregateError;
    const causes: unknown[] = name === "AggregateError" ? [cause, ...errors] : [cause];
    return causes.filter((each) => {
      const text = typeof each === "string" ? each : (each as Error | undefined)?.message;
      return each instanceof Error || (typeof text === "string" && text !== "");
    });
  } catch {
    return [];
  }
}

/** Describes any thrown value without its causes. Never throws. */
export function failureMessageOf(error: unknown, detailsOf?: DetailsOf): string {
  try {
    if (typeof error === "string" && error !== "") return error;
    if (typeof error === "object" && error !== null) {
      const details = detailsOf?.(error);
      if (details !== undefined) return details;
      if ("message" in error && typeof error.message === "string" && error.message !== "") return error.message;
    }
    return error instanceof Error ? String(error) : util().inspect(error, { breakLength: Number.POSITIVE_INFINITY });
  } catch {
    return "unprintable error";
  }
}
