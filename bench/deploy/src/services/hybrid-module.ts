// Follows docs/nestjs.md. Set no option here that the guide doesn't show.
import "reflect-metadata";
import { setTimeout as sleep } from "node:timers/promises";
import { Controller, Get, Inject, Module, Param, ServiceUnavailableException } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import {
  PulsarClientProxy,
  PulsarEvent,
  PulsarHealthIndicator,
  PulsarModule,
  type PulsarModuleOptions,
  PulsarRecord,
  PulsarRequest,
} from "@pulsewire/nestjs";
import { firstValueFrom, type Observable, of, timeout, toArray } from "rxjs";
import { JOB_MS, LAME_DUCK_MS, type Update } from "./contract.ts";
import { authentication, schema, settings } from "./settings.ts";
import { durationMsOf, store } from "./store.ts";

@Controller()
class Handlers {
  readonly #proxy: PulsarClientProxy;

  constructor(@Inject(PulsarClientProxy) proxy: PulsarClientProxy) {
    this.#proxy = proxy;
  }

  @PulsarEvent("orders", { ordering: "key", schema })
  async onOrder(@Payload() update: Update): Promise<void> {
    await store("orders", update, async () => {
      await sleep(durationMsOf(update));
      await firstValueFrom(this.#proxy.emit("invoices", new PulsarRecord(update, { key: update.key })));
    });
  }

  @PulsarEvent("jobs")
  async onJob(@Payload() job: Update): Promise<void> {
    await store("jobs", job, async () => {
      await sleep(JOB_MS);
      await firstValueFrom(this.#proxy.send("orders.price", job.key).pipe(timeout(settings.callTimeoutMs)));
    });
  }

  @PulsarRequest("orders.price")
  price(@Payload() id: string): string {
    return `price of ${id}`;
  }

  @PulsarRequest("orders.history")
  history(@Payload() id: string): Observable<string> {
    return of(`placed ${id}`, `paid ${id}`, `shipped ${id}`);
  }
}

@Controller()
class Routes {
  readonly #proxy: PulsarClientProxy;
  readonly #health: PulsarHealthIndicator;

  constructor(
    @Inject(PulsarClientProxy) proxy: PulsarClientProxy,
    @Inject(PulsarHealthIndicator) health: PulsarHealthIndicator,
  ) {
    this.#proxy = proxy;
    this.#health = health;
  }

  @Get("readyz")
  async readiness(): Promise<void> {
    const result = await this.#health.isReady();
    if (result["pulsar"]?.status !== "up") throw new ServiceUnavailableException(result);
  }

  @Get("price/:id")
  price(@Param("id") id: string): Promise<string> {
    return firstValueFrom(this.#proxy.send<string>("orders.price", id));
  }

  @Get("history/:id")
  history(@Param("id") id: string): Promise<string[]> {
    return firstValueFrom(this.#proxy.send<string>("orders.history", id).pipe(toArray()));
  }
}

const payments = settings.isLockedDown ? await import("./payments/handlers.ts") : undefined;
const checkRoutes = ["invoices", "orders.price", "orders.history", ...(payments?.checkRoutes ?? [])];

export const moduleOptions: PulsarModuleOptions = {
  client: { serviceUrl: settings.serviceUrl, authentication },
  server: { subscription: "shop", startup: "background" },
  proxy: { checkRoutes, replyTopic: "shop-replies" },
  lameDuckMs: LAME_DUCK_MS,
};

@Module({
  imports: [PulsarModule.forRoot(moduleOptions)],
  controllers: [Handlers, Routes, ...(payments ? [payments.PaymentHandlers] : [])],
})
export class AppModule {}
