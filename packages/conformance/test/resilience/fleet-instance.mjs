// One instance of a service, as a worker or with NestJS. It appends each update to a file shared by all instances,
// without a version check. Writes are synchronous, so the file records their order.
import { once } from "node:events";
import { openSync, writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient, Schema } from "@pulsewire/client";

const { kind, ordering, serviceUrl, topic, subscription, file, name } = JSON.parse(process.argv[2]);
process.on("disconnect", () => process.exit(1));
const store = openSync(file, "a");
const options = { subscription, ordering, concurrency: 2, retry: { minDelayMs: 50 }, consumer: { consumerName: name } };

async function apply({ key, version }, { message, attempt, signal }) {
  await sleep(10, undefined, { signal });
  if (attempt === 1 && (key + version) % 50 === 0) throw new Error("the store is busy");
  const entry = `${message.messageId.partitionIndex}:${message.messageId.ledger}:${message.messageId.entry}`;
  writeSync(store, `${JSON.stringify({ key, version, entry, instance: name })}\n`);
}

function loadWorker() {
  const client = new PulsarClient({ serviceUrl });
  process.once("SIGTERM", () => void client.close().then(() => process.exit()));
  return async () => {
    const worker = await client.createWorker({ ...options, topic, schema: Schema.json(), handler: apply });
    // Avoids a process warning for each planned failure.
    worker.on("failed", () => {});
  };
}

async function loadNest() {
  const { Controller, Module } = await import("@nestjs/common");
  const { NestFactory } = await import("@nestjs/core");
  const { Ctx, Payload } = await import("@nestjs/microservices");
  const { PulsarEvent, PulsarModule, PulsarServer } = await import("@pulsewire/nestjs");
  class Updates {
    handle(update, context) {
      return apply(update, { message: context.getMessage(), attempt: context.getAttempt(), signal: context.signal });
    }
  }
  Payload()(Updates.prototype, "handle", 0);
  Ctx()(Updates.prototype, "handle", 1);
  PulsarEvent(topic)(Updates.prototype, "handle", Object.getOwnPropertyDescriptor(Updates.prototype, "handle"));
  Controller()(Updates);
  class AppModule {}
  const client = { serviceUrl };
  Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Updates] })(AppModule);
  const strategy = new PulsarServer({ ...options, client });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  app.enableShutdownHooks();
  return () => app.listen();
}

const subscribe = kind === "worker" ? loadWorker() : await loadNest();
process.send("loaded");
await once(process, "message");
await subscribe();
process.send("subscribed");
