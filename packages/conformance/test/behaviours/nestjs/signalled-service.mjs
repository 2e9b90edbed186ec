// A Nest service that shuts down on a signal. It prints one line to stdout for each step.
import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { PulsarEvent, PulsarModule, PulsarServer } from "@pulsewire/nestjs";

const [serviceUrl, topic] = process.argv.slice(2);
const log = (line) => writeSync(1, `${line}\n`);

class Orders {
  async store(n) {
    log(`begun ${n}`);
    await sleep(200);
    log(`stored ${n}`);
  }
}
PulsarEvent(topic)(Orders.prototype, "store", Object.getOwnPropertyDescriptor(Orders.prototype, "store"));
Controller()(Orders);

class Database {
  onModuleDestroy() {
    log("database closed");
  }
}
class AppModule {}
const client = { serviceUrl };
Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Orders], providers: [Database] })(AppModule);

const strategy = new PulsarServer({ client, subscription: "service", concurrency: 4 });
const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
app.enableShutdownHooks();
await app.listen();
log("listening");
