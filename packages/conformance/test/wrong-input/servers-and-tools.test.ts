// Wrong input to Express, the gateway, the WebSocket client, the admin client, the embedded broker and the command line.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { PulsarAdmin, producerTopics, readerTopics, tableViewTopics } from "@pulsewire/admin";
import { EmbeddedBroker, EmbeddedCluster } from "@pulsewire/broker";
import { createPulsar, hmac, losslessJson, publishTopics, type RequestPulsar } from "@pulsewire/express";
import { gatewayTopics, WebSocketGateway } from "@pulsewire/gateway";
import { PulsarWebSocketClient, Schema } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import { afterAll, describe, expect, it } from "vitest";
import { CLI } from "../../src/cli/run-cli.ts";

const topic = "orders";
const idempotency = { match: "request", scope: (): string => "ada" } as const;
const unstored = "non-persistent://public/default/orders";
const value = new Uint8Array(1);
const folder = mkdtempSync(join(tmpdir(), "pulsewire-wrong-input-"));

const broker = await EmbeddedBroker.start();
const { serviceUrl, webServiceUrl, faults } = broker;
const admin = new PulsarAdmin({ serviceUrl: webServiceUrl });
const pulsar = createPulsar({ serviceUrl });
const { client } = pulsar;
const socketUrl = webServiceUrl.replace("http", "ws");
const socket = new PulsarWebSocketClient({ serviceUrl: socketUrl });
const producer = await socket.createProducer({ topic });
const consumer = await socket.subscribe({ topic, subscription: "s" });
const reader = await socket.createReader({ topic });

const view = await client.createTableView({ topic, requireCompaction: false });
const quota = { limitSize: 9, policy: "producer_exception" } as const;

const request = { headers: {} } as { headers: object; pulsar: RequestPulsar };
void pulsar.middleware()(request as never, {} as never, () => {});

afterAll(async () => {
  await Promise.all([socket.close(), pulsar.close(), admin.close()]);
  await broker.close();
  rmSync(folder, { recursive: true });
});

/** Passes what only JavaScript, or a value of a wider type, lets through. */
const js = (given: unknown): never => given as never;
const untyped = (call: unknown): ((...args: unknown[]) => unknown) => js(call);

async function cli(args: readonly string[], input = ""): Promise<void> {
  const env = { XDG_CONFIG_HOME: folder, PULSAR_SERVICE_URL: serviceUrl, PULSAR_ADMIN_URL: webServiceUrl };
  const child = spawn(process.execPath, [CLI, ...args], { env });
  child.stdin.on("error", () => {}).end(input);
  const [stderr] = await Promise.all([text(child.stderr), once(child, "close")]);
  if (child.exitCode !== 0) throw new Error(stderr);
}

function conf(lines: string): string[] {
  const file = join(folder, "client.conf");
  writeFileSync(file, `webServiceUrl=${webServiceUrl}\n${lines}`);
  return ["--config", file];
}

/** A path, the part of the error that tells the user what to do, and the call. */
type Row = readonly [path: string, remedy: string, call: () => unknown];

const meant = (name: string): string => `did you mean "${name}"?`;

