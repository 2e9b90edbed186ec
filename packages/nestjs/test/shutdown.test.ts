import { once } from "node:events";
import { Agent, get, type IncomingMessage, type ServerResponse } from "node:http";
import { Controller, Get, Global, Inject, Logger, Module, Res } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import type { Producer, PulsarClient } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { firstValueFrom } from "rxjs";
import { afterAll, beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import {
  getProducerToken,
  getPulsarClientToken,
  type PulsarContext,
  PulsarModule,
  PulsarServer,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

function spyOnWarnings(test: TestContext): () => string {
  const warn = vi.spyOn(Logger.prototype, "warn").mockImplementation(() => {});
  test.onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.map(([text]) => String(text)).join("\n");
}

describe("a closing application", () => {
  /** Starts a hybrid application whose route leaves its responses to the test. */
  async function start(test: TestContext, drainTimeoutMs = 600_000) {
    const client = { serviceUrl: pulsar.serviceUrl };
    const destroyed = new Deferred<void>();
    let arrived = new Deferred<ServerResponse>();
    @Controller()
    class Routes {
      @Get()
      route(@Res() response: ServerResponse): void {
        arrived.resolve(response);
      }

      onModuleDestroy(): void {
        destroyed.resolve();
      }
    }
    @Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Routes] })
    class AppModule {}
    const app = await NestFactory.create(AppModule, { logger: false, abortOnError: false });
    const agent = new Agent({ keepAlive: true });
    test.onTestFinished(() => {
      agent.destroy();
      return app.close();
    });
    const server = new PulsarServer({ client, subscription: "s", drainTimeoutMs });
    app.connectMicroservice({ strategy: server });
    await app.startAllMicroservices();
    await app.listen(0, "127.0.0.1");
    const url = await app.getUrl();
    const request = async () => {
      arrived = new Deferred();
      const sent = get(url, { agent }).on("error", () => {});
      return { sent, response: await arrived.promise };
    };
    /** Returns the `Connection` header of a new response. */
    const ask = async () => {
      const { sent, response } = await request();
      response.end();
      const [received] = (await once(sent, "response")) as [IncomingMessage];
      return received.resume().headers.connection;
    };
    return { app, request, ask, destroyed: destroyed.promise };
  }

  it("runs the hooks without waiting for a response that has begun, or whose client has left", async (test) => {
    const warnings = spyOnWarnings(test);
    const { app, request, destroyed } = await start(test);
    const [stream, abandoned] = [await request(), await request()];
    stream.response.write("data: a\n\n");
    const closed = app.close();
    abandoned.sent.destroy();
    await destroyed;
    stream.sent.destroy();
    await closed;
    expect(warnings()).not.toContain("timed out");
  });

  it("keeps connections alive only until the shutdown begins", async (test) => {
    const { app, request, ask } = await start(test);
    expect(await ask()).toBe("keep-alive");
    const { response } = await request();
    const closed = app.close();
    await vi.waitFor(() => expect(response.shouldKeepAlive).toBe(false), { timeout: 10_000, interval: 5 });
    expect(await ask()).toBe("close");
    response.end();
    await closed;
  });

  it("warns when HTTP requests have used up half of drainTimeoutMs", async (test) => {
    const warnings = spyOnWarnings(test);
    const { app, request, destroyed } = await start(test, 40);
    const { response } = await request();
    const closed = app.close();
    await destroyed;
    response.end();
    await closed;
    expect(warnings()).toContain("timed out after 20 ms waiting for HTTP requests");
  });

  it("closes its producers, but not the client that the user has supplied", async (test) => {
    const { client } = pulsar;
    const topic = `orders${test.task.id}`;
    @Module({ imports: [PulsarModule.forRoot({ client }), PulsarModule.forFeature([{ producer: { topic } }])] })
    class AppModule {}
    const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
    const producer = app.get<Producer<unknown>>(getProducerToken(topic));
    await app.close();
    expect([producer.state, client.state]).toEqual(["closed", "open"]);
  });

  it("keeps its client open for the last hook of a global module", async () => {
    const states: string[] = [];
    class Audit {
      @Inject(getPulsarClientToken()) readonly client!: PulsarClient;

      onApplicationShutdown(): void {
        states.push(this.client.state);
      }
    }
    @Global()
    @Module({ providers: [Audit] })
    class AuditModule {}
    @Module({ imports: [AuditModule, PulsarModule.forRoot({ client: { serviceUrl: pulsar.serviceUrl } })] })
    class AppModule {}
    await (await NestFactory.createApplicationContext(AppModule, { logger: false })).close();
    expect(states).toEqual(["open"]);
  });
});

describe("a closing server", () => {
  /** Starts a server with a running job, which asks the server's own handler for a price once it is released. */
  async function start(test: TestContext, drainTimeoutMs = 600_000) {
    const [jobs, prices] = [`jobs${test.task.id}`, `prices${test.task.id}`];
    const [started, release] = [new Deferred<PulsarContext>(), new Deferred<void>()];
    const proxy = createProxy(test, { client: pulsar.client, requestTimeoutMs: 10_000 });
    const server = createServer(test, { client: pulsar.client, drainTimeoutMs }, prices, () => 7);
    server.addHandler(jobs, async (_: unknown, context: PulsarContext) => {
      started.resolve(context);
      await release.promise;
      return firstValueFrom(proxy.send(prices, 1));
    });
    await listen(server);
    const result = firstValueFrom(proxy.send(jobs, 1)).catch(String);
    const context = await started.promise;
    const countConsumers = async () => (await pulsar.broker.topics.get(prices).subscription("s")).consumers.length;
    return { server, release, result, context, countConsumers };
  }

  it("answers a running handler's request to itself, and then leaves the subscription again", async (test) => {
    const warnings = spyOnWarnings(test);
    const { server, release, result, countConsumers } = await start(test);
    const drained = server.drain();
    await expect.poll(countConsumers, { timeout: 10_000, interval: 5 }).toBe(0);
    release.resolve();
    expect(await result).toBe(7);
    await drained;
    await expect.poll(countConsumers, { timeout: 10_000, interval: 5 }).toBe(0);
    await server.close();
    expect(warnings()).not.toContain("timed out");
  });

  it("aborts a handler after drainTimeoutMs, and warns", async (test) => {
    const warnings = spyOnWarnings(test);
    const { server, context } = await start(test, 20);
    await server.close();
    expect(context.signal.aborted).toBe(true);
    expect(warnings()).toContain("timed out after 20 ms waiting for handlers");
  });
});
