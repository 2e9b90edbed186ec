import { setImmediate as nextTurn } from "node:timers/promises";
import {
  type ArgumentsHost,
  BadRequestException,
  Body,
  Catch,
  Controller,
  Get,
  type INestApplication,
  Logger,
  type MiddlewareConsumer,
  Module,
  Param,
  Post,
  RawBody,
  Res,
  UnprocessableEntityException,
  UseFilters,
} from "@nestjs/common";
import { APP_FILTER, HttpAdapterHost, NestFactory } from "@nestjs/core";
import { Payload, RpcException } from "@nestjs/microservices";
import { ExpressAdapter } from "@nestjs/platform-express";
import { FastifyAdapter } from "@nestjs/platform-fastify";
import {
  AlreadyClosedError,
  AuthorizationError,
  InvalidConfigurationError,
  Schema,
  TimeoutError,
} from "@pulsewire/client";
import { defineRequest, defineTopic, exactDecimals } from "@pulsewire/protocol/topics";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import {
  PulsarBodyPipe,
  PulsarClientProxy,
  PulsarEvent,
  PulsarExceptionFilter,
  PulsarModule,
  PulsarRequest,
} from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

const SECRET = "broker-7.internal";
/** Exceeds a socket's buffers. */
const LARGE = "x".repeat(16 * 1024 * 1024);
const logged: string[] = [];
const record =
  (level: string) =>
  (...parts: unknown[]): void =>
    void logged.push([level, ...parts].map(String).join(" "));
const logger = { log: () => {}, warn: record("WARN"), error: record("ERROR") };

const validator = z.object({ id: z.coerce.bigint(), at: z.date(), note: z.string().default("none") });
const orders = defineTopic({ name: "orders", validator });
const preferences = defineTopic({ name: "preferences", validator: z.object({ mail: z.string().default("weekly") }) });
const purge = defineRequest({
  name: "purge",
  validator: z.object({ dryRun: z.boolean() }).default({ dryRun: false }),
  reply: z.int(),
});
const price = defineRequest({ name: "price", validator: z.object({ apples: z.int() }), reply: z.int() });
/** A binary schema that must load first, as Avro's does. */
function lazyTopic() {
  let isLoaded = false;
  const schema: Schema<{ id: number }> = {
    info: undefined,
    load: async () => {
      await nextTurn();
      isLoaded = true;
    },
    encode: ({ id }) => (isLoaded ? Schema.int32.encode(id) : expect.unreachable("not loaded")),
    decode: (bytes) => ({ id: Schema.int32.decode(bytes) }),
  };
  return defineTopic({ name: "binary", schema });
}
const faulty = defineTopic({
  name: "faulty",
  validator: z.object({}).transform(() => {
    throw new Error(SECRET);
  }),
});

const ERRORS: Readonly<Record<string, unknown>> = {
  timeout: new TimeoutError(SECRET),
  denied: new AuthorizationError(SECRET),
  closed: new AlreadyClosedError(SECRET),
  bug: new InvalidConfigurationError(SECRET, []),
  // As from another copy of the client.
  copy: Object.assign(new Error(SECRET), { code: "CONNECT", [Symbol.for("pulsewire.PulsarError")]: true }),
  other: new Error(SECRET),
};

it("refuses anything but a definition for the pipe", () => {
  expect(() => new PulsarBodyPipe(validator as never)).toThrow(/defineTopic\(\) or defineRequest\(\)/u);
});

it("refuses another tenant's body in the pipe of a tenant's topic", async () => {
  const topicPer = { of: (tenant: string) => tenant, subscription: "convert" };
  const pipe = new PulsarBodyPipe(defineTopic({ name: "jobs", validator: z.string(), topicPer }).for("a"));
  expect(await pipe.transform("a")).toBe("a");
  await expect(pipe.transform("b")).rejects.toBeInstanceOf(UnprocessableEntityException);
});

it.for([
  [{}, UnprocessableEntityException, "The body does not match the schema."],
  [Buffer.from("{"), BadRequestException, "The body could not be parsed"],
] as const)("throws Nest's own exception from the pipe for %o", async ([body, Exception, message]) => {
  const result = new PulsarBodyPipe(orders).transform(body);
  await expect(result).rejects.toBeInstanceOf(Exception);
  await expect(result).rejects.toThrow(message);
});

