import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, Payload, RpcException } from "@nestjs/microservices";
import { PulsarClient } from "@pulsewire/client";
import { type CallerOptions, createCaller, RequestFailedError } from "@pulsewire/client/requests";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { concat, NEVER, type Observable, of, throwError } from "rxjs";
import { afterAll, beforeAll, expect, expectTypeOf, it, type TestContext, vi } from "vitest";
import { z } from "zod";
import { type PulsarContext, PulsarModule, PulsarRequest } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";
import { createProxy } from "./support.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

const Basket = z.object({ apples: z.int() });
const price = defineRequest({ name: "price", validator: Basket, reply: z.object({ cents: z.int(), at: z.date() }) });
const shops = defineRequest({ name: "shops", validator: z.void(), reply: z.array(z.string()) });
const search = defineRequest({ name: "search", validator: Basket.optional(), reply: z.string() });
const page = defineRequest({ name: "page", validator: Basket.default({ apples: 3 }), reply: z.int() });
const history = defineRequest({
  name: "history",
  validator: z.enum(["ends", "fails", "hangs", "empty"]),
  reply: z.int(),
});
const about = defineRequest({ name: "about", validator: z.void(), reply: z.array(z.string().optional()) });

const AT = new Date(1_700_000_000_000);

@Controller()
class Shop {
  @PulsarRequest(price)
  price(@Payload() { apples }: z.infer<typeof Basket>) {
    if (apples === 0) throw new RpcException({ code: "EMPTY", message: "the basket is empty" });
    if (apples < 0) throw new Error("a secret");
    return { cents: apples * 50, at: AT };
  }

  @PulsarRequest(shops)
  shops(): string[] {
    return ["tea"];
  }

  @PulsarRequest(search)
  search(@Payload() basket: z.infer<typeof Basket> | undefined): string {
    return basket === undefined ? "all" : "some";
  }

  @PulsarRequest(page)
  page(@Payload() { apples }: z.infer<typeof Basket>): number {
    return apples;
  }

  @PulsarRequest(history)
  history(@Payload() kind: string): Observable<number> {
    if (kind === "empty") return of();
    return concat(
      of(1, 2),
      kind === "ends" ? of(3) : kind === "hangs" ? NEVER : throwError(() => new RpcException("lost")),
    );
  }

  @PulsarRequest(about)
  about(@Ctx() context: PulsarContext): (string | undefined)[] {
    return [context.getKey(), context.getProperties()["source"]];
  }
}

let close: () => Promise<void>;
beforeAll(async () => {
  const server = { subscription: "shop", drainTimeoutMs: 0 };
  @Module({ imports: [PulsarModule.forRoot({ client: pulsar.client, server })], controllers: [Shop] })
  class AppModule {}
  const app = await NestFactory.createMicroservice(AppModule, { ...PulsarModule.microservice(), logger: false });
  await app.listen();
  close = () => app.close();
});
afterAll(() => close());

function connect(test: TestContext, options: Partial<CallerOptions> = {}) {
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl, logger });
  test.onTestFinished(() => client.close());
  return { client, logger, caller: createCaller({ client, ...options }) };
}

it("resolves with the typed reply, and passes the key and properties on", async (test) => {
  const { caller } = connect(test);
  const reply = await caller.requestFrom(price, { apples: 4 });
  expectTypeOf(reply).toEqualTypeOf<{ cents: number; at: Date }>();
  expect(reply).toEqual({ cents: 200, at: AT });
  expect(await caller.requestFrom(about, undefined, { key: "k", properties: { source: "web" } })).toEqual(["k", "web"]);
});

it("sends a request without input, from a caller and from a proxy, without a schema warning", async (test) => {
  const { caller, client, logger } = connect(test);
  for (const sender of [caller, createProxy(test, { client })] as const) {
    const requestFrom = sender.requestFrom.bind(sender) as typeof caller.requestFrom;
    expect(await requestFrom(shops, undefined)).toEqual(["tea"]);
    expect([await requestFrom(search, undefined), await requestFrom(search, { apples: 1 })]).toEqual(["all", "some"]);
    expect(await requestFrom(page, undefined)).toBe(3);
    await expect(requestFrom(price, undefined as never)).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
    await expect(requestFrom(shops, 7 as never)).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
  }
  expect(await pulsar.send(shops, undefined)).toEqual(["tea"]);
  expect(logger.warn.mock.calls).toEqual([]);
});

