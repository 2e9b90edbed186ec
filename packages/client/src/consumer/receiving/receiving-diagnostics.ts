import type { Message } from "../../message.ts";
import {
  type ListenerDiagnostics,
  listenerEnd,
  listenerStart,
  type ReceiveDiagnostics,
  receiveEnd,
  receiveStart,
} from "../../monitoring/channels.ts";
import { diagnosedConsumer } from "../acknowledgement/acknowledgement-diagnostics.ts";
import type { Consumer } from "../consumer.ts";
import type { MessageListener } from "./message-listener.ts";

export interface DiagnosedReceiver {
  readonly consumer: Pick<Consumer<never>, "topic" | "subscription" | "name">;
  readonly isDurable: boolean;
}

/** Check this first to avoid the overhead of {@link diagnosedReceive}. */
export function isReceiveObserved(): boolean {
  return receiveStart.hasSubscribers || receiveEnd.hasSubscribers;
}

/** Publishes start and end events around a receive. */
export function diagnosedReceive<R>(
  { consumer, isDurable }: DiagnosedReceiver,
  isBatch: boolean,
  receive: () => Promise<R>,
  toMessages: (received: R) => readonly Message<unknown>[],
): Promise<R> {
  const diagnostics: ReceiveDiagnostics = { ...diagnosedConsumer(consumer), isDurable, isBatch };
  receiveStart.publish(diagnostics);
  const received = receive();
  received.then(
    (result) => receiveEnd.publish(Object.assign(diagnostics, { messages: toMessages(result) })),
    (error: unknown) => receiveEnd.publish(Object.assign(diagnostics, { error })),
  );
  return received;
}

/** Calls the listener and publishes start and end events if there are subscribers. */
export function callListener<T>(
  listener: MessageListener<T>,
  message: Message<T>,
  consumer: Consumer<T>,
): void | Promise<void> {
  if (!listenerStart.hasSubscribers && !listenerEnd.hasSubscribers) return listener(message, consumer);
  const diagnostics: ListenerDiagnostics = {
    ...diagnosedConsumer(consumer),
    topic: message.topic,
    message,
    call: () => listener(message, consumer),
  };
  const onFailed = (error: unknown): void => listenerEnd.publish(Object.assign(diagnostics, { error }));
  listenerStart.publish(diagnostics);
  try {
    const outcome = diagnostics.call();
    if (outcome === undefined) listenerEnd.publish(diagnostics);
    else Promise.resolve(outcome).then(() => listenerEnd.publish(diagnostics), onFailed);
    return outcome;
  } catch (error) {
    onFailed(error);
    throw error;
  }
}
