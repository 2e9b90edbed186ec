import "reflect-metadata";
import { NestFactory } from "@nestjs/core";
import type { PulsarClient } from "@pulsewire/client";
import { getPulsarClientToken, PulsarServer } from "@pulsewire/nestjs";
import { AppModule } from "./app.module.ts";
import { subscription } from "./subscription.ts";

const app = await NestFactory.createMicroservice(AppModule, {
  inject: [getPulsarClientToken()],
  useFactory: (client: PulsarClient) => ({ strategy: new PulsarServer({ client, subscription }) }),
  logger: ["warn", "error"],
});
// On SIGTERM or Ctrl-C, let running handlers finish and acknowledge their messages.
app.enableShutdownHooks();
await app.listen();
process.send?.("ready");