it("rejects with the service's error, and tells it from an invalid value", async (test) => {
  const { caller } = connect(test);
  const error = await caller.requestFrom(price, { apples: 0 }).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(RequestFailedError);
  expect(error).toMatchObject({ code: "REQUEST_FAILED", details: { code: "EMPTY" } });
  expect(String(error)).toContain("the request to persistent://public/default/price failed: the basket is empty");
  await expect(caller.requestFrom(price, { apples: -1 })).rejects.toThrow("failed: Internal server error");
  await expect(caller.requestFrom(price, { apples: 0.5 })).rejects.toMatchObject({ code: "SCHEMA_SERIALIZATION" });
});

it("blames the service for an invalid or missing reply", async (test) => {
  const { caller } = connect(test);
  const stricter = defineRequest({ name: "price", validator: Basket, reply: z.string() });
  const failed = { code: "REQUEST_FAILED", details: undefined, cause: { code: "SCHEMA_SERIALIZATION" } };
  await expect(caller.requestFrom(stricter, { apples: 1 })).rejects.toMatchObject(failed);
  await expect(caller.requestFrom(history, "empty")).rejects.toMatchObject(failed);
});

it("yields a stream's replies before its end or its error", async (test) => {
  const { caller } = connect(test);
  const read = async (kind: "ends" | "fails" | "empty", values: number[] = []): Promise<number[]> => {
    for await (const value of caller.streamFrom(history, kind)) values.push(value);
    return values;
  };
  expect([await read("ends"), await read("empty"), await caller.requestFrom(history, "ends")]).toEqual([
    [1, 2, 3],
    [],
    3,
  ]);
  const before: number[] = [];
  await expect(read("fails", before)).rejects.toThrow("failed: lost");
  expect(before).toEqual([1, 2]);
});

/** A busy machine needs more than the default wait for 110,000 replies. */
const FLOOD = { tags: "long", timeout: 60_000 };

it("ends a stream whose replies are not read, after those that it has", FLOOD, async (test) => {
  const { caller, client } = connect(test);
  const request = history.named("flood");
  const service = await client.subscribe({ topic: request.name, subscription: "s" });
  const stream = caller.streamFrom(request, "hangs");
  const first = stream.next();
  const { "pw-id": id = "", "pw-reply-to": topic = "" } = (await service.receive()).properties;
  const replies = await client.createProducer({ topic, blockIfQueueFull: true });
  const reply = (n: number) => ({ value: Buffer.from(String(n)), properties: { "pw-id": id, "pw-seq": String(n) } });
  await replies.sendMany(Array.from({ length: 110_000 }, (_, n) => reply(n)));
  await pulsar.broker.waitUntilHandled(topic, undefined, { timeoutMs: FLOOD.timeout });
  let last: unknown = (await first).value;
  const read = async (): Promise<void> => {
    for await (last of stream);
  };
  await expect(read()).rejects.toMatchObject({ code: "MEMORY_BUFFER_IS_FULL" });
  expect(last).toBe(100_000);
});

it("ends a call at its timeout or its signal", async (test) => {
  const { caller } = connect(test, { requestTimeoutMs: 50 });
  const nowhere = price.named("nowhere");
  await expect(caller.requestFrom(nowhere, { apples: 1 })).rejects.toMatchObject({ code: "TIMEOUT" });
  const controller = new AbortController();
  const options = { signal: controller.signal, requestTimeoutMs: 3_600_000 };
  const stream = caller.streamFrom(history, "hangs", options);
  await stream.next();
  await stream.next();
  const calls = Promise.allSettled([caller.requestFrom(nowhere, { apples: 1 }, options), stream.next()]);
  controller.abort("stop");
  expect(await calls).toMatchObject([{ reason: "stop" }, { reason: "stop" }]);
  await expect(caller.requestFrom(price, { apples: 1 }, options)).rejects.toBe("stop");
});

