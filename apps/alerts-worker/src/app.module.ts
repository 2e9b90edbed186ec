import { Module } from "@nestjs/common";
import { PulsarAdmin } from "@pulsewire/admin";
import { alertsWorker, sharedTopics } from "@pulsewire/messages";
import { PulsarModule } from "@pulsewire/nestjs";
import { PulsarAdminModule } from "@pulsewire/nestjs/admin";
import { Alerts } from "./alerts.ts";
import { admin, client } from "./settings.ts";
import { TelemetryController } from "./telemetry.controller.ts";

@Module({
  imports: [
    ...(admin === undefined ? [] : [PulsarAdminModule.forRoot({ ...admin, topics: sharedTopics })]),
    PulsarModule.forRootAsync({
      inject: [{ token: PulsarAdmin, optional: true }],
      useFactory: (admin?: PulsarAdmin) => ({
        client,
        // Creates the handlers' topics and subscriptions, and their retry, dead letter and control topics.
        server: { subscription: alertsWorker, declareTopics: admin && { admin } },
      }),
    }),
  ],
  controllers: [TelemetryController],
  providers: [Alerts],
})
export class AppModule {}
