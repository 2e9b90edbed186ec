// A Nest service instance that may be killed at any time. It appends each event's number to a file shared by all
// instances. Writes are synchronous, so the file records the handling order.
import { openSync, writeSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { PulsarEvent, PulsarServer } from "@pulsewire/nestjs";

const [serviceUrl, topic, file, poisonEvery] = process.argv.slice(2);
process.on("disconnect", () => process.exit());
const log = openSync(file, "a");

class Orders {
  async handle({ n }) {
    writeSync(log, `${n}\n`);
    await nextTurn();
    if (n % Number(poisonEvery) === 0) throw new Error("cannot be handled");
  }
}
const options = { ordering: "key", retry: { maxAttempts: 2, minDelayMs: 50 } };
PulsarEvent(topic, options)(Orders.prototype, "handle", Object.getOwnPropertyDescriptor(Orders.prototype, "handle"));
Controller()(Orders);
class AppModule {}
Module({ controllers: [Orders] })(AppModule);

const strategy = new PulsarServer({ client: { serviceUrl }, subscription: "service" });
const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
await app.listen();
process.send("listening");
