// Runs a server for server-limits.test.ts, and answers its parent's questions.
import { once } from "node:events";
import { createServer } from "node:http";

const [kind, serviceUrl] = process.argv.slice(2);
const logger = { debug() {}, info() {}, warn() {}, error() {} };
let broker;

async function start() {
  if (kind === "broker") {
    broker = await (await import("@pulsewire/broker")).EmbeddedBroker.start({ logger });
    return { serviceUrl: broker.serviceUrl, httpUrl: broker.webServiceUrl };
  }
  const client = new (await import("@pulsewire/client")).PulsarClient({ serviceUrl, logger });
  const server = createServer();
  if (kind === "express") {
    const pulsar = (await import("@pulsewire/express")).createPulsar({ client, logger });
    pulsar.websocket({ allowTopics: "any", authorize: () => true }).attach(server);
    const app = (await import("express")).default();
    const allow = ["full", "unfit", "huge"].map((topic) => ({
      topic,
      subscription: topic,
      subscriptionInitialPosition: "Earliest",
    }));
    app.use("/pull", pulsar.pull({ allow, ackDeadlineMs: 600_000 }));
    app.get("/stream/:topic", pulsar.sse({ topic: ({ params }) => params.topic, from: "earliest" }));
    server.on("request", app);
  } else {
    const gateway = new (await import("@pulsewire/gateway")).WebSocketGateway({ client, allowTopics: "any", logger });
    server.on("upgrade", (...upgrade) => gateway.handleUpgrade(...upgrade));
  }
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { serviceUrl, httpUrl: `http://127.0.0.1:${server.address().port}` };
}

async function answer({ inspect }) {
  if (inspect !== undefined) return (await broker.topics.get(inspect).messages()).length;
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
}

process.on(
  "message",
  (question) =>
    void answer(question).then(
      (value) => process.send(value),
      () => process.send(-1),
    ),
);
process.on("disconnect", () => process.exit());
process.send(await start());
