import { MessageId } from "@pulsewire/pulsar-client";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

type Context = BehaviourContext<BrokerUnderTest>;

export interface Closable {
  close(): Promise<unknown>;
}

/** A receiver that the application calls. Each call takes one message. */
export interface Source extends Closable {
  next(signal?: AbortSignal): Promise<unknown>;
}

/** Each way reads the topic from its start, on a subscription of its own. */
const subscribing = ({ topic }: Context) =>
  ({ topic, subscription: crypto.randomUUID(), subscriptionInitialPosition: "Earliest" }) as const;
const reading = ({ topic }: Context) => ({ topic, startMessageId: "earliest" }) as const;
const readingAsDropIn = ({ topic }: Context) => ({ topic, startMessageId: MessageId.earliest() });
/** With the default timeout, a slow broker would give an empty batch. */
const batchReceivePolicy = { maxNumMessages: 1, timeoutMs: 30_000 };

const consumer = (context: Context) => context.connect().subscribe({ ...subscribing(context), batchReceivePolicy });
const reader = (context: Context) => context.connect().createReader(reading(context));
const dropInConsumer = (context: Context) =>
  connectClient(context).subscribe({ ...subscribing(context), batchReceivePolicy });
const dropInReader = (context: Context) => connectClient(context).createReader(readingAsDropIn(context));
const webSocketReader = (context: Context) => connectWebSocket(context).createReader(reading(context));
const webSocketConsumer = (context: Context) => connectWebSocket(context).subscribe(subscribing(context));

function source<R extends Closable>(
  open: (context: Context) => Promise<R>,
  next: (receiver: R, signal?: AbortSignal) => Promise<unknown>,
) {
  return async (context: Context): Promise<Source> => {
    const receiver = await open(context);
    return { next: (signal) => next(receiver, signal), close: () => receiver.close() };
  };
}

/** Starts a new iteration each time, as a loop around `for await` does once that has ended. */
export async function iterate(
  receiver: { messages(options: { signal: AbortSignal | undefined }): AsyncIterable<unknown> },
  signal?: AbortSignal,
): Promise<unknown> {
  for await (const message of receiver.messages({ signal })) return message;
  throw new Error("the iteration has ended");
}

export const SOURCES = {
  "receive()": source(consumer, (own, signal) => own.receive({ signal })),
  "batchReceive()": source(consumer, (own, signal) => own.batchReceive({ signal })),
  "a consumer's iterator": source(consumer, iterate),
  "receive() with an interceptor": source(
    (context) =>
      context.connect().subscribe({ ...subscribing(context), interceptors: [{ beforeConsume: (_, own) => own }] }),
    (own, signal) => own.receive({ signal }),
  ),
  "readNext()": source(reader, (own, signal) => own.readNext({ signal })),
  "readNext() after hasMessageAvailable()": source(reader, async (own, signal) => {
    await own.hasMessageAvailable({ signal });
    return own.readNext({ signal });
  }),
  "a reader's iterator": source(reader, iterate),
  "the drop-in's receive()": source(dropInConsumer, (own) => own.receive(30_000)),
  "the drop-in's batchReceive()": source(dropInConsumer, (own) => own.batchReceive()),
  "the drop-in's readNext()": source(dropInReader, (own) => own.readNext(30_000)),
  "a WebSocket consumer's receive()": source(webSocketConsumer, (own, signal) => own.receive({ signal })),
  "a WebSocket consumer's iterator": source(webSocketConsumer, iterate),
  "a WebSocket reader's readNext()": source(webSocketReader, (own, signal) => own.readNext({ signal })),
  "a WebSocket reader's iterator": source(webSocketReader, iterate),
};

/** The receivers that call the application. */
export const LISTENERS: Record<string, (context: Context, call: () => void) => Promise<Closable>> = {
  "a messageListener": (context, call) =>
    context.connect().subscribe({ ...subscribing(context), messageListener: call }),
  "a messageListener whose messages wait for their key": (context, call) =>
    context.connect().subscribe({
      ...subscribing(context),
      subscriptionType: "Key_Shared",
      listenerConcurrency: 100,
      // The later messages leave the queue while the first call waits.
      messageListener: () => Promise.resolve().then(call),
    }),
  "a readerListener": (context, call) => context.connect().createReader({ ...reading(context), readerListener: call }),
  "a worker": (context, call) => context.connect().createWorker({ ...subscribing(context), handler: call }),
  "the drop-in's consumer listener": (context, call) =>
    connectClient(context).subscribe({ ...subscribing(context), listener: call }),
  "the drop-in's reader listener": (context, call) =>
    connectClient(context).createReader({ ...readingAsDropIn(context), listener: call }),
};