// biome-ignore format: one row a line
const UNKNOWN: readonly Row[] = [
  ["createPulsar()", meant("maxTopics"), () => createPulsar(js({ serviceUrl, maxTopic: 1 }))],
  ["the routes' producer", meant("sendTimeoutMs"), () => createPulsar({ serviceUrl, producer: js({ sendTimeout: 1 }) })],
  ["publish()", meant("validate"), () => pulsar.publish(js({ topic, validator: {} }))],
  ["idempotency", meant("ttlMs"), () => pulsar.publish({ topic, idempotency: js({ ...idempotency, ttl: 1 }) })],
  ["hmac()", meant("prefix"), () => hmac(js({ header: "h", secret: "s", prefx: "p" }))],
  ["sse()", meant("authorize"), () => pulsar.sse(js({ topic, authorise: () => true }))],
  ["sse.shared()", meant("channels"), () => pulsar.sse.shared(js({ topic, channel: {} }))],
  ["pull()", meant("idleMs"), () => pulsar.pull(js({ allow: [], idle: 1 }))],
  ["websocket()", meant("origins"), () => pulsar.websocket(js({ origin: [] }))],
  ["readiness()", meant("checkRoutes"), () => pulsar.readiness(js({ checkRoute: true }))],
  ["gracefulShutdown()", meant("timeoutMs"), () => pulsar.gracefulShutdown(createServer(), js({ timeout: 1 }))],
  ["middleware()", "no options", () => untyped(pulsar.middleware.bind(pulsar))({ topic })],
  ["liveness()", "no options", () => untyped(pulsar.liveness.bind(pulsar))({ checkRoutes: true })],
  ["errorHandler()", "no options", () => untyped(pulsar.errorHandler.bind(pulsar))({ log: true })],
  ["losslessJson()", "no options", () => untyped(losslessJson)({ limit: "1mb" })],
  ["request.pulsar.publish()'s message", meant("deliverAfterMs"), () => request.pulsar.publish(topic, "a", js({ delay: 1 }))],
  ["request.pulsar.publish()'s options", "{ timeoutMs }", () => request.pulsar.publish(topic, "a", {}, js({ transaction: {} }))],
  ["WebSocketGateway", meant("allowTopics"), () => new WebSocketGateway(js({ client, allowedTopics: [] }))],
  ["PulsarWebSocketClient", meant("token"), () => new PulsarWebSocketClient(js({ serviceUrl: socketUrl, tokn: "t" }))],
  ["WebSocket createProducer()", meant("signal"), () => socket.createProducer({ topic }, js({ singal: 1 }))],
  ["WebSocket send()'s message", meant("deliverAfterMs"), () => producer.send(js({ value, delay: 1 }))],
  ["WebSocket send()'s options", "{ signal }", () => producer.send({ value }, js({ transaction: {} }))],
  ["WebSocket flush()", "AbortSignal.timeout", () => producer.flush(js({ timeoutMs: 1 }))],
  ["WebSocket receive()", meant("timeoutMs"), () => consumer.receive(js({ timeoutMS: 1 }))],
  ["WebSocket consumer's messages()", "{ signal }", () => consumer.messages(js({ max: 1 }))],
  ["WebSocket consumer's isEndOfTopic()", "{ timeoutMs, signal }", () => consumer.isEndOfTopic(js({ wait: 1 }))],
  ["WebSocket acknowledge()", "no options", () => untyped(consumer.acknowledge.bind(consumer))([], { cumulative: true })],
  ["WebSocket negativeAcknowledge()", "no options", () => untyped(consumer.negativeAcknowledge.bind(consumer))([], { delayMs: 1 })],
  ["WebSocket readNext()", "{ timeoutMs, signal }", () => reader.readNext(js({ wait: 1 }))],
  ["WebSocket reader's messages()", "{ signal }", () => reader.messages(js({ max: 1 }))],
  ["WebSocket reader's isEndOfTopic()", "{ timeoutMs, signal }", () => reader.isEndOfTopic(js({ wait: 1 }))],
  ["WebSocket Schema.json()", "defineTopic()", () => untyped(Schema.json.bind(Schema))({ validator: {} })],
  ["a WebSocket producer's event", meant("stateChange"), () => producer.on(js("statechange"), () => {})],
  ["a WebSocket consumer's event", '"unreadableMessage", got "message"', () => consumer.on(js("message"), () => {})],
  ["a WebSocket reader's event", meant("gap"), () => reader.on(js("gaps"), () => {})],
  ["a broker's event", meant("connected"), () => broker.on(js("conected"), () => {})],
  ["followEvents()", meant("onGap"), () => followEvents(webServiceUrl, js({ onMessage: () => {}, ongap: () => {} }))],
  ["PulsarAdmin", meant("operationTimeoutMs"), () => new PulsarAdmin(js({ serviceUrl: webServiceUrl, operationTimeout: 1 }))],
  ["an admin request", meant("force"), () => admin.topics.delete(topic, js({ forced: true }))],
  ["an admin call of several requests", meant("force"), () => admin.topics.deleteSubscription(topic, "s", js({ forced: true }))],
  ["an admin policy", meant("applied"), () => admin.topicPolicies.getRetention(topic, js({ aplied: true }))],
  ["a scalable topic's call", meant("force"), () => admin.scalableTopics.deleteScalableTopic(topic, js({ forced: true }))],
  ["declareTopics()", meant("onChange"), () => admin.declareTopics([], js({ onChanged: () => {} }))],
  ["producerTopics()", meant("initialSubscriptionName"), () => producerTopics(js({ topic, initialSubscription: "s" }))],
  ["readerTopics()", meant("schema"), () => readerTopics({ topic, shema: {} })],
  ["tableViewTopics()", meant("requireCompaction"), () => tableViewTopics(js({ topic, requireCompation: false }))],
  ["gatewayTopics()", "in each entry", () => gatewayTopics({ allowTopics: [topic], actions: ["consume"] })],
  ["a second argument of gatewayTopics()", "in each entry", () => untyped(gatewayTopics)({ allowTopics: [topic] }, { subscriptions: ["s"] })],
  ["an entry of allowTopics", meant("subscriptions"), () => pulsar.websocket(js({ allowTopics: [{ topic, subscription: "s" }] }))],
  ["a quota's other limit", meant("limitTime"), () => admin.namespaces.setBacklogQuota("public/default", js({ ...quota, limitTimeSeconds: 60 }))],
  ["a field of an incomplete quota", 'unknown option "ttl"', () => admin.namespaces.setBacklogQuota("public/default", js({ ...quota, ttl: 60 }))],
  ["a unit beside a complete quota", meant("limitTime"), () => admin.namespaces.setBacklogQuota("public/default", js({ ...quota, limitTime: -1, limitTimeInSeconds: 60 }))],
  ["a slip beside a complete policy", meant("retentionSizeInMB"), () => admin.namespaces.setRetention("public/default", js({ retentionTimeInMinutes: 1, retentionSizeInMB: 1, retentionSizeInMb: 2 }))],
  ["a table view's listen()", "returned function", () => untyped(view.listen.bind(view))(() => {}, { signal: AbortSignal.abort() })],
  ["a table view's forEachAndListen()", "returned function", () => untyped(view.forEachAndListen.bind(view))(() => {}, AbortSignal.abort())],
  ["a table view's on()", "returned function", () => untyped(view.on.bind(view))("stateChange", () => {}, { once: true })],
  ["commit()", "no options", () => client.transaction((each) => untyped(each.commit.bind(each))({ signal: AbortSignal.abort() }))],
  ["request.pulsar.producer()", "no options", () => untyped(request.pulsar.producer.bind(request.pulsar))(topic, { schema: {} })],
  ["request.pulsar.reader()", "no options", () => untyped(request.pulsar.reader.bind(request.pulsar))({ topic }, { signal: AbortSignal.abort() })],
  ["WebSocket unsubscribe()", "no options", () => untyped(consumer.unsubscribe.bind(consumer))({ force: true })],
  ["a WebSocket producer's on()", "no options", () => untyped(producer.on.bind(producer))("stateChange", () => {}, { once: true })],
  ["a WebSocket consumer's on()", "no options", () => untyped(consumer.on.bind(consumer))("stateChange", () => {}, { once: true })],
  ["a WebSocket reader's on()", "no options", () => untyped(reader.on.bind(reader))("gap", () => {}, { once: true })],
  ["a broker's on()", "returned function", () => untyped(broker.on.bind(broker))("connected", () => {}, { once: true })],
  ["createTopic()'s options", "createPartitionedTopic(", () => untyped(broker.createTopic.bind(broker))("p", { partitions: 3 })],
  ["createTopic()'s count", "createPartitionedTopic(", () => untyped(broker.createTopic.bind(broker))("p", 3)],
  ["a fault's hit()", "only a count", () => faults.incoming("SEEK").swallow().hit(js({ timeoutMs: 1 }))],
  ["EmbeddedBroker.start()", meant("dataDir"), () => EmbeddedBroker.start(js({ datadir: folder }))],
  ["defaultPolicies", meant("config.defaultPolicies.messageTtlInSeconds"), () => EmbeddedBroker.start({ config: { defaultPolicies: js({ messageTtlSeconds: 1 }) } })],
  ["createNamespace()", meant("delayedDelivery.tickTime"), () => broker.createNamespace("a/b", js({ delayedDelivery: { tickTim: 1 } }))],
  ["EmbeddedCluster.start()", meant("brokers"), () => EmbeddedCluster.start(js({ broker: 3 }))],
  ["restart()", meant("kill"), () => broker.restart(js({ kil: true }))],
  ["waitUntilHandled()", meant("skipDelays"), () => broker.waitUntilHandled(topic, "s", js({ skipDelay: false }))],
  ["a waitFor method", meant("timeoutMs"), () => broker.topics.waitFor(topic, js({ timeoutMS: 1 }))],
  ["faults.incoming()", meant("times"), () => faults.incoming("SEND", js({ time: 2 }))],
  ["faults.outgoing()", meant("subscription"), () => faults.outgoing("MESSAGE", js({ subscriptionName: "s" }))],
  ["faults.stall()", meant("forMs"), () => faults.stall(js({ for: 1 }))],
  ["faults.dropConnections()", "{ connection }", () => faults.dropConnections(js({ id: 1 }))],
  ["faults.closeProducers()", "{ producerName }", () => faults.closeProducers(topic, js({ name: "p" }))],
  ["faults.closeConsumers()", meant("subscription"), () => faults.closeConsumers(topic, js({ subscriptionName: "s" }))],
  ["faults.refuseLookups()", meant("topic"), () => faults.refuseLookups(js({ topics: [topic] }))],
  ["faults.redirectLookups()", meant("times"), () => faults.redirectLookups({ serviceUrl }, js({ time: 2 }))],
  ["a JSON line", meant("key"), () => cli(["produce", topic, "--json"], '{"value":"a","partitionKey":"k"}')],
  ["client.conf", meant("authParams"), () => cli(["topics", "list", ...conf("authParam=secret")])],
];

