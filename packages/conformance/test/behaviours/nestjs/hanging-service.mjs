// A Nest service that streams two replies and never completes, so a test can kill it mid-response.
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { PulsarRequest, PulsarServer } from "@pulsewire/nestjs";
import { concat, NEVER, of } from "rxjs";

const [serviceUrl, topic] = process.argv.slice(2);

class Numbers {
  all() {
    return concat(of(0, 1), NEVER);
  }
}
Controller()(Numbers);
PulsarRequest(topic)(Numbers.prototype, "all", Object.getOwnPropertyDescriptor(Numbers.prototype, "all"));

class AppModule {}
Module({ controllers: [Numbers] })(AppModule);

const strategy = new PulsarServer({ client: { serviceUrl }, subscription: "service" });
const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
await app.listen();
console.log("listening");
