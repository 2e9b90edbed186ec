import { setImmediate as nextTurn } from "node:timers/promises";
import { type Client, type Consumer, type Message, MessageId, type Reader } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import { connectClient, receiveTexts, sendTexts, textsOf } from "../../../src/pulsar-client/connect-client.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";

const TEXTS = numbered(40);

type Handler = (messages: Message[]) => unknown;
/** Opens a consumer or reader, and passes its messages to `handle` until it closes. */
type Path = (client: Client, topic: string, subscription: string, handle: Handler) => Promise<Consumer | Reader>;

const fromStart = { subscriptionInitialPosition: "Earliest" } as const;
const batchReceivePolicy = { maxNumMessages: 2, timeoutMs: 20_000 };

async function loop(receive: () => Promise<Message | Message[]>, handle: Handler): Promise<void> {
  for (;;) {
    const received = await receive().catch((error: unknown) => {
      expect(error).toMatchObject({ result: "AlreadyClosed" });
    });
    if (!received) return;
    await handle([received].flat());
  }
}

function consumerLoop(receive: (consumer: Consumer) => Promise<Message | Message[]>): Path {
  return async (client, topic, subscription, handle) => {
    const consumer = await client.subscribe({ topic, subscription, batchReceivePolicy, ...fromStart });
    void loop(() => receive(consumer), handle);
    return consumer;
  };
}

function readerLoop(timeout?: number): Path {
  return async (client, topic, _, handle) => {
    const reader = await client.createReader({ topic, startMessageId: MessageId.earliest() });
    void loop(() => reader.readNext(timeout), handle);
    return reader;
  };
}

const toListener = (handle: Handler) => async (message: Message) => void (await handle([message]));

const consumerPaths: Record<string, Path> = {
  "receive()": consumerLoop((consumer) => consumer.receive()),
  "receive(timeout)": consumerLoop((consumer) => consumer.receive(20_000)),
  "batchReceive()": consumerLoop((consumer) => consumer.batchReceive()),
  "a consumer's listener": (client, topic, subscription, handle) =>
    client.subscribe({ topic, subscription, listener: toListener(handle), ...fromStart }),
};
const readerListener: Path = (client, topic, _, handle) =>
  client.createReader({ topic, startMessageId: MessageId.earliest(), listener: toListener(handle) });
const paths: Record<string, Path> = {
  ...consumerPaths,
  "readNext()": readerLoop(),
  "readNext(timeout)": readerLoop(20_000),
  "a reader's listener": readerListener,
};

async function publish(client: Client, topic: string, texts = TEXTS): Promise<void> {
  const producer = await client.createProducer({ topic });
  await Promise.all([sendTexts(producer, texts), producer.flush()]);
}

/** Resolves once the microtasks that are already due, and those that they queue, have run. */
const microtasksDone = (): Promise<void> => new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));

onEachBroker("pulsar-client: turns", (behaviour) => {
  for (const [name, open] of Object.entries(paths)) {
    behaviour(`gives each delivery by ${name} a callback of its own, across consumers and clients`, async (context) => {
      const [client, otherClient] = [connectClient(context), connectClient(context)];
      let isTurnTaken = false;
      let sharedTurns = 0;
      const received = await Promise.all(
        [client, client, otherClient].map(async (owner, index) => {
          const texts: string[] = [];
          await open(owner, context.topic, `s${index}`, (messages) => {
            if (isTurnTaken) sharedTurns += 1;
            isTurnTaken = true;
            void microtasksDone().then(() => (isTurnTaken = false));
            texts.push(...textsOf(messages));
          });
          return texts;
        }),
      );
      await publish(client, context.topic);
      await eventually(async () => expect(received).toEqual([TEXTS, TEXTS, TEXTS]));
      expect(sharedTurns).toBe(0);
    });

    behaviour(`delivers 300 queued messages by ${name} in at most 55 turns of the event loop`, async (context) => {
      const client = connectClient(context);
      const texts = numbered(300);
      const received: string[] = [];
      let turns = 0;
      let isCounted = false;
      await open(client, context.topic, "s", (messages) => {
        received.push(...textsOf(messages));
        if (isCounted) return;
        turns += 1;
        isCounted = true;
        setImmediate(() => (isCounted = false));
      });
      await publish(client, context.topic, texts);
      await eventually(async () => expect(received).toEqual(texts));
      expect(turns).toBeLessThanOrEqual(55);
    });

    behaviour(`delivers no earlier message by ${name} after a seek`, async (context) => {
      const client = connectClient(context);
      const events: string[] = [];
      const source = await open(client, context.topic, "s", (messages) => {
        if (events.length === 0) void source.seek(MessageId.earliest()).then(() => events.push("moved"));
        events.push(...textsOf(messages));
      });
      await publish(client, context.topic);
      await eventually(async () => {
        const texts = events.filter((event) => event !== "moved");
        const before = texts.length - TEXTS.length;
        expect(texts).toEqual([...TEXTS.slice(0, before), ...TEXTS]);
        expect(events.indexOf("moved")).toBeGreaterThanOrEqual(before);
      });
    });
  }

  for (const [name, open] of Object.entries({ ...consumerPaths, "a reader's listener": readerListener })) {
    for (const closed of ["its own", "the client's"]) {
      behaviour(`delivers nothing by ${name} after ${closed} close(), and loses nothing`, async (context) => {
        const { topic } = context;
        const client = connectClient(context);
        const handled: Message[] = [];
        let handledAtClose = 0;
        let closing: Promise<null> | undefined;
        const source = await open(client, topic, "s", (messages) => {
          // This runs while the next message waits for its turn.
          if (handled.length === 0) setImmediate(close);
          handled.push(...messages);
        });
        function close(): void {
          handledAtClose = handled.length;
          closing = (closed === "its own" ? source : client).close();
        }
        await publish(connectClient(context), topic);
        await eventually(async () => expect(closing).toBeDefined());
        await closing;
        await nextTurn();
        expect(textsOf(handled)).toEqual(TEXTS.slice(0, handledAtClose));
        const next = await connectClient(context).subscribe({ topic, subscription: "s", ...fromStart });
        expect(await receiveTexts(next, TEXTS.length)).toEqual(TEXTS);
      });
    }
  }

  for (const [name, open] of Object.entries(consumerPaths)) {
    behaviour(`delivers nothing by ${name} once unsubscribe() has closed the consumer`, async (context) => {
      const client = connectClient(context);
      const states: boolean[] = [];
      let unsubscribing: Promise<null> | undefined;
      const consumer = (await open(client, context.topic, "s", () => {
        states.push(consumer.isConnected());
        unsubscribing ??= consumer.unsubscribe();
      })) as Consumer;
      await publish(client, context.topic);
      await eventually(async () => expect(unsubscribing).toBeDefined());
      await unsubscribing;
      await nextTurn();
      expect(states).not.toContain(false);
    });
  }

  behaviour("keeps the order of concurrent receives, and loses nothing to their timeouts", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const texts: string[] = [];
    const poll = async (): Promise<void> => {
      while (texts.length < TEXTS.length) {
        await consumer.receive(1).then(
          (message) => texts.push(...textsOf([message])),
          (error: unknown) => expect(error).toMatchObject({ result: "TimeOut" }),
        );
      }
    };
    await Promise.all([poll(), poll(), poll(), publish(client, topic)]);
    expect(texts).toEqual(TEXTS);
  });
});