// biome-ignore format: one row a line
const CANNOT_WORK: readonly Row[] = [
  ["a second service URL", "serviceUrl is set", () => createPulsar({ serviceUrl, clientOptions: js({ serviceUrl: `${serviceUrl}/` }) })],
  ["a name for all producers", "producerName", () => createPulsar({ serviceUrl, producer: js({ name: "p" }) })],
  ["a glob for a header", "list each header", () => pulsar.publish({ topic, propagate: ["ce-*"] })],
  ["a prefix for a header", "list each header", () => pulsar.publish({ topic, propagate: ["ce-"] })],
  ["an expression for a header", "list each header", () => publishTopics({ topic, propagate: ["^ce-.+"] })],
  ["two headers in one", "one header name", () => pulsar.publish({ topic, propagate: ["traceparent, tracestate"] })],
  ["a header with a colon", 'got "Key:"', () => pulsar.publish({ topic, idempotency: { ...idempotency, header: "Key:" } })],
  ["idempotency without a scope", "one user or one guest's session, never an account", () => pulsar.publish({ topic, idempotency: js({ match: "request" }) })],
  ["a scope that is a string", "a constant is safe only if keys are random", () => pulsar.publish({ topic, idempotency: js({ ...idempotency, scope: "shop" }) })],
  ["idempotency without match", `match must be "request", with a scope that names one user or one guest's session, never an account`, () => pulsar.publish({ topic, idempotency: js({ scope: idempotency.scope }) })],
  ["another match", 'match must be "request"', () => pulsar.publish({ topic, idempotency: js({ ...idempotency, match: "payload" }) })],
  ["a CGI variable", '"x-signature"', () => hmac({ header: "HTTP_X_SIGNATURE", secret: "s" })],
  ["a signature of more than the body", "its library", () => pulsar.publish({ topic, verify: hmac({ header: "Stripe-Signature", secret: "s" }) })],
  ["a pattern in allowTopics", "list each topic", () => pulsar.publish({ topic: () => topic, allowTopics: ["orders-*"] })],
  ["a pattern in publish()", "name each topic", () => pulsar.publish({ topic: "orders.*" })],
  ["a pattern in sse()", "name each topic", () => pulsar.sse({ topic: "orders.*" })],
  ["a pattern in pull()", "name each topic", () => pulsar.pull({ allow: [{ topic: "orders.*", subscription: "s" }] })],
  ["a pattern in a gateway", "list each topic", () => new WebSocketGateway({ client, allowTopics: ["orders-*"] })],
  ["a pattern in gatewayTopics()", "list each topic", () => gatewayTopics({ allowTopics: ["orders-*"] })],
  ["any topic in gatewayTopics()", "list the namespace", () => gatewayTopics({ allowTopics: "any" })],
  ["websocket() without options", "allowTopics must be", () => untyped(pulsar.websocket.bind(pulsar))()],
  ["an entry without a topic", "a name or a definition", () => pulsar.websocket(js({ allowTopics: [{ publish: true }] }))],
  ["a string for publish", "true or false", () => pulsar.websocket(js({ allowTopics: [{ topic, publish: "false" }] }))],
  ["a string for subscriptions", "an array of names", () => pulsar.websocket(js({ allowTopics: [{ topic, subscriptions: "s" }] }))],
  ["a pattern in subscriptions", '"any"', () => pulsar.websocket({ allowTopics: [{ topic, subscriptions: ["tab-*"] }] })],
  ["a string for origins", "an array of origins", () => pulsar.websocket(js({ allowTopics: [], origins: "https://a.example" }))],
  ["a pattern for an origin", "list each origin", () => pulsar.websocket({ allowTopics: "any", origins: ["*"] })],
  ["a URL for an origin", '"https://a.example"', () => pulsar.websocket({ allowTopics: "any", origins: ["https://A.example:443/"] })],
  ["a host for an origin", '"https://b.example"', () => pulsar.websocket({ allowTopics: "any", origins: ["b.example"] })],
  ["a WebSocket URL for an origin", '"https://c.example"', () => pulsar.websocket({ allowTopics: "any", origins: ["wss://c.example"] })],
  ["a path with a parameter", "a fixed prefix", () => pulsar.websocket({ allowTopics: "any", path: "/:tenant/ws" })],
  ["another client for websocket()", "createPulsar()", () => pulsar.websocket(js({ client }))],
  ["statistics in Express", "standalone gateway", () => pulsar.websocket(js({ servesStatistics: true }))],
  ["a route's long timeout", "producer.sendTimeoutMs", () => pulsar.publish({ topic, timeoutMs: 10_001 })],
  ["a call's long timeout", "producer.sendTimeoutMs", () => request.pulsar.publish(topic, "a", {}, { timeoutMs: 10_001 })],
  ["a second value", "second argument", () => request.pulsar.publish(topic, "a", js({ value: "b" }))],
  ["invalidStatus", "without validate", () => pulsar.publish({ topic, invalidStatus: 400 })],
  ["sequenceId", "producerName must be set", () => pulsar.publish({ topic, sequenceId: () => 1 })],
  ["a delay without storage", "cannot delay", () => pulsar.publish({ topic: unstored, deliverAfterMs: () => 1 })],
  ["a call's delay without storage", "The message is invalid", () => request.pulsar.publish(unstored, "a", { deliverAfterMs: 60_000 })],
  ["a WebSocket delay without storage", "cannot delay", async () => (await socket.createProducer({ topic: unstored })).send({ value, deliverAfterMs: 1 })],
  ["a WebSocket due time without storage", "cannot delay", async () => (await socket.createProducer({ topic: unstored })).send({ value, deliverAt: Date.now() + 60_000 })],
  ["a WebSocket redelivery without storage", "cannot redeliver", async () => (await socket.subscribe({ topic: unstored, subscription: "n" })).negativeAcknowledge([])],
  ["a Map as WebSocket properties", "a plain object", () => producer.send({ value, properties: js(new Map([["a", "b"]])) })],
  ["a Map as properties while the producer connects", "The message is invalid", () => request.pulsar.publish("unused", "a", { properties: js(new Map([["a", "b"]])) })],
  ["a bare key for a message", "such as { key }", () => request.pulsar.publish(topic, "a", js("key"))],
  ["history without storage", "no earlier messages", () => pulsar.sse({ topic: unstored, from: "earliest" })],
  ["shared history without storage", "no earlier messages", () => pulsar.sse.shared({ topic: unstored, from: "earliest" })],
  ["a signal's short name", '"SIGTERM"', () => pulsar.gracefulShutdown(createServer(), { signals: [js("TERM")] })],
  ["pings after the idle timeout", "at most sessionIdleTimeoutMs", () => new WebSocketGateway({ client, allowTopics: "any", pingIntervalMs: 600_000 })],
  ["an ack timeout without storage", "omitted for a non-persistent topic", () => socket.subscribe({ topic: unstored, subscription: "s", ackTimeoutMs: 1000 })],
  ["dead letters without storage", "deadLetterPolicy must be omitted", () => socket.subscribe({ topic: unstored, subscription: "s", subscriptionType: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 } })],
  ["dead letters of no subscription", "subscription must be a name", () => broker.deadLetters(topic, js(undefined))],
  ["a priority among keys", "omitted for Key_Shared", () => socket.subscribe({ topic, subscription: "k", subscriptionType: "Key_Shared", priorityLevel: 1 })],
  ["an age in a size quota", '"message_age"', () => admin.namespaces.setBacklogQuota("public/default", { limitSize: 9, limitTime: 9, policy: "producer_exception" })],
  ["a peek at a missing subscription", "Subscription not found", () => admin.topics.peekMessages(topic, "typo", 1)],
  ["a policy of another type", "must be a number", () => broker.createNamespace("a/b", js({ maxMessageSize: "n/a" }))],
  ["a cluster's port", "ephemeral ports", () => EmbeddedCluster.start(js({ port: 1 }))],
  ["a string for a JSON line's flag", "true or false", () => cli(["produce", topic, "--json"], '{"value":"a","disableReplication":"true"}')],
  ["a definition for a primitive schema", "so omit", () => cli(["schemas", "create", topic, "schema.json", "--type", "string"])],
];

