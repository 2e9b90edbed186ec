import {
  type ClientOptions,
  type Consumer,
  type Message,
  PulsarWebSocketClient,
  type Reader,
} from "@pulsewire/websocket";
import type { BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";

/** Timeout for an expected message. */
const receiveTimeoutMs = 20_000;

/** Creates a WebSocket client, by default for the broker under test, and closes it when the test ends. */
export function connectWebSocket(
  context: BehaviourContext<BehaviourBroker & { readonly adminUrl: string }>,
  options: Partial<ClientOptions> = {},
): PulsarWebSocketClient {
  const serviceUrl = context.broker.adminUrl.replace(/^http/u, "ws");
  const client = new PulsarWebSocketClient({ serviceUrl, ...options });
  context.onEnd(() => client.close({ drain: false }));
  return client;
}

export async function take<T>(from: Consumer<T> | Reader<T>, count: number): Promise<Message<T>[]> {
  const options = { timeoutMs: receiveTimeoutMs };
  const messages: Message<T>[] = [];
  while (messages.length < count) {
    messages.push(await ("receive" in from ? from.receive(options) : from.readNext(options)));
  }
  return messages;
}

export function values<T>(messages: readonly Message<T>[]): T[] {
  return messages.map(({ value }) => value);
}
