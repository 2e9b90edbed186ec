import { createHmac } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { type HashingScheme, type ProducerInterceptor, Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar, hmac, losslessJson, type PublishOptions } from "@pulsewire/express";
import { PulsarBodyPipe, PulsarClientProxy } from "@pulsewire/nestjs";
import { formatJson } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import express, { type Request, type RequestHandler } from "express";
import { fromEvent, lastValueFrom, takeUntil } from "rxjs";
import { z } from "zod";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { runCli } from "../../src/cli/run-cli.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";

/** The rows of the table in docs/reference/topics.md. */
export const DIFFERENCES = [
  "Older bodies",
  "Parsed bodies",
  "Second validation",
  "Avro keys",
  "No definition",
  "Command line",
] as const;
export type Difference = (typeof DIFFERENCES)[number];

/** A topic's definition, apart from its name and key. */
export interface Format {
  readonly validator?: NonNullable<Parameters<typeof Schema.json>[0]>["validator"];
  readonly avroDefinition?: never;
  readonly whenMissing?: never;
  readonly schema?: Schema<unknown>;
  readonly hashingScheme?: HashingScheme;
}

const logger = { debug() {}, info() {}, warn() {}, error() {} };

export const KEY_GROUPS = 8;
const keyed = { key: (value: unknown) => Object(value).customer, keyGroups: KEY_GROUPS };

/** Returns the parts that the ways to publish share. `nextStored` resolves once the topic has an unread message. */
export async function setUp(
  context: BehaviourContext<BrokerUnderTest>,
  format: Format,
  nextStored: () => Promise<unknown>,
) {
  const { topic: name } = context;
  const client = context.connect({ logger });
  // The definition must replace this default of the services.
  const producer = format.hashingScheme === undefined ? {} : ({ hashingScheme: "JavaStringHash" } as const);
  const app = express();
  const server = app.listen(0, "127.0.0.1");
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const createRoutes = (interceptors: ProducerInterceptor<unknown>[] = []) => {
    const routes = createPulsar({
      client,
      logger,
      connectTimeoutMs: 30_000,
      attachTimeoutMs: 30_000,
      producer: { ...producer, interceptors },
    });
    context.onEnd(() => routes.close());
    return routes;
  };
  const pulsar = createRoutes();
  const proxy = new PulsarClientProxy({ client, producer });
  const caller = createCaller({ client, producer });
  context.onEnd(async () => {
    await Promise.all([proxy.close(), caller.close()]);
    server.close().closeAllConnections();
  });
  const define = (options: object): TopicDefinition => defineTopic({ name, ...keyed, ...options } as never);
  const jsonSchema = (options = {}) =>
    Schema.json({ validator: format.validator, definition: format.avroDefinition, ...options });
  let paths = 0;

  return {
    context,
    client,
    pulsar,
    proxy,
    caller,
    format,
    createRoutes,
    jsonSchema,
    topic: define(format),
    withSchema: (options = {}, copy = (schema: Schema<unknown>) => schema) =>
      define({ schema: copy(jsonSchema(options)), hashingScheme: format.hashingScheme }),

    post: async (value: unknown, handlers: RequestHandler[], headers = {}): Promise<void> => {
      const path = `/${++paths}`;
      app.post(path, ...handlers, pulsar.errorHandler());
      const request = { method: "POST", headers: { "content-type": "application/json", ...headers } };
      const response = await fetch(origin + path, { ...request, body: formatJson(value) });
      const text = await response.text();
      if (response.status !== 202) throw Object.assign(new Error(text), { code: response.status });
    },

    /** Returns a page whose gateway has the definition. */
    page: (topic: TopicDefinition) => {
      const path = `/${++paths}/ws`;
      pulsar.websocket({ allowTopics: [{ topic, publish: true }], path }).attach(server);
      return connectWebSocket(context, { serviceUrl: `${origin}/${paths}` });
    },

    /** No service replies, so a request counts as sent once it is stored. */
    request: async (send: (request: never, signal: AbortSignal) => Promise<unknown>): Promise<void> => {
      const request = defineRequest({ name, ...keyed, ...format, reply: z.void() } as never);
      const ended = new AbortController();
      await Promise.race([send(request as never, ended.signal), nextStored()]).finally(() => ended.abort());
    },
  };
}

type Parts = Awaited<ReturnType<typeof setUp>>;

