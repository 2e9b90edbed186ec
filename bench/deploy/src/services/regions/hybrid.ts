import "../exit-with-parent.ts";
import { NestFactory } from "@nestjs/core";
import { getPulsarClientToken, PulsarModule } from "@pulsewire/nestjs";
import { port } from "../settings.ts";
import { switchOnInput } from "./failover.ts";
import { AppModule } from "./hybrid-module.ts";

const app = await NestFactory.create(AppModule, { logger: ["warn", "error"] });
app.connectMicroservice(PulsarModule.microservice(), { inheritAppConfig: true });
switchOnInput(app.get(getPulsarClientToken()));
await app.startAllMicroservices();
await app.listen(port, "127.0.0.1");
