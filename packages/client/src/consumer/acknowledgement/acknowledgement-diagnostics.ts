import type { Channel } from "node:diagnostics_channel";
import type { MessageId } from "@pulsewire/protocol";
import type { Message } from "../../message.ts";
import type { AcknowledgedDiagnostics, ReceivedDiagnostics } from "../../monitoring/channels.ts";
import type { Acknowledgeable, Consumer } from "../consumer.ts";

export function diagnosedConsumer<T>(
  consumer: Pick<Consumer<T>, "topic" | "subscription" | "name">,
): Omit<ReceivedDiagnostics, "message"> {
  return { topic: consumer.topic, subscription: consumer.subscription, consumerName: consumer.name };
}

/** Publishes one event per acknowledged or negatively acknowledged message. */
export function publishAcknowledged<T>(
  channel: Channel,
  consumer: Pick<Consumer<T>, "topic" | "subscription" | "name">,
  messages: Acknowledgeable<T>,
  isCumulative: boolean,
): void {
  const list = Array.isArray(messages) ? (messages as readonly (Message<T> | MessageId)[]) : [messages];
  for (const message of list) {
    const event = { ...diagnosedConsumer(consumer), message, isCumulative };
    channel.publish(event satisfies Omit<AcknowledgedDiagnostics, "message"> & { readonly message: unknown });
  }
}