export interface Way {
  /** The differences that apply. If an input has several of them, the first decides. */
  readonly has: readonly Difference[];
  /** Limits the way to some formats. Each value implies the earlier ones. A JSON schema excludes `whenMissing`. */
  readonly needs?: "a validator" | "a JSON schema" | "an Avro definition" | undefined;
  readonly publish: (parts: Parts, value: unknown) => Promise<unknown>;
}

const way = (has: Way["has"], publish: Way["publish"], needs?: Way["needs"]): Way => ({ has, publish, needs });

const lossless = [express.raw({ type: "json" }), losslessJson()];
const keyOfBody = ({ body }: Request) => body.customer;

const asynchronous = (validator: PublishOptions["validate"]) =>
  validator instanceof z.ZodType ? validator.refine(async () => true) : validator;

const route =
  (optionsOf: (parts: Parts) => PublishOptions<string | TopicDefinition>): Way["publish"] =>
  (parts, value) =>
    parts.post(value, [...lossless, parts.pulsar.publish(optionsOf(parts))]);

const inHandler =
  (publish: (request: Request, parts: Parts, value: unknown) => Promise<unknown>): Way["publish"] =>
  (parts, value) =>
    parts.post(value, [
      ...lossless,
      parts.pulsar.middleware(),
      async (request, response) => {
        await publish(request, parts, value);
        response.sendStatus(202);
      },
    ]);

const plainPage =
  (topicOf: (parts: Parts) => TopicDefinition): Way["publish"] =>
  async (parts, value) => {
    const topic = topicOf(parts);
    await using producer = await parts.page(topic).createProducer({ topic: topic.name });
    const { schema } = parts.format;
    await producer.send({
      value: schema === undefined ? Buffer.from(formatJson(value)) : encodeOrCorrupt(schema, value),
    });
  };

/** A page without the definition cannot encode an invalid value, but it can send invalid bytes. */
function encodeOrCorrupt(schema: Schema<unknown>, value: unknown): Uint8Array {
  try {
    return schema.encode(value);
  } catch {
    return Uint8Array.of(100);
  }
}

/** Parses the body as both of Nest's adapters do. */
const piped = (definition: TopicDefinition, value: unknown): Promise<unknown> =>
  new PulsarBodyPipe(definition)
    .transform(JSON.parse(formatJson(value)))
    .catch((error) => Promise.reject(Object.assign(error, { code: error.status })));