it("only logs an error of a WebSocket gateway", () => {
  Logger.overrideLogger(logger);
  logged.length = 0;
  new PulsarExceptionFilter().catch(new AuthorizationError(SECRET), { getType: () => "ws" } as ArgumentsHost);
  expect(logged).toEqual([expect.stringMatching(/^ERROR a WebSocket handler failed.*broker-7/u)]);
});

describe.for([
  ["Express", ExpressAdapter],
  ["Fastify", FastifyAdapter],
] as const)("on %s", ([adapterName, Adapter]) => {
  const own = <D extends { name: string; named(name: string): D }>(of: D): D => of.named(`${of.name}-${adapterName}`);
  const attempts: unknown[] = [];
  let app: INestApplication;
  let url = "";

  @Controller()
  class Api {
    @Post("orders")
    order(@Body(new PulsarBodyPipe(orders)) { id, at, note }: z.output<typeof validator>) {
      return [typeof id, String(id), at.getTime(), note];
    }

    @Post("raw")
    raw(@RawBody(new PulsarBodyPipe(orders)) { id, note }: z.output<typeof validator>) {
      return [String(id), note];
    }

    @Post("preferences")
    save(@Body(new PulsarBodyPipe(preferences)) input: unknown) {
      return input;
    }

    @Post("purge")
    purge(@Body(new PulsarBodyPipe(purge)) input: unknown) {
      return input;
    }

    @Post("price")
    price(@Body(new PulsarBodyPipe(price)) basket: { apples: number }) {
      return app.get(PulsarClientProxy).requestFrom(own(price), basket);
    }

    @Post("binary")
    binary(@Body(new PulsarBodyPipe(lazyTopic())) order: unknown) {
      return order;
    }

    @Post("faulty")
    faulty(@Body(new PulsarBodyPipe(faulty)) _: unknown) {}

    @Post("unchecked")
    unchecked() {
      return app.get(PulsarClientProxy).publishTo(own(orders), { note: SECRET } as never);
    }

    @Get("throw/:name")
    @UseFilters(PulsarExceptionFilter)
    fail(@Param("name") name: string, @Res({ passthrough: true }) response: { header(...args: string[]): void }) {
      response.header("Access-Control-Allow-Origin", "*");
      throw ERRORS[name];
    }

    @Get("begun")
    begun(@Res() response: { raw?: never; write(text: string): void }) {
      (response.raw ?? response).write("the first half");
      throw ERRORS["timeout"];
    }

    @Get("finished")
    finished(@Res() response: { send(text: string): void }) {
      response.send(JSON.stringify(LARGE));
      throw ERRORS["timeout"];
    }

    @Get("hijacked")
    hijacked(@Res() response: { hijack?(): void }) {
      response.hijack?.();
      throw ERRORS["timeout"];
    }

    @Get("middleware")
    behindMiddleware() {}
  }

  @Controller()
  class Handlers {
    @PulsarEvent(own(orders), { retry: { maxAttempts: 2, minDelayMs: 100 } })
    onOrder(@Payload() order: z.output<typeof validator>) {
      attempts.push(order.id);
      throw ERRORS["timeout"];
    }

    // By name, so that an invalid reply reaches the caller.
    @PulsarRequest(own(price).name)
    quote(@Payload() { apples }: { apples: number }) {
      if (apples === 0) throw ERRORS["timeout"];
      if (apples === 1) throw new RpcException({ statusCode: 409, message: "sold out" });
      return SECRET;
    }
  }

  @Catch()
  class CatchAll {
    catch(error: { getStatus?(): number; getResponse?(): object; statusCode?: number }, host: ArgumentsHost) {
      if (host.getType() !== "http") return;
      const status = error.getStatus?.() ?? error.statusCode ?? 418;
      app
        .get(HttpAdapterHost)
        .httpAdapter.reply(host.switchToHttp().getResponse(), error.getResponse?.() ?? {}, status);
    }
  }

  beforeAll(async () => {
    @Module({
      imports: [PulsarModule.forRoot({ client: pulsar.client, server: { subscription: "s" } })],
      controllers: [Api, Handlers],
      providers: [{ provide: APP_FILTER, useClass: CatchAll }],
    })
    class AppModule {
      configure(consumer: MiddlewareConsumer) {
        consumer.apply(() => Promise.reject(ERRORS["timeout"])).forRoutes("middleware");
      }
    }
    app = await NestFactory.create(AppModule, new Adapter(), { logger, rawBody: true });
    app.useGlobalFilters(new PulsarExceptionFilter());
    app.connectMicroservice(PulsarModule.microservice(), { inheritAppConfig: true });
    await app.startAllMicroservices();
    await app.listen(0, "127.0.0.1");
    url = await app.getUrl();
    return () => app.close();
  });

  async function call(path: string, body?: string | Buffer, method = "POST", type = "application/json") {
    logged.length = 0;
    const content = body === undefined ? {} : { body, headers: { "content-type": type } };
    const response = await fetch(`${url}/${path}`, { method, ...content });
    const text = await response.text();
    expect(text).not.toContain(SECRET);
    return { status: response.status, body: JSON.parse(text), headers: Object.fromEntries(response.headers) };
  }

  const at = '"at":"1970-01-01T00:00:01Z"';
  const mismatch = (...pointers: string[]) => ({
    type: "about:blank",
    title: "Unprocessable Entity",
    status: 422,
    detail: "The body does not match the schema.",
    code: "SCHEMA_SERIALIZATION",
    ...(pointers.length > 0 && { errors: pointers.map((pointer) => ({ pointer, message: expect.any(String) })) }),
  });

  it.for([
    ["a date, a bigint and a default", "orders", `{"id":7,${at}}`, 201, ["bigint", "7", 1000, "none"]],
    ["a 64-bit string", "orders", `{"id":"9007199254740993",${at}}`, 201, ["bigint", "9007199254740993", 1000, "none"]],
    ["invalid fields", "orders", '{"id":7,"at":"soon","note":5}', 422, mismatch("/at", "/note")],
    ["a rounded integer", "orders", `{"id":9007199254740993,${at}}`, 422, mismatch("/id")],
    ["U+FFFD", "orders", `{"id":7,${at},"note":"\uFFFD"}`, 422, mismatch("/note")],
    ["both in a raw body", "raw", `{"id":9007199254740993,${at},"note":"\uFFFD"}`, 201, ["9007199254740993", "\uFFFD"]],
    ["only unknown fields", "preferences", '{"{\\"a\\":1}":2,"other":""}', 201, { mail: "weekly" }],
    ["a request's input", "purge", '{"dryRun":true}', 201, { dryRun: true }],
    ["no body", "orders", undefined, 400, expect.objectContaining({ code: "BODY_MISSING" })],
    ["no body, despite a default", "purge", undefined, 400, expect.objectContaining({ code: "BODY_MISSING" })],
    ["a value for a binary schema", "binary", '{"id":7}', 201, { id: 7 }],
    [
      "an invalid value for a binary schema",
      "binary",
      '{"id":"7"}',
      422,
      expect.objectContaining({ code: "SCHEMA_SERIALIZATION" }),
    ],
  ] as const)("the pipe answers %s", async ([, path, given, status, body]) => {
    const answer = await call(path, given);
    expect([answer.status, answer.body]).toEqual([status, body]);
    expect(JSON.stringify(answer.body)).not.toMatch(/lossless|express/iu);
    expect(logged).toEqual([]);
  });

  it.for([
    ['{"mail":"never"}', 415, { code: "JSON_SENT_AS_FORM" }],
    ['{"mail":"a=b&c","tags":[1]}', 415, { code: "JSON_SENT_AS_FORM" }],
    ['{"tags":["a"],"mail":"never"}', 415, { code: "JSON_SENT_AS_FORM" }],
    ["mail=never", 201, { mail: "never" }],
    ["submit=Save", 201, { mail: "weekly" }],
  ] as const)("the pipe answers %s as a form", async ([given, status, body]) => {
    expect(await call("preferences", given, "POST", "application/x-www-form-urlencoded")).toMatchObject({
      status,
      body,
    });
  });

  it.for(["orders", "raw"])("the pipe refuses Latin-1 in %s", async (path) => {
    const { status } = await call(path, Buffer.from(`{"id":7,${at},"note":"Zoë"}`, "latin1"));
    expect([400, 422]).toContain(status);
  });

  it("the pipe keeps or refuses a long decimal for exactDecimals()", async () => {
    const validator = exactDecimals(z.object({ price: z.union([z.number(), z.string()]) }));
    const pipe = new PulsarBodyPipe(defineTopic({ name: "prices", validator, avroDefinition: false }));
    const json = '{"price":0.1234567890123456789}';
    expect(await pipe.transform(Buffer.from(json))).toEqual({ price: "0.1234567890123456789" });
    await expect(pipe.transform(JSON.parse(json))).rejects.toMatchObject({ response: mismatch("/price") });
  });

  it("the pipe accepts a date that differs on every run", async () => {
    let time = 0;
    const validator = z.object({ at: z.date().transform(() => new Date(++time)) });
    const pipe = new PulsarBodyPipe(defineTopic({ name: "times", validator, avroDefinition: false }));
    expect(await pipe.transform({ at: "2030-01-31T12:00:00Z" })).toEqual({ at: expect.any(Date) });
  });

  it("the pipe logs a validator's own exception, and hides it from the caller", async () => {
    expect((await call("faulty", "{}")).body).toEqual(mismatch());
    expect(logged).toEqual([expect.stringMatching(/the pipe for faulty failed: .*broker-7/u)]);
  });

  it.for([
    ["timeout", 504, "TIMEOUT", {}, "WARN", "PULSEWIRE_REQUEST_FAILED"],
    ["denied", 403, "AUTHORIZATION", {}, "ERROR", "PULSEWIRE_REFUSED"],
    ["closed", 503, "ALREADY_CLOSED", { "retry-after": "1", connection: "close" }, "WARN", "broker-7"],
    ["copy", 503, "CONNECT", { "retry-after": "1" }, "WARN", "broker-7"],
    ["bug", 500, "INTERNAL_ERROR", {}, "ERROR", "broker-7.*    at "],
  ] as const)("the filter answers and logs the error %s", async ([name, status, code, headers, level, text]) => {
    expect(await call(`throw/${name}`, undefined, "GET")).toMatchObject({
      status,
      body: { status, code },
      headers: {
        ...headers,
        "content-type": expect.stringContaining("application/problem+json"),
        "x-content-type-options": "nosniff",
        "access-control-allow-origin": "*",
      },
    });
    expect(logged).toEqual([
      expect.stringMatching(new RegExp(`^${level} GET /throw/:name failed with ${status}.*${text}`, "su")),
    ]);
  });

  it("the filter leaves other errors to the next filter", async () => {
    expect((await call("throw/other", undefined, "GET")).status).toBe(418);
  });

  it.for(["middleware", "hijacked"])("the filter answers through Node's own response: %s", async (path) => {
    expect(await call(path, undefined, "GET")).toMatchObject({ status: 504, body: { code: "TIMEOUT" } });
  });

  it("the filter leaves a finished response alone", async () => {
    expect((await call("finished", undefined, "GET")).body).toHaveLength(LARGE.length);
  });

  it("the filter cuts off a response that has begun", async () => {
    await expect(fetch(`${url}/begun`).then((response) => response.text())).rejects.toThrow(/terminated|fetch failed/u);
  });

  it("the filter logs a controller's invalid value, and names no field", async () => {
    expect((await call("unchecked")).body).toEqual(mismatch());
    expect(logged).toEqual([expect.stringContaining("with 422")]);
  });

  it("the filter blames an invalid reply on the other service", async () => {
    expect(await call("price", '{"apples":2}')).toMatchObject({ status: 502, body: { code: "REQUEST_FAILED" } });
  });

  it("a global filter lets an event be retried and dead-lettered", async () => {
    logged.length = 0;
    await pulsar.emit(own(orders), { id: 7n, at: new Date(0) });
    await pulsar.waitUntilHandled(own(orders));
    expect(attempts).toEqual([7n, 7n]);
    expect(logged.join()).toMatch(/ERROR TimeoutError: broker-7.*RpcExceptionsHandler/u);
    expect(logged.join()).not.toContain("PulsarHttp");
    expect(await pulsar.deadLetters(own(orders), "s")).toHaveLength(1);
  });

  it("a global filter lets a request's failure reach its caller", async () => {
    const failed = app.get(PulsarClientProxy).requestFrom(own(price), { apples: 0 });
    await expect(failed).rejects.toEqual({ status: "error", message: "Internal server error" });
    expect((await call("price", '{"apples":0}')).status).toBe(418);
    expect((await call("price", '{"apples":1}')).status).toBe(409);
  });
});

// Last, because it uses up the limit that all filters share.
it("limits the filter's repeats", () => {
  Logger.overrideLogger(logger);
  logged.length = 0;
  const error = new InvalidConfigurationError("options", []);
  for (let call = 0; call < 100; call++)
    new PulsarExceptionFilter().catch(error, { getType: () => "ws" } as ArgumentsHost);
  expect(logged.length).toBeLessThanOrEqual(10);
});
