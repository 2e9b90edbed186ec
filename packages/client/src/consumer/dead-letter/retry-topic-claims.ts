// Gives an application's own consumer of a retry topic priority over the handlers that only empty that topic.
import { fullName, isRetryTopic, parentTopicOf } from "@pulsewire/protocol/internal";
import type { ClientContext, Closable } from "../../core/client-context.ts";
import { hasCode } from "../../util/has-code.ts";
import { sleep } from "../../util/sleep.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";

/** A handler leaves a retry topic that has delivered nothing for this long, although it has a backlog. */
export const IDLE_VISIT_MS = 3000;
/** Outlasts the idle visit of a handler in another process. */
const BUSY_WAIT_MS = IDLE_VISIT_MS + 2000;
const BUSY_RETRY_MS = 200;

type Subscription = Pick<ResolvedConsumerOptions<unknown>, "subscription" | "subscriptionType">;

/** An application's consumer of a retry topic, from before it subscribes until it ends. */
interface Claim extends Subscription {
  readonly topic: string;
  readonly context: ClientContext;
}

/** These cover the whole process, because a service can have several clients. */
const claims: Set<Claim> = new Set();
/** Each leaves the claimed topics, and resolves once it has. None rejects. */
export const claimListeners: Set<() => Promise<unknown>> = new Set();

/** Whether a handler with these options would lock one of the application's consumers out of the topic. */
export function isClaimed(topic: string, handler: Subscription, { serviceUrl }: ClientContext): boolean {
  return [...claims].some(
    ({ topic: claimed, subscription, subscriptionType: type, context }) =>
      claimed === topic &&
      subscription === handler.subscription &&
      (type !== handler.subscriptionType || type === "Exclusive") &&
      context.serviceUrl?.() === serviceUrl?.(),
  );
}

/**
 * Claims the retry topics that a consumer names, and tries again while a handler may be why one is busy. The handlers
 * of this process leave the topic. One in another process may stay, and the subscribe then fails with `CONSUMER_BUSY`.
 */
export async function subscribeWithClaims<C extends Closable>(
  { selection, subscription, subscriptionType }: Subscription & Pick<ResolvedConsumerOptions<unknown>, "selection">,
  context: ClientContext,
  signal: AbortSignal,
  subscribe: () => Promise<C>,
): Promise<C> {
  const named = selection.kind === "pattern" ? [] : selection.kind === "topic" ? [selection.topic] : selection.topics;
  const own = named
    .filter((topic) => isRetryTopic(topic, subscription))
    .map((topic): Claim => ({ topic: parentTopicOf(fullName(topic)), subscription, subscriptionType, context }));
  if (own.length === 0) return subscribe();
  const release = (): void => {
    for (const claim of own) claims.delete(claim);
  };
  for (const claim of own) claims.add(claim);
  try {
    const consumer = await retryWhileBusy(context, signal, subscribe);
    void consumer.ended.then(release);
    return consumer;
  } catch (error) {
    release();
    throw error;
  }
}

async function retryWhileBusy<C>(
  { clock, operationTimeoutMs }: ClientContext,
  signal: AbortSignal,
  subscribe: () => Promise<C>,
): Promise<C> {
  const left = Promise.all([...claimListeners].map((listener) => listener()));
  // A handler of this process first finishes its running calls.
  let endMs = clock.monotonicNow() + operationTimeoutMs;
  void left.then(() => {
    endMs = Math.min(endMs, clock.monotonicNow() + BUSY_WAIT_MS);
  });
  for (;;) {
    try {
      return await subscribe();
    } catch (error) {
      if (!hasCode(error, "CONSUMER_BUSY") || clock.monotonicNow() >= endMs) throw error;
    }
    await sleep(BUSY_RETRY_MS, clock, signal);
  }
}
