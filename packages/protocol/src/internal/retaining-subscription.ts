import { isText } from "./type-guards.ts";

/**
 * Returns the subscription that retains a consumer's dead letters, or undefined if the policy turns it off. The broker
 * deletes the messages of a topic that has neither a subscription nor retention.
 */
export function retainingSubscriptionOf(
  policy: { readonly initialSubscriptionName?: string | false | undefined } | undefined,
  subscription: string,
): string | undefined {
  return (policy?.initialSubscriptionName ?? subscription) || undefined;
}

export function isTextOrFalse(value: unknown): value is string | false {
  return value === false || isText(value);
}
