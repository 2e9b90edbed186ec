import { util } from "../../util/on-demand.cjs";

/** Why a message's listener failed, for its dead letter. */
export const listenerFailures: WeakMap<object, string> = new WeakMap();

const MAX_REASON_LENGTH = 1000;

/** Returns the property that records why a message was dead-lettered. */
export function reasonProperty(reason: string | undefined): Readonly<Record<string, string>> {
  // The cut may split a surrogate pair, which the round trip replaces.
  return reason === undefined ? {} : { "pw-reason": Buffer.from(reason.slice(0, MAX_REASON_LENGTH)).toString() };
}

/**
 * Describes any thrown value. Never throws, since that would leave the message unsettled.
 *
 * @param detailsOf returns a better description of an object than its `message`, if there is one
 */
export function failureReasonOf(error: unknown, detailsOf?: (error: object) => string | undefined): string {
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
