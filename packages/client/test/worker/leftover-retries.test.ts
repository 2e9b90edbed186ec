import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { AuthorizationError, TopicNotFoundError } from "../../src/errors.ts";
import { createWorker } from "../../src/worker/consumer-worker.ts";
import { planWorker } from "../../src/worker/worker-options.ts";
import { FakeConsumerConnection } from "../consumer/fake-consumer-connection.ts";
import { full, TopicsFixture } from "../consumer/multi-topics/topics-fixture.ts";
import { outcome } from "../test-kit.ts";

const RETRY = "t-s-RETRY";

/** @param answer the broker's reply to a lookup of the retry topic */
async function start(answer: (signal?: AbortSignal) => Promise<number>, fixture = new TopicsFixture()) {
  const [warn, lookUp] = [vi.fn(), vi.fn(answer)];
  fixture.context.lookup.partitions = async (topic, options) => (topic === full(RETRY) ? lookUp(options?.signal) : 0);
  const backlog = { msgBacklog: 1 };
  const { prepare } = fixture;
  fixture.prepare = (topic, connection) => {
    prepare(topic, connection);
    connection.answers.set("CONSUMER_STATS", () => backlog);
  };
  const options = { topic: "t", subscription: "s", retry: { mode: "nack" }, handler() {} } as const;
  const context = { ...fixture.context, logger: { ...silentLogger, warn } };
  const worker = await createWorker(planWorker(options), context, new AbortController().signal, {} as never);
  onTestFinished(() => worker.close());
  const wait = async (minutes: number): Promise<void> => {
    await outcome(Promise.resolve());
    await fixture.clock.advance(minutes * 60_000);
    await outcome(Promise.resolve());
  };
  await wait(0);
  return { fixture, worker, warn, lookUp, wait, backlog };
}

it("starts and closes without waiting for the lookup of the retry topic", async () => {
  const { worker, lookUp } = await start(
    (signal) => new Promise((_, reject) => signal?.addEventListener("abort", reject)),
  );
  expect([worker.state, lookUp.mock.calls.length]).toEqual(["ready", 1]);
  await worker.close();
});

it("finds a retry topic that is created later, and leaves it silently when it is deleted", async () => {
  const { fixture, worker, warn, lookUp, wait } = await start(() => Promise.reject(new TopicNotFoundError("missing")));
  lookUp.mockResolvedValue(0);
  await wait(1);
  expect(fixture.attached).toEqual(["t", RETRY]);
  fixture.forbid(RETRY);
  fixture.of(RETRY).close();
  await wait(2);
  expect([worker.state, fixture.attached, warn.mock.calls]).toEqual(["ready", ["t"], []]);
});

it("leaves an empty retry topic, and visits it less and less often, but every minute", async () => {
  const { fixture, wait, backlog } = await start(async () => 0);
  backlog.msgBacklog = 0;
  const visitsInMinute = async (): Promise<number> => {
    const before = fixture.all.length;
    for (let second = 0; second < 60; second++) await wait(1 / 60);
    return fixture.all.length - before;
  };
  expect([await visitsInMinute(), await visitsInMinute(), await visitsInMinute()]).toEqual([6, 1, 1]);
  expect(fixture.attached).toEqual(["t"]);
});

it("leaves a retry topic whose backlog is not due", async () => {
  const { fixture, wait } = await start(async () => 0);
  for (let second = 0; second < 4; second++) await wait(1 / 60);
  expect(fixture.attached).toEqual(["t"]);
});

it("stays away while the application has its own consumer of the retry topic", async () => {
  const { fixture, wait } = await start(async () => 0);
  const own = await fixture.subscribe({ topic: RETRY });
  const connections = fixture.all.length;
  await wait(3);
  expect([fixture.attached, fixture.all.length]).toEqual([["t", RETRY], connections]);
  await own.close();
  await wait(1);
  expect(fixture.all.length).toBeGreaterThan(connections);
});

it("asks once an hour, without a warning, if the role has no grant on the retry topic", async () => {
  const { warn, lookUp, wait } = await start(() => Promise.reject(new AuthorizationError("no grant")));
  for (let minute = 0; minute < 61; minute++) await wait(1);
  expect([lookUp.mock.calls.length, warn.mock.calls]).toEqual([2, []]);
});

it("warns once if the retry topic exists and may not be consumed", async () => {
  const fixture = new TopicsFixture();
  fixture.forbid(RETRY, new AuthorizationError("no grant"));
  const { warn, wait } = await start(async () => 0, fixture);
  await wait(2);
  expect(warn.mock.calls).toMatchObject([[expect.stringContaining(RETRY), { code: "PULSEWIRE_RETRIES_STRANDED" }]]);
});

it("asks a broker that would create the retry topic only if it lists it", async () => {
  const fixture = new TopicsFixture();
  const connection = Object.assign(new FakeConsumerConnection(), { features: {} });
  fixture.context = { ...fixture.context, serviceConnector: { connect: async () => connection } };
  const { lookUp, wait } = await start(async () => 1, fixture);
  expect(lookUp).not.toHaveBeenCalled();
  fixture.topics = [full(`${RETRY}-partition-0`)];
  await wait(1);
  expect(fixture.attached).toEqual(["t", `${RETRY}-partition-0`]);
});
