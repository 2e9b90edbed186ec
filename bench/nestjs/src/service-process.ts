import "reflect-metadata";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { EventPattern, MessagePattern, type MicroserviceOptions, Payload, Transport } from "@nestjs/microservices";
import { PulsarServer } from "@pulsewire/nestjs";
import { serveByHand } from "./binary-client.ts";
import { type Cost, measureCost } from "./cost.ts";
import type { Order, Target } from "./transports.ts";

// The benchmarked service. Receives the expected event count over IPC and reports when all are handled.
const target = JSON.parse(process.argv[2] ?? "") as Target;
const { transport, address, prefix } = target;
let missing = 0;
let cost: (() => Cost) | undefined;
process.on("message", (count: number) => {
  missing += count;
  cost = measureCost(count);
  process.send?.("ready");
});
process.on("disconnect", () => process.exit());
process.on("SIGTERM", () => process.exit());

function onEvent(): void {
  missing -= 1;
  if (missing === 0) process.send?.(cost?.());
}

@Controller()
class Orders {
  @MessagePattern(`${prefix}-requests`)
  answer(@Payload() order: Order): Order {
    return order;
  }

  @EventPattern<string>(`${prefix}-events`)
  handle(@Payload() order: Order): void {
    if (order.id >= 0) onEvent();
  }
}

@Module({ controllers: [Orders] })
class OrdersModule {}

function microservice(): MicroserviceOptions {
  if (transport === "tcp") return { transport: Transport.TCP, options: { port: Number(address) } };
  if (transport === "nats") return { transport: Transport.NATS, options: { servers: [address], queue: "service" } };
  const client = { serviceUrl: address };
  const mode = {
    ...(transport.includes("unstored") && { storeRequests: false }),
    ...(transport.endsWith("once") && { atMostOnce: true }),
  };
  return { strategy: new PulsarServer({ client, subscription: "service", concurrency: 100, ...mode }) };
}

if (transport.startsWith("client")) await serveByHand(target, onEvent);
else {
  const app = await NestFactory.createMicroservice<MicroserviceOptions>(OrdersModule, {
    ...microservice(),
    logger: ["error", "warn"],
  });
  await app.listen();
}
process.send?.("listening");
