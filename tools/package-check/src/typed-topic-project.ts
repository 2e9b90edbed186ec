import { join } from "node:path";
import type { ProgramFiles } from "./outside-folder.ts";
import { modules, nodenext } from "./typed-programs.ts";

const topics = `
import { defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";

const Order = z.object({ customer: z.string(), cents: z.bigint(), placedAt: z.date() });

export const orders = defineTopic({ name: "orders", validator: Order, key: (order) => order.customer });
export const invoices = defineTopic({
  name: "invoices",
  validator: Order.extend({ dueAt: z.date() }),
  key: (invoice) => invoice.customer,
});
export const receipts = invoices.named("receipts");
`;

const services = `
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { type Producer, PulsarClient } from "@pulsewire/client";
import { createPulsar, losslessJson } from "@pulsewire/express";
import { InjectProducer, PulsarEvent, PulsarModule, PulsarServer } from "@pulsewire/nestjs";
import type { ValueOf } from "@pulsewire/protocol/topics";
import express from "express";
import { invoices, orders, receipts } from "./topics.js";

const [serviceUrl] = process.argv.slice(2);

@Controller()
class Billing {
  constructor(@InjectProducer(invoices) private readonly producer: Producer<ValueOf<typeof invoices>>) {}

  @PulsarEvent(orders, { ordering: "key" })
  async bill(@Payload() order: ValueOf<typeof orders>) {
    await this.producer.send({ value: { ...order, dueAt: new Date(order.placedAt.getTime() + 86_400_000) } });
  }
}

@Module({
  imports: [PulsarModule.forRoot({ client: { serviceUrl } }), PulsarModule.forFeature([{ producer: { topic: invoices } }])],
  controllers: [Billing],
})
class AppModule {}

const strategy = new PulsarServer({ client: { serviceUrl }, subscription: "billing" });
await (await NestFactory.createMicroservice(AppModule, { strategy, logger: ["error"] })).listen();

const client = new PulsarClient({ serviceUrl });
// The declaration file must be able to name the types of these methods.
export const { createProducer, createWorker, subscribe } = client;
const producer = await client.createProducer({ topic: receipts });
await client.createWorker({
  topic: invoices,
  subscription: "fees",
  ordering: "key",
  handler: (invoice) => producer.send({ value: { ...invoice, cents: invoice.cents + 2n } }),
});

const pulsar = createPulsar({ serviceUrl, connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 });
const app = express();
app.use(express.static("."));
app.post("/orders", express.raw({ type: "json" }), losslessJson(), pulsar.publish({ topic: orders }));
app.get("/receipts", pulsar.sse({ topic: receipts, from: "earliest", filter: ({ value }) => value.cents > 0n }));
const server = app.listen(0, "127.0.0.1", () => process.send?.(server.address()));
pulsar.websocket({ allowTopics: [receipts] }).attach(server);
`;

const page = `
import type { ValueOf } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { receipts } from "./topics.js";

function show(id: string, { cents, dueAt }: ValueOf<typeof receipts>, key = "") {
  const textContent = [typeof cents, cents, dueAt.toISOString(), key].join(" ").trim();
  document.body.append(Object.assign(document.createElement("p"), { id, textContent }));
}

new EventSource("/receipts").onmessage = ({ data }) => show("stream", receipts.parse(data));
const client = new PulsarWebSocketClient({ serviceUrl: "ws://" + location.host });
const reader = await client.createReader({ topic: receipts, startMessageId: "earliest" });
for await (const { value, key } of reader) show("reader", value, key);
`;

/** An Express route, a NestJS handler, a worker and a page that share one topics.ts, without a cast. */
export const typedTopicProject: ProgramFiles = {
  "package.json": JSON.stringify({ name: "case", private: true, type: "module" }),
  "topics.ts": topics,
  "services.ts": services,
  "main.ts": page,
  "index.html": '<!doctype html><body><script type="module" src="bundle.js"></script>',
  "tsconfig.json": JSON.stringify({
    compilerOptions: {
      ...nodenext.options,
      target: "es2022",
      strict: true,
      declaration: true,
      isolatedModules: true,
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
      types: ["node"],
      typeRoots: [join(modules, "@types")],
    },
  }),
};
