// Follows docs/nestjs.md. Set no option here that the guide doesn't show.
import "./exit-with-parent.ts";
import { NestFactory } from "@nestjs/core";
import { getPulsarClientToken, PulsarModule } from "@pulsewire/nestjs";
import { AppModule } from "./hybrid-module.ts";
import { port, settings } from "./settings.ts";

const app = await NestFactory.create(AppModule, { logger: ["warn", "error"] });
app.connectMicroservice(PulsarModule.microservice(), { inheritAppConfig: true });
app.enableShutdownHooks();
if (settings.isLockedDown) {
  const { checkRole } = await import("@pulsewire/admin");
  const { default: cluster } = await import("./cluster-file.ts");
  const problems = await checkRole(app.get(getPulsarClientToken()), cluster, "hybrid");
  console.log(`role check: ${problems.length} problems`);
}
await app.startAllMicroservices();
await app.listen(port, "127.0.0.1");
