import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { connectClient } from "../../src/pulsar-client/connect-client.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered } from "../../src/suite/receiving.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { iterate, LISTENERS, SOURCES } from "./ways-to-receive.ts";

type Context = BehaviourContext<BrokerUnderTest>;

const BACKLOG = 8;
/** Longer than a time slice. */
const WORK_MS = 21;

const work = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WORK_MS);

/** Returns a function that tells the current turn of the event loop. */
function countTurns(context: Context): () => number {
  let turn = 0;
  let immediate = setImmediate(function count() {
    turn += 1;
    immediate = setImmediate(count);
  });
  context.onEnd(async () => clearImmediate(immediate));
  return () => turn;
}

/** Synchronous work for each message of the backlog. `done` resolves with the most calls in one turn. */
function busyHandler(context: Context) {
  const currentTurn = countTurns(context);
  const turns: number[] = [];
  const done = new Deferred<number>();
  const call = (): void => {
    turns.push(currentTurn());
    work();
    if (turns.length < BACKLOG) return;
    done.resolve(Math.max(...turns.map((turn) => turns.filter((other) => other === turn).length)));
  };
  return { call, done: done.promise };
}

/** Publishes one batch, so that it fills the receiver queue at once. */
async function fill({ connect, topic }: Context, keyOf = (_: string) => "k"): Promise<void> {
  await using producer = await connect().createProducer({ topic });
  await producer.sendMany(numbered(BACKLOG).map((text) => ({ value: Buffer.from(text), key: keyOf(text) })));
}

/** Calls `call` as a loop that catches its errors does. */
async function expectLaterRefusals(context: Context, call: () => Promise<unknown>): Promise<void> {
  const currentTurn = countTurns(context);
  const turnOfRefusal = () => call().then(() => expect.unreachable(), currentTurn);
  const turns = [await turnOfRefusal(), await turnOfRefusal(), await turnOfRefusal()];
  expect(new Set(turns).size).toBe(turns.length);
}

onEachBroker("the event loop", (behaviour) => {
  for (const [way, open] of Object.entries(SOURCES)) {
    behaviour(`runs while a loop works through a backlog with ${way}, and after each refusal`, async (context) => {
      await fill(context);
      const source = await open(context);
      const { call, done } = busyHandler(context);
      for (let count = 0; count < BACKLOG; count++) {
        await source.next();
        call();
      }
      expect(await done).toBe(1);

      if (!way.includes("drop-in")) await expectLaterRefusals(context, () => source.next(AbortSignal.abort()));
      await source.close();
      await expectLaterRefusals(context, () => source.next());
    });
  }

  for (const [way, start] of Object.entries(LISTENERS)) {
    behaviour(`runs while ${way} works through a backlog`, async (context) => {
      await fill(context);
      const { call, done } = busyHandler(context);
      await start(context, call);
      expect(await done).toBe(1);
    });

    behaviour(`runs once before ${way} is called, so its creator has the result`, async (context) => {
      // One partition's backlog arrives while the others still subscribe.
      await context.admin.topics.createPartitionedTopic(context.topic, BACKLOG);
      await fill(context, (text) => text);
      for (let round = 0; round < 3; round++) {
        let isStarted = false;
        const firstCall = new Deferred<boolean>();
        const receiver = await start(context, () => firstCall.resolve(isStarted));
        isStarted = true;
        expect(await firstCall.promise).toBe(true);
        await receiver.close();
      }
    });
  }

  behaviour("runs while a loop works through a table view's changes", async (context) => {
    const view = await context.connect().createTableView({ topic: context.topic, requireCompaction: false });
    const changes = view.changes();
    await fill(context, (text) => text);
    await view.refresh();
    const { call, done } = busyHandler(context);
    for (let count = 0; count < BACKLOG; count++) {
      await changes.next();
      call();
    }
    expect(await done).toBe(1);
    await view.close();
    await expectLaterRefusals(context, () => iterate({ messages: () => view.changes() }));
  });

  behaviour("runs while a loop polls an empty topic without waiting", async (context) => {
    const { connect, topic } = context;
    const now = { timeoutMs: 0 };
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    const reader = await connect().createReader({ topic, startMessageId: "earliest" });
    const page = await connectWebSocket(context).subscribe({ topic, subscription: "page" });
    const pageReader = await connectWebSocket(context).createReader({ topic, startMessageId: "earliest" });
    const polls = {
      "receive()": () => consumer.receive(now),
      "batchReceive()": () => consumer.batchReceive(now),
      "readNext()": () => reader.readNext(now),
      "a WebSocket consumer's receive()": () => page.receive(now),
      "a WebSocket reader's readNext()": () => pageReader.readNext(now),
    };
    const currentTurn = countTurns(context);
    for (const [way, poll] of Object.entries(polls)) {
      const first = currentTurn();
      for (let call = 0; call < 4; call++) {
        await poll().catch(() => {});
        work();
      }
      expect(currentTurn(), way).toBeGreaterThan(first);
    }
  });

  behaviour("runs after each refusal of a loop that subscribes again", async (context) => {
    const options = { topic: context.topic, subscription: "s" };
    const signal = AbortSignal.abort();
    await expectLaterRefusals(context, () => context.connect().subscribe(options, { signal }));
    await expectLaterRefusals(context, () => connectWebSocket(context).subscribe(options, { signal }));
    for (const client of [context.connect(), connectClient(context), connectWebSocket(context)]) {
      await client.close();
      await expectLaterRefusals(context, () => client.subscribe(options));
      if ("newTransaction" in client) await expectLaterRefusals(context, () => client.newTransaction());
    }
  });

  behaviour("runs after each refusal of a call that asks for more messages", async (context) => {
    const { admin, connect, topic } = context;
    const signal = AbortSignal.abort();
    const partitioned = context.newTopic();
    await admin.topics.createPartitionedTopic(partitioned, 2);
    for (const options of [{ topic: partitioned }, { topic, keyHashRanges: [{ start: 0, end: 9 }] }]) {
      const reader = await connect().createReader({ ...options, startMessageId: "earliest" });
      await expectLaterRefusals(context, () => reader.hasMessageAvailable({ signal }));
      await reader.close();
      await expectLaterRefusals(context, () => reader.hasMessageAvailable());
    }
    const listening = await connect().subscribe({ topic, subscription: "s", messageListener() {} });
    await expectLaterRefusals(context, () => listening.receive());
    await expectLaterRefusals(context, () => listening.batchReceive());
    const webSocket = await connectWebSocket(context).createReader({ topic, startMessageId: "earliest" });
    await webSocket.close();
    await expectLaterRefusals(context, () => webSocket.isEndOfTopic());
  });
});
