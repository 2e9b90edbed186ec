import "reflect-metadata";
import { NestFactory } from "@nestjs/core";
import { PulsarModule } from "@pulsewire/nestjs";
import { AppModule } from "./app.module.ts";

const app = await NestFactory.createMicroservice(AppModule, {
  ...PulsarModule.microservice(),
  logger: ["warn", "error"],
});
// On SIGTERM or Ctrl-C, let running handlers finish and acknowledge their messages.
app.enableShutdownHooks();
await app.listen();
process.send?.("ready");
