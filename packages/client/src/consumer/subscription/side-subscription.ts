import { type CommandSubscribe, encodeCommand, type MessageIdData, SubType } from "@pulsewire/protocol";
import { Deferred, untilAborted } from "@pulsewire/protocol/internal";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { PulsarError } from "../../errors.ts";
import { hasCode } from "../../util/has-code.ts";
import { crypto } from "../../util/on-demand.cjs";
import { sleep } from "../../util/sleep.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { MessageFrame } from "../receiving/entry-decoder.ts";

/** Much longer than a side subscription normally lasts. */
const SLOT_WAIT_MS = 250;
const NO_SLOT = /Topic reached max|maximum number of subscriptions|Active subscription type of 'Exclusive'/;

/** Starts with the subscription's name, because a namespace may require its prefix. */
export function sideSubscriptionName(subscription: string, suffix: string = crypto().randomUUID()): string {
  return `${subscription}-temporary-${suffix}`;
}

/** Whether a non-durable subscription is one of a client's brief checks. */
export function isSideSubscription(name: string): boolean {
  return /-temporary-(?:check|[\da-f-]{36})$/.test(name);
}

/** Runs `use` with a temporary subscription that starts at an entry. The consumer's own subscription is not affected. */
export async function withSideSubscription<R>(
  partition: PartitionContext<unknown>,
  connection: Connection,
  { ledgerId, entryId }: MessageIdData,
  use: (consumerId: number) => Promise<R>,
  fields: Partial<CommandSubscribe> = {},
  request: RequestOptions = { ...partition.errorContext, signal: partition.signal },
): Promise<R> {
  const { context, errorContext, options } = partition;
  const consumerId = context.nextConsumerId();
  const subscribe = {
    topic: options.topic,
    subscription: sideSubscriptionName(partition.subscriptionName.current),
    subType: SubType.Exclusive,
    durable: false,
    startMessageId: { ledgerId, entryId, batchIndex: 0 },
    ...fields,
    consumerId,
  };
  try {
    await connection.request("SUBSCRIBE", subscribe, request);
    return await use(consumerId);
  } finally {
    connection.detachConsumer(consumerId);
    connection.request("CLOSE_CONSUMER", { consumerId }, errorContext).catch(() => {});
  }
}

/** Returns the first entry of a side subscription, or undefined if none arrives. */
export function readFirstEntry(
  { clock }: PartitionContext<unknown>,
  connection: Connection,
  consumerId: number,
  {
    signal,
    timeoutMs,
    onClosedByBroker,
  }: { readonly signal: AbortSignal; readonly timeoutMs: number; readonly onClosedByBroker?: () => void },
): Promise<MessageFrame | undefined> {
  const result = new Deferred<MessageFrame | undefined>();
  const giveUp = (): void => result.resolve(undefined);
  const timer = clock.setTimeout(giveUp, timeoutMs);
  connection.attachConsumer(consumerId, {
    onMessage: (message, buffer, start, end) => result.resolve({ message, buffer, start, end }),
    onClosedByBroker: onClosedByBroker ?? giveUp,
    onTopicMigrated: () => {},
    onConnectionClosed: giveUp,
    onActiveConsumerChange: () => {},
    onReachedEndOfTopic: giveUp,
  });
  connection.write(encodeCommand("FLOW", { consumerId, messagePermits: 1 }));
  return untilAborted(signal, () => result.promise).finally(() => clock.clearTimeout(timer));
}

/** Whether the broker has refused a subscription because the topic has no room for it. */
export function isSlotTaken(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && NO_SLOT.test(error.message);
}

/** Whether a policy allows only the consumer's own subscription, so that another attempt would fail too. */
export function isRefusedByPolicy(error: unknown): boolean {
  return isSlotTaken(error) || hasCode(error, "NOT_ALLOWED") || hasCode(error, "AUTHORIZATION");
}

/** Subscribes once more after a refusal that any client's side subscription may have caused. */
export async function retryIfSlotTaken<R>(
  { clock }: PartitionContext<unknown>,
  signal: AbortSignal,
  subscribe: () => Promise<R>,
): Promise<R> {
  try {
    return await subscribe();
  } catch (error) {
    if (!isSlotTaken(error)) throw error;
    await sleep(SLOT_WAIT_MS, clock, signal);
    return subscribe();
  }
}
