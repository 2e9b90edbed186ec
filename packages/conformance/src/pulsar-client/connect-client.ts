import Pulsar from "@pulsewire/pulsar-client";
import type { BehaviourBroker, BehaviourContext } from "../suite/behaviour-context.ts";

/** Creates a `pulsar-client` client and closes it after the test, if it is still open. */
export function connectClient(
  context: BehaviourContext<BehaviourBroker>,
  config: Partial<Pulsar.ClientConfigBase> & { readonly serviceUrl?: string } = {},
): Pulsar.Client {
  const client = new Pulsar.Client({ serviceUrl: context.broker.serviceUrl, ...config });
  context.onEnd(() => client.close().catch(ignoreAlreadyClosed));
  return client;
}

export function textsOf(messages: readonly Pulsar.Message[]): string[] {
  return messages.map((message) => message.getData().toString());
}

export async function receiveTexts(consumer: Pick<Pulsar.Consumer, "receive">, count: number): Promise<string[]> {
  const messages: Pulsar.Message[] = [];
  while (messages.length < count) messages.push(await consumer.receive(20_000));
  return textsOf(messages);
}

/** Sends the strings concurrently and waits for all receipts. */
export async function sendTexts(producer: Pulsar.Producer, texts: readonly string[]): Promise<Pulsar.MessageId[]> {
  return await Promise.all(texts.map((text) => producer.send({ data: Buffer.from(text) })));
}

function ignoreAlreadyClosed(error: unknown): void {
  if ((error as Partial<Pulsar.ResultError>).result !== "AlreadyClosed") throw error;
}
