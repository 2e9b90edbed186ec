import "reflect-metadata";
import { Controller, Get, Inject, Module, ServiceUnavailableException } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarHealthIndicator, PulsarModule, type PulsarModuleOptions, PulsarRequest } from "@pulsewire/nestjs";
import type { Update } from "../contract.ts";
import { append } from "../store.ts";
import { price } from "./definitions.ts";
import { clientOptions } from "./failover.ts";

@Controller()
class Pricing {
  readonly #health: PulsarHealthIndicator;

  constructor(@Inject(PulsarHealthIndicator) health: PulsarHealthIndicator) {
    this.#health = health;
  }

  @Get("readyz")
  async readiness(): Promise<void> {
    const result = await this.#health.isReady();
    if (result["pulsar"]?.status !== "up") throw new ServiceUnavailableException(result);
  }

  @PulsarRequest(price)
  quote(@Payload() order: Update): string {
    append("prices", order, "written");
    return `price of ${order.key}`;
  }
}

export const moduleOptions: PulsarModuleOptions = { client: clientOptions, server: { subscription: "pricing" } };

@Module({ imports: [PulsarModule.forRoot(moduleOptions)], controllers: [Pricing] })
export class AppModule {}
