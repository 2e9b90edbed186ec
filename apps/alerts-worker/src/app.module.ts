import { Module } from "@nestjs/common";
import { alertsTopic, sharedTopics } from "@pulsewire/messages";
import { PulsarModule } from "@pulsewire/nestjs";
import { PulsarAdminModule } from "@pulsewire/nestjs/admin";
import { Alerts } from "./alerts.ts";
import { admin, client } from "./settings.ts";
import { TelemetryController } from "./telemetry.controller.ts";

@Module({
  imports: [
    PulsarModule.forRoot({ client }),
    ...(admin === undefined ? [] : [PulsarAdminModule.forRoot({ ...admin, topics: sharedTopics })]),
    PulsarModule.forFeature([{ producer: { topic: alertsTopic, sendTimeoutMs: 0 } }]),
  ],
  controllers: [TelemetryController],
  providers: [Alerts],
})
export class AppModule {}