describe.each([
  ["unknown", UNKNOWN],
  ["cannot work", CANNOT_WORK],
])("input that is refused: %s", (_, rows) => {
  it.each(rows)("%s", async (_path, remedy, call) => {
    await expect(Promise.resolve().then(call)).rejects.toThrow(remedy);
    expect(broker.topics.get(topic).entryCount).toBe(0);
  });
});

describe("input that is accepted", () => {
  const other = "accepted";
  const context = js({ signal: new AbortController().signal, attempt: 1, id: "id", message: {} });
  const unset = js({ anything: undefined });

  it.each([
    ["undefined", unset],
    ["a handler's context", context],
  ])("%s as call options", async (_, options) => {
    const sender = await socket.createProducer({ topic: other }, options);
    await sender.send(js({ value, anything: undefined }), options);
    await request.pulsar.publish(other, "a", unset, options);
    await admin.topics.getStats(other, options);
    const transaction = await client.newTransaction();
    await untyped(transaction.commit.bind(transaction))(options);
    expect(await broker.topics.waitFor(other, options)).toBeDefined();
  });

  it.each([null, "SIGTERM", 5000, { unknown: 1, timeoutMs: "soon" }])(
    "%j as the argument of close()",
    async (given) => {
      const own = new PulsarWebSocketClient({ serviceUrl: socketUrl });
      const closables = [
        await own.createProducer({ topic: other }),
        own,
        createPulsar({ serviceUrl }),
        new WebSocketGateway({ client, allowTopics: "any" }),
        new PulsarAdmin({ serviceUrl: webServiceUrl }),
      ];
      for (const each of closables) await expect(untyped(each.close.bind(each))(given)).resolves.toBeUndefined();
    },
  );

  it("a received WebSocket message that is passed on, but not a copy without its key", async () => {
    const received = await socket.subscribe({ topic: "passed", subscription: "s" });
    const sender = await socket.createProducer({ topic: "passed" });
    await sender.send({ value, key: "k" });
    const message = await received.receive();
    await sender.send(message);
    await (await client.createProducer({ topic: "passed" })).send(js(message));
    expect([(await received.receive()).key, (await received.receive()).key]).toEqual(["k", "k"]);
    await expect(sender.send({ ...message, value })).rejects.toThrow("unknown message field");
  });

  it("a delay that is over, on a non-persistent topic", async () => {
    for (const sender of [
      await socket.createProducer({ topic: unstored }),
      await client.createProducer({ topic: unstored }),
    ]) {
      await expect(sender.send({ value, deliverAfterMs: 0 })).resolves.toBeDefined();
      await expect(sender.send({ value, deliverAt: 1 })).resolves.toBeDefined();
    }
  });

  it("a delay on the gateway's wire, on a non-persistent topic", async () => {
    const wire = new WebSocket(`${socketUrl}/ws/v2/producer/non-persistent/public/default/orders`);
    await once(wire, "open");
    wire.send(JSON.stringify({ payload: "", deliverAfterMs: 60_000, unknown: 1 }));
    const [{ data }] = await once(wire, "message");
    wire.close();
    expect(JSON.parse(data)).toMatchObject({ result: "ok" });
  });

  it("values that can work", () => {
    expect(() => {
      pulsar.publish({ topic, propagate: ["X-Trace", "ce_id", ":authority"], idempotency });
      pulsar.publish({ topic, timeoutMs: 10_000, sequenceId: () => 1, producerName: "p", deliverAfterMs: () => 1 });
      pulsar.publish({ topic: () => topic, allowTopics: [topic, unstored], deliverAfterMs: () => undefined });
      pulsar.sse({ topic: [topic, unstored], from: "earliest" });
      pulsar.websocket({
        allowTopics: "any",
        path: "/",
        origins: ["http://[::1]:5173", "capacitor://localhost", "file://", "null"],
      });
      pulsar.websocket({ allowTopics: "any", clientAddress: () => "a", maxSessionsPerAddress: undefined });
    }).not.toThrow();
  });

  it("a part's own options in its list, with or without what the list does not need", () => {
    const viewing = { topic, requireCompaction: false, unreadableMessageListener() {}, receiverQueueSize: 5 };
    expect(readerTopics(viewing)).toEqual(tableViewTopics(viewing));
    expect(readerTopics({ topics: [topic], startMessageId: "latest", other: undefined })).toEqual(
      readerTopics({ topic }),
    );
    expect(producerTopics({ topic, compressionType: "LZ4", encryptionKeys: ["k"] })).toHaveLength(1);
  });

  it("a quota that is written back with a newer broker's field", async () => {
    broker.createNamespace("a/quota");
    await admin.namespaces.setBacklogQuota("a/quota", quota);
    const { destination_storage: stored } = await admin.namespaces.getBacklogQuotaMap("a/quota");
    await expect(
      admin.namespaces.setBacklogQuota("a/quota", js({ ...stored, limitEntries: 5 })),
    ).resolves.toBeUndefined();
  });

  it("createTopic() as the callback of forEach()", () => {
    ["each-a", "each-b"].forEach(broker.createTopic.bind(broker));
    expect(broker.topics.has("each-b")).toBe(true);
  });

  it("other tools' keys in client.conf", async () => {
    const keys = "tlsKeyStorePath=a\ntlsTrustStorePath=a\nbrokerServiceUrlTls=a\nproxyProtocol=SNI\nadminServiceUrl=a";
    await expect(cli(["topics", "list", ...conf(keys)])).resolves.toBeUndefined();
  });
});
