import { Module } from "@nestjs/common";
import { type ClientOptions, Schema, TokenAuthentication } from "@pulsewire/client";
import { type Alert, alertsTopic } from "@pulsewire/messages";
import { PulsarModule } from "@pulsewire/nestjs";
import { Alerts } from "./alerts.ts";
import { TelemetryController } from "./telemetry.controller.ts";

const { PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650", PULSAR_TOKEN: token } = process.env;
const client: ClientOptions = {
  serviceUrl,
  authentication: token === undefined ? undefined : new TokenAuthentication(token),
};

@Module({
  imports: [
    PulsarModule.forRoot({ client }),
    PulsarModule.forFeature([
      // No schema definition: users also publish alerts over the WebSocket API, which doesn't support schemas.
      { producer: { topic: alertsTopic, schema: Schema.json<Alert>({ definition: false }), sendTimeoutMs: 0 } },
    ]),
  ],
  controllers: [TelemetryController],
  providers: [Alerts],
})
export class AppModule {}