it.for(["caller", "client"] as const)("rejects pending and later requests once the %s closes", async (name, test) => {
  const parts = connect(test, { requestTimeoutMs: 3_600_000 });
  await parts.caller.requestFrom(price, { apples: 1 });
  const closed = { code: "ALREADY_CLOSED" };
  const pending = expect(
    parts.caller.requestFrom(price.named(`unanswered-${name}`), { apples: 1 }),
  ).rejects.toMatchObject(closed);
  await expect.poll(() => pulsar.broker.topics.get(`unanswered-${name}`).waitForMessages(1)).toHaveLength(1);
  await parts[name].close();
  await pending;
  await expect(parts.caller.requestFrom(price, { apples: 1 })).rejects.toMatchObject(closed);
});

it.for([true, false])("answers a worker while its client closes (has sent before: %s)", async (isWarm, test) => {
  const { caller, client } = connect(test);
  if (isWarm) await caller.requestFrom(price, { apples: 1 });
  const topic = `jobs-${isWarm}`;
  const [started, closing] = [new Deferred<void>(), new Deferred<void>()];
  const replies: string[][] = [];
  const handler = async (): Promise<void> => {
    started.resolve();
    await closing.promise;
    replies.push(await caller.requestFrom(shops, undefined));
  };
  await client.createWorker({ topic, subscription: "s", handler });
  await pulsar.emit(topic, 1);
  await started.promise;
  const closed = client.close();
  closing.resolve();
  await closed;
  expect(replies).toEqual([["tea"]]);
});

it.for(["PRODUCER", "SUBSCRIBE"] as const)(
  "keeps its client unready while the broker refuses its %s",
  async (command, test) => {
    const [request, replyTopic] = [price.named(`checked-${command}`), `replies-${command}`];
    const topic = `persistent://public/default/${command === "PRODUCER" ? request.name : replyTopic}`;
    const fault = pulsar.broker.faults
      .incoming(command, { topic, times: Number.POSITIVE_INFINITY })
      .refuse("AuthorizationError");
    const { client, logger } = connect(test, { checkRoutes: [request], replyTopic });
    await expect.poll(() => logger.error.mock.calls.join()).toContain(topic);
    await expect.poll(async () => (await client.checkReadiness()).problems).toEqual(["AUTHORIZATION"]);
    fault.remove();
    await expect.poll(async () => (await client.checkReadiness()).isReady).toBe(true);
  },
);

it("no longer counts for its client's readiness once it is closed", async (test) => {
  const topic = "persistent://public/default/never";
  const fault = pulsar.broker.faults
    .incoming("PRODUCER", { topic, times: Number.POSITIVE_INFINITY })
    .refuse("AuthorizationError");
  test.onTestFinished(() => fault.remove());
  const { caller, client } = connect(test, { checkRoutes: [price.named(topic)] });
  expect(await client.checkReadiness({ timeoutMs: 20_000 })).toMatchObject({ isReady: false });
  await caller.close();
  expect(await client.checkReadiness({ timeoutMs: 20_000 })).toMatchObject({ isReady: true });
});

it("names an invalid option or definition", async (test) => {
  const { caller, client } = connect(test);
  const orders = defineTopic({ name: "orders", validator: Basket }) as never;
  expect(() => createCaller({ serviceUrl: "pulsar://localhost" } as never)).toThrow("client must be a PulsarClient");
  expect(() => createCaller({ client, checkRoutes: [orders] })).toThrow("checkRoutes must be");
  expect(() => createCaller({ client, replySubscription: "a" })).toThrow("omitted without replyTopic");
  await expect(caller.requestFrom(orders, {})).rejects.toThrow("a definition from defineRequest()");
  await expect(caller.requestFrom(shops, undefined, { timeoutMs: 5 } as never)).rejects.toThrow(
    'unknown option "timeoutMs"',
  );
  await expect(caller.requestFrom(shops, undefined, { properties: { "pw-id": "1" } })).rejects.toThrow(
    "must not begin with pw-",
  );
});
