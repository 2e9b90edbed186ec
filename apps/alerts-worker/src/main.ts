import "reflect-metadata";
import { NestFactory } from "@nestjs/core";
import { PulsarAdmin } from "@pulsewire/admin";
import type { PulsarClient } from "@pulsewire/client";
import { getPulsarClientToken, PulsarServer } from "@pulsewire/nestjs";
import { AppModule } from "./app.module.ts";
import * as settings from "./settings.ts";
import { subscription } from "./subscription.ts";

const app = await NestFactory.createMicroservice(AppModule, {
  inject: settings.admin === undefined ? [getPulsarClientToken()] : [getPulsarClientToken(), PulsarAdmin],
  useFactory: (client: PulsarClient, admin?: PulsarAdmin) => ({
    // Creates the handlers' topics and subscriptions, and their dead letter and control topics.
    strategy: new PulsarServer({
      client,
      subscription,
      subscriptionInitialPosition: "Earliest",
      declareTopics: admin && { admin },
    }),
  }),
  logger: ["warn", "error"],
});
// On SIGTERM or Ctrl-C, let running handlers finish and acknowledge their messages.
app.enableShutdownHooks();
await app.listen();
process.send?.("ready");
