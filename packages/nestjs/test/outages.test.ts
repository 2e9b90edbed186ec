import { type DynamicModule, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientsModule } from "@nestjs/microservices";
import { EmbeddedBroker } from "@pulsewire/broker";
import { MessageId, type PulsarClient } from "@pulsewire/client";
import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { lastValueFrom, Subject } from "rxjs";
import { describe, expect, it, type TestContext, vi } from "vitest";
import {
  getPulsarClientToken,
  PulsarClientProxy,
  type PulsarContext,
  PulsarHealthIndicator,
  PulsarModule,
  PulsarRecord,
} from "../src/index.ts";
import { createProxy, createServer, listen } from "./support.ts";

/** Longer than the test timeout, so that only the timeout under test can end a call. */
const NEVER_MS = 3_600_000;
const TIMEOUT = { code: "TIMEOUT" };
const UNREACHABLE = { retryable: true };
const WAIT = { timeout: 20_000, interval: 5 };

function startApplication(...imports: DynamicModule[]) {
  @Module({ imports })
  class AppModule {}
  return NestFactory.createApplicationContext(AppModule, { logger: false, abortOnError: false });
}

describe.concurrent.for(["down", "silent"] as const)("while the broker is %s", (outage) => {
  async function setUp(test: TestContext) {
    const broker = await EmbeddedBroker.start();
    test.onTestFinished(() => broker.close());
    const { serviceUrl, faults } = broker;
    const client = { serviceUrl, operationTimeoutMs: NEVER_MS, logger: { ...silentLogger } };
    /** Starts the outage. The broker keeps its port, so that no other test can take it. */
    const fail = () => {
      if (outage === "silent") return faults.stall();
      faults.dropConnections();
      return faults.incoming("CONNECT", { times: Number.POSITIVE_INFINITY }).closeConnection();
    };
    const stored = async (topic: string) => (await broker.topics.get(topic).messages()).map(({ text }) => text);
    return { broker, client, shortTimeout: { ...client, operationTimeoutMs: 100 }, fail, stored };
  }

  it.for([false, true])("send() times out and recovers (eagerConnect: %s)", async (eagerConnect, test) => {
    const { client, fail, stored } = await setUp(test);
    const proxy = createProxy(test, { client, eagerConnect });
    const server = createServer(test, { client }, "prices", (data) => data);
    for (const round of [1, 2]) {
      const fault = fail();
      const listening = round === 1 ? listen(server) : undefined;
      await expect(
        lastValueFrom(proxy.send("prices", new PulsarRecord("late", { requestTimeoutMs: 50 }))),
      ).rejects.toThrow(/timed out after 50 ms .*prices: the broker has not confirmed the request/u);
      fault.remove();
      await listening;
      expect(await lastValueFrom(proxy.send("prices", round))).toBe(round);
      if (round === 1) expect(await stored("prices")).toEqual(["1"]);
    }
  });

  it("emit() and emitBatch() time out, and only waiting events are published on recovery", async (test) => {
    const { client, fail, stored } = await setUp(test);
    const fault = fail();
    const proxy = createProxy(test, { client, eagerConnect: true, producers: { late: { sendTimeoutMs: 50 } } });
    await expect(lastValueFrom(proxy.emit("late", 1))).rejects.toMatchObject(TIMEOUT);
    await expect(lastValueFrom(proxy.emitBatch("late", [2, 3]))).rejects.toMatchObject(TIMEOUT);
    for (const value of [1, 2, 3]) proxy.emit("orders", value);
    const closed = proxy.close();
    fault.remove();
    await closed;
    expect(await stored("orders")).toEqual(["1", "2", "3"]);
    expect(await stored("late").catch(() => [])).toEqual([]);
  });

  it("emit() on a connected producer times out, and a second close() also waits for events", async (test) => {
    const { client, fail, stored } = await setUp(test);
    const proxy = createProxy(test, { client, producers: { late: { sendTimeoutMs: 50 } } });
    await lastValueFrom(proxy.emit("orders", 1));
    // Under load, connecting can take longer than the timeout.
    await expect.poll(() => lastValueFrom(proxy.emit("late", 1)), WAIT).toBeDefined();
    const fault = fail();
    proxy.emit("orders", 2);
    const late = lastValueFrom(proxy.emit("late", 2));
    const own = proxy.unwrap<PulsarClient>();
    void proxy.close();
    const closed = proxy.close().then(() => own.state);
    await expect(late).rejects.toMatchObject(TIMEOUT);
    fault.remove();
    expect(await closed).toBe("closed");
    expect(await stored("orders")).toEqual(["1", "2"]);
  });

  it("a call's own sendTimeoutMs fails only that call, and says if its event may be stored", async (test) => {
    const { client, fail, stored } = await setUp(test);
    const proxy = createProxy(test, { client, producer: { sendTimeoutMs: NEVER_MS } });
    const withTimeout = (value: number) => new PulsarRecord(value, { sendTimeoutMs: 50 });
    await lastValueFrom(proxy.emit("orders", 1));
    const fault = fail();
    const waiting = lastValueFrom(proxy.emit("orders", 2));
    const unknown = { ...TIMEOUT, message: expect.stringMatching(/after 50 ms .* may still be stored$/u) };
    await expect(lastValueFrom(proxy.emit("orders", withTimeout(3)))).rejects.toMatchObject(unknown);
    await expect(lastValueFrom(proxy.emitBatch("orders", [4, withTimeout(5)]))).rejects.toMatchObject(unknown);
    await expect(lastValueFrom(proxy.emit("new", withTimeout(1)))).rejects.toThrow(/after 50 ms .*new$/u);
    fault.remove();
    await waiting;
    await lastValueFrom(proxy.emit("new", 2));
    expect(await stored("new")).toEqual(["2"]);
    expect(() => new PulsarRecord(1, { sendTimeoutMs: 0 })).toThrow("sendTimeoutMs must be from 1");
  });

  it("a reply stream continues after recovery, without gaps or duplicates", async (test) => {
    const { client, fail } = await setUp(test);
    const values = new Subject<number>();
    await listen(createServer(test, { client, drainTimeoutMs: 0 }, "prices", () => values));
    const received: number[] = [];
    const replies = createProxy(test, { client }).send<number>("prices", 0);
    const ended = replies.forEach((value) => void received.push(value));
    await expect.poll(() => values.observed, WAIT).toBe(true);
    values.next(1);
    await expect.poll(() => received, WAIT).toEqual([1]);
    const fault = fail();
    values.next(2);
    values.next(3);
    fault.remove();
    await expect.poll(() => received, WAIT).toEqual([1, 2, 3]);
    values.complete();
    await ended;
  });

  it.for<[string, (context: PulsarContext) => unknown]>([
    ["ack", (context) => context.ack()],
    ["nack", (context) => context.nack(100)],
    ["retryLater", (context) => context.retryLater(100)],
    ["deadLetter", (context) => context.deadLetter("invalid")],
  ])("a handler's %s() loses no event", async ([name, settle], test) => {
    const { broker, client, fail, stored } = await setUp(test);
    const server = createServer(test, { client, retry: { mode: "retryTopic" } }, "prices", () => {});
    let calls = 0;
    const handle = async (_: unknown, context: PulsarContext): Promise<void> => {
      if (++calls > 1) return;
      const fault = fail();
      const settled = settle(context);
      fault.remove();
      await settled;
    };
    server.addHandler("orders", handle, true);
    await listen(server);
    await lastValueFrom(createProxy(test, { client }).emit("orders", 1));
    if (name === "deadLetter") await expect.poll(() => stored("orders-s-DLQ"), WAIT).toEqual(["1"]);
    else await expect.poll(() => calls, WAIT).toBeGreaterThan(name === "ack" ? 0 : 1);
    await broker.topics.get("orders").waitForBacklog("s", 0);
  });

  it("a connected proxy and module close after operationTimeoutMs", async (test) => {
    const { shortTimeout: client, fail } = await setUp(test);
    const features = [{ producer: { topic: "orders" } }, { tableView: { topic: "orders", requireCompaction: false } }];
    const proxy = createProxy(test, { client });
    await listen(createServer(test, { client: { ...client, operationTimeoutMs: NEVER_MS } }, "prices", () => 1));
    // Under load, connecting can take longer than the timeout.
    await expect.poll(() => lastValueFrom(proxy.send("prices", 1)), WAIT).toBe(1);
    const app = await vi.waitFor(
      () => startApplication(PulsarModule.forRoot({ client }), PulsarModule.forFeature(features)),
      WAIT,
    );
    const clients = [proxy.unwrap<PulsarClient>(), app.get<PulsarClient>(getPulsarClientToken())];
    const fault = fail();
    await Promise.all([proxy.close(), app.close()]);
    expect(clients.map(({ state }) => state)).toEqual(["closed", "closed"]);
    fault.remove();
  });

  it("the proxy closes without waiting for calls that have timed out", async (test) => {
    const { client, fail } = await setUp(test);
    fail();
    const proxy = createProxy(test, { client, requestTimeoutMs: 50, producer: { sendTimeoutMs: 50 } });
    await expect(lastValueFrom(proxy.send("prices", 1))).rejects.toMatchObject(TIMEOUT);
    proxy.emit("orders", 1);
    await proxy.close();
  });

  it("connect() rejects only with eagerConnect, and recovers", async (test) => {
    const { client, shortTimeout, fail } = await setUp(test);
    const fault = fail();
    await createProxy(test, { client }).connect();
    const waiting = createProxy(test, { client, eagerConnect: true, requestTimeoutMs: 50 });
    await expect(waiting.connect()).rejects.toMatchObject(UNREACHABLE);
    const proxy = createProxy(test, { client: shortTimeout, eagerConnect: true });
    await expect(proxy.connect()).rejects.toMatchObject(UNREACHABLE);
    fault.remove();
    await expect.poll(() => proxy.connect(), { timeout: 20_000 }).toBe(proxy.unwrap());
  });

  it("listen(), eager clients and features stop the start-up", async (test) => {
    const { shortTimeout: client, fail } = await setUp(test);
    fail();
    const options = { client, eagerConnect: true };
    const topic = "orders";
    const features = [
      { producer: { topic } },
      { reader: { topic, startMessageId: MessageId.earliest } },
      { tableView: { topic } },
    ];
    const starts = [
      listen(createServer(test, { client }, topic, () => {})),
      startApplication(ClientsModule.register([{ name: "ORDERS", customClass: PulsarClientProxy, options }])),
      ...features.map((feature) =>
        startApplication(PulsarModule.forRoot({ client }), PulsarModule.forFeature([feature])),
      ),
    ];
    await Promise.all(starts.map((start) => expect(start).rejects.toMatchObject(UNREACHABLE)));
  });

  it("closing the server ends a listen() that is still retrying", async (test) => {
    const { client, fail } = await setUp(test);
    fail();
    const server = createServer(test, { client, startup: "retry" }, "prices", () => {});
    await Promise.all([expect(listen(server)).rejects.toThrow("the server is closed"), server.close()]);
  });

  it("the server closes after drainTimeoutMs, and the caller still gets a reply", async (test) => {
    const { client, fail } = await setUp(test);
    const failed = new Deferred<ReturnType<typeof fail>>();
    const server = createServer(test, { client, drainTimeoutMs: 20 }, "prices", (data) => {
      if (data === 2) failed.resolve(fail());
      return data;
    });
    await listen(server);
    const proxy = createProxy(test, { client });
    await lastValueFrom(proxy.send("prices", 1));
    const reply = lastValueFrom(proxy.send("prices", 2));
    const fault = await failed.promise;
    await server.close();
    fault.remove();
    await listen(createServer(test, { client }, "prices", (data) => data));
    expect(await reply).toBe(2);
  });

  it("isHealthy() times out and recovers, and isAlive() stays up", async (test) => {
    const { client, fail } = await setUp(test);
    const fault = fail();
    const app = await startApplication(PulsarModule.forRoot({ client }));
    test.onTestFinished(() => app.close());
    const health = app.get(PulsarHealthIndicator);
    expect(await health.isHealthy("pulsar", { timeoutMs: 50 })).toMatchObject({ pulsar: { status: "down" } });
    expect(await health.isAlive()).toEqual({ pulsar: { status: "up" } });
    fault.remove();
    // The next check may share a connection that the broker has already refused.
    await test.expect.poll(() => health.isHealthy(), WAIT).toEqual({ pulsar: { status: "up" } });
  });
});