export const WAYS: Readonly<Record<string, Way>> = {
  "send()": way([], async ({ client, topic }, value) => {
    await using producer = await client.createProducer({ topic });
    await producer.send({ value });
  }),
  "sendMany()": way([], async ({ client, topic }, value) => {
    await using producer = await client.createProducer({ topic });
    await producer.sendMany([{ value }]).catch((error) => Promise.reject(error.cause));
  }),
  "request.pulsar.producer()": way(
    [],
    inHandler(async ({ pulsar }, { topic }, value) => (await pulsar.producer(topic)).send({ value })),
  ),
  "NestJS's publishTo()": way([], ({ proxy, topic }, value) => proxy.publishTo(topic, value)),
  "NestJS's emit()": way([], ({ proxy, topic }, value) => lastValueFrom(proxy.emit(topic, value))),
  "NestJS's emitBatch()": way([], ({ proxy, topic }, value) => lastValueFrom(proxy.emitBatch(topic, [value]))),
  "NestJS's streamFrom()": way(
    [],
    ({ proxy, request }, value) =>
      request((to, signal) => lastValueFrom(proxy.streamFrom(to, value).pipe(takeUntil(fromEvent(signal, "abort"))))),
    "a validator",
  ),
  "a caller's requestFrom()": way(
    [],
    ({ caller, request }, value) => request((to, signal) => caller.requestFrom(to, value, { signal })),
    "a validator",
  ),
  "a page with the definition": way(["Avro keys"], async ({ page, topic }, value) => {
    await using producer = await page(topic).createProducer({ topic });
    await producer.send({ value });
  }),

  "a route": way(
    ["Older bodies"],
    route(({ topic }) => ({ topic })),
  ),
  "a route with express.json()": way(["Parsed bodies", "Older bodies"], ({ post, pulsar, topic }, value) =>
    post(value, [express.json(), pulsar.publish({ topic })]),
  ),
  "a route with a body function": way(
    ["Older bodies"],
    route(({ topic }) => ({ topic, body: ({ body }) => ({ ...body }) })),
  ),
  "a route with allowTopics": way(
    ["Older bodies"],
    route(({ topic }) => ({ topic: () => topic.name, allowTopics: [topic] })),
  ),
  "a route with an interceptor": way(["Older bodies"], ({ post, createRoutes, topic }, value) =>
    post(value, [...lossless, createRoutes([{ beforeSend: (_, message) => message }]).publish({ topic })]),
  ),
  "a webhook": way(
    ["Older bodies"],
    ({ post, pulsar, topic }, value) => {
      const webhook = pulsar.publish({ topic, body: "raw", verify: hmac({ header: "mac", secret: "s" }) });
      const mac = createHmac("sha256", "s").update(formatJson(value)).digest("hex");
      return post(value, [express.raw({ type: "json" }), webhook], { mac });
    },
    "a validator",
  ),
  "request.pulsar.publish()": way(
    ["Older bodies"],
    inHandler(({ pulsar, body }, { topic }) => pulsar.publish(topic, body)),
  ),
  "PulsarBodyPipe and publishTo()": way(
    ["Second validation", "Parsed bodies", "Older bodies"],
    async ({ proxy, topic }, value) => proxy.publishTo(topic, await piped(topic, value)),
  ),
  "PulsarBodyPipe and requestFrom()": way(
    ["Second validation", "Parsed bodies", "Older bodies"],
    ({ caller, request }, value) =>
      request(async (to, signal) => caller.requestFrom(to, await piped(to, value), { signal })),
    "a validator",
  ),
  "the gateway": way(
    ["Avro keys", "Older bodies"],
    plainPage(({ topic }) => topic),
  ),

  "a route whose definition has a schema": way(
    ["Older bodies"],
    route(({ withSchema }) => ({ topic: withSchema() })),
    "a JSON schema",
  ),
  "request.pulsar.publish() with such a definition": way(
    ["Older bodies"],
    inHandler(({ pulsar, body }, { withSchema }) => pulsar.publish(withSchema(), body)),
    "a JSON schema",
  ),
  "PulsarBodyPipe with such a definition": way(
    ["Second validation", "Parsed bodies", "Older bodies"],
    async ({ proxy, withSchema }, value) => {
      const topic = withSchema();
      await proxy.publishTo(topic, await piped(topic, value));
    },
    "a JSON schema",
  ),
  "the gateway with such a definition": way(
    ["Older bodies"],
    plainPage(({ withSchema }) => withSchema()),
    "a JSON schema",
  ),
  "a route whose schema has bigints: false": way(
    ["Parsed bodies", "Older bodies"],
    ({ post, pulsar, withSchema }, value) =>
      post(value, [express.json(), pulsar.publish({ topic: withSchema({ bigints: false }) })]),
    "a JSON schema",
  ),
  "the gateway, if the schema has validate: true": way(
    ["Older bodies"],
    plainPage(({ withSchema }) => withSchema({ validate: true })),
    "an Avro definition",
  ),
  "a route whose schema has its own decode": way(
    ["Older bodies"],
    route(({ withSchema }) => ({ topic: withSchema({}, (own) => ({ ...own, decode: (data) => own.decode(data) })) })),
    "a JSON schema",
  ),

  "requestFrom() with a request's body": way(
    [],
    inHandler(({ body }, { caller, request }) => request((to, signal) => caller.requestFrom(to, body, { signal }))),
    "a validator",
  ),
  "a route with validate": way(
    ["No definition"],
    route(({ topic, format }) => ({ topic: topic.name, validate: format.validator, key: keyOfBody })),
    "a JSON schema",
  ),
  "a route with an asynchronous validate": way(
    ["No definition"],
    route(({ topic, format }) => ({ topic: topic.name, validate: asynchronous(format.validator), key: keyOfBody })),
    "a JSON schema",
  ),
  "a webhook with validate": way(
    ["No definition"],
    ({ post, pulsar, topic, format }, value) => {
      const key = ({ body }: Request) => JSON.parse(body).customer;
      const webhook = pulsar.publish({ topic: topic.name, body: "raw", validate: format.validator, key });
      return post(value, [express.raw({ type: "json" }), webhook]);
    },
    "a JSON schema",
  ),
  "a route with schema": way(
    ["No definition"],
    route(({ topic, jsonSchema }) => ({ topic: topic.name, schema: jsonSchema(), key: keyOfBody })),
    "a JSON schema",
  ),
  "pulsewire produce": way(
    ["Command line"],
    async ({ context }, value) => {
      const { code, stderr } = await runCli(context, ["produce", context.topic], { input: formatJson(value) });
      if (code !== 0) throw new Error(stderr);
    },
    "a JSON schema",
  ),
};
