import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { batch, single } from "../../consumer/entries.ts";
import { start } from "../../worker/worker-fixture.ts";

it("counts a batch as one call, and starts a partial batch after maxWaitMs", async () => {
  const release = new Deferred<void>();
  const batches: string[] = [];
  const handler = (values: string[]): Promise<void> => {
    batches.push(values.join());
    return release.promise;
  };
  const { advance } = await start(["a", "b", "c", "d", "e"], { batch: { maxMessages: 2 }, handler });
  await advance(500);
  expect(batches).toEqual(["a,b"]);
  release.resolve();
  await advance(99);
  expect(batches).toEqual(["a,b", "c,d"]);
  await advance(1);
  expect(batches).toEqual(["a,b", "c,d", "e"]);
});

describe("a batch that is due while the handler is busy", () => {
  /** Leaves a call running for `first`, and a due batch with "b". */
  async function startBusy(first: string, options: object = {}) {
    const release = new Deferred<void>();
    const batches: string[] = [];
    const handler = (values: string[]): Promise<void> => {
      batches.push(values.join());
      return release.promise;
    };
    const { worker, connection, advance } = await start([first], { batch: { maxMessages: 5 }, handler, ...options });
    await advance(100);
    connection.deliver(single(1, "b"));
    await advance(100);
    const addAfter = async (ms: number, texts = ["c"]): Promise<void> => {
      await advance(ms);
      connection.deliver(batch(2, texts));
      await advance(0);
    };
    const endCall = async (): Promise<string[]> => {
      release.resolve();
      await advance(1);
      return batches.slice(1);
    };
    return { worker, addAfter, endCall };
  }

  it("keeps filling, and starts as soon as the call ends", async () => {
    const { addAfter, endCall } = await startBusy("a");
    await addAfter(900);
    expect(await endCall()).toEqual(["b,c"]);
  });

  it("runs before the single calls of a batch that fails", async () => {
    const release = new Deferred<void>();
    const batches: string[] = [];
    const handler = (values: string[]): Promise<void> | undefined =>
      batches.push(values.join()) === 1 ? release.promise : undefined;
    const options = { batch: { maxMessages: 5 }, retry: { maxAttempts: 1 }, handler };
    const { connection, advance } = await start(["a", "b"], options);
    await advance(100);
    connection.deliver(single(2, "c"));
    await advance(100);
    release.reject(new Error("one of them is invalid"));
    await advance(1);
    expect(batches).toEqual(["a,b", "c", "a", "b"]);
  });

  it("stops filling after a second", async () => {
    const { addAfter, endCall } = await startBusy("a");
    await addAfter(1001);
    expect(await endCall()).toEqual(["b"]);
  });

  it("does not keep filling once the worker holds half its byte limit", async () => {
    const { addAfter, endCall } = await startBusy("a".repeat(500), { consumer: { receiverQueueSizeBytes: 1000 } });
    await addAfter(10);
    expect(await endCall()).toEqual(["b"]);
  });

  it("stops filling when it reaches half the byte limit", async () => {
    const { addAfter, endCall } = await startBusy("a", { consumer: { receiverQueueSizeBytes: 4000 } });
    await addAfter(10, ["c".repeat(2000), "d"]);
    expect(await endCall()).toEqual([`b,${"c".repeat(2000)}`]);
  });

  it("is left to the broker if the worker closes", async () => {
    const { worker, addAfter, endCall } = await startBusy("a");
    await addAfter(10);
    void worker.close();
    expect(await endCall()).toEqual([]);
  });
});
