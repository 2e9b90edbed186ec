import { Controller, Get, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { HealthCheck, type HealthCheckResult, HealthCheckService, TerminusModule } from "@nestjs/terminus";
import type { PulsarClient } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { getPulsarClientToken, PulsarEvent, PulsarHealthIndicator, PulsarModule, PulsarServer } from "../src/index.ts";
import { usePulsar } from "../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

@Controller("health")
class HealthController {
  readonly #health: HealthCheckService;
  readonly #pulsar: PulsarHealthIndicator;

  constructor(
    @Inject(HealthCheckService) health: HealthCheckService,
    @Inject(PulsarHealthIndicator) indicator: PulsarHealthIndicator,
  ) {
    this.#health = health;
    this.#pulsar = indicator;
  }

  @Get("ready")
  @HealthCheck()
  ready(): Promise<HealthCheckResult> {
    return this.#health.check([() => this.#pulsar.isHealthy("pulsar", { timeoutMs: 1000 })]);
  }

  @Get("live")
  @HealthCheck()
  live(): Promise<HealthCheckResult> {
    return this.#health.check([() => this.#pulsar.isAlive()]);
  }

  @PulsarEvent("orders")
  onOrder(): void {}
}

it("reports readiness and liveness to @nestjs/terminus", async () => {
  const { serviceUrl } = pulsar;
  const client = { serviceUrl, operationTimeoutMs: 1000 };
  @Module({ imports: [TerminusModule, PulsarModule.forRoot({ client })], controllers: [HealthController] })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { logger: false });
  const own = app.get<PulsarClient>(getPulsarClientToken());
  const server = new PulsarServer({ client: own, subscription: "billing" });
  app.connectMicroservice({ strategy: server });
  await app.startAllMicroservices();
  await app.listen(0, "127.0.0.1");
  const probe = async (what: string): Promise<unknown[]> => {
    const response = await fetch(`${await app.getUrl()}/health/${what}`);
    const { status, error } = (await response.json()) as { status: string; error: Record<string, unknown> };
    return [response.status, status, error["pulsar"] ?? "nothing wrong"];
  };
  expect(await probe("ready")).toEqual([200, "ok", "nothing wrong"]);
  expect(await probe("live")).toEqual([200, "ok", "nothing wrong"]);

  // A broker outage fails readiness but must not trigger a restart.
  const refusal = pulsar.broker.faults.refuseLookups({ times: Number.POSITIVE_INFINITY });
  const reconnecting = new Promise<void>((resolve) => {
    server.status.subscribe((state) => state === "reconnecting" && resolve());
  });
  pulsar.broker.faults.dropConnections();
  await reconnecting;
  expect(await probe("ready")).toEqual([503, "error", { status: "down", problems: expect.any(Array) as unknown }]);
  expect(await probe("live")).toEqual([200, "ok", "nothing wrong"]);

  // The topic was deleted, so the consumer cannot recover.
  const deleted = pulsar.broker.faults.incoming("SUBSCRIBE", { topic: "orders" }).refuse("TopicNotFound");
  const failed = new Promise((resolve) => server.on("consumerFailed", resolve));
  refusal.remove();
  await failed;
  expect(await probe("live")).toEqual([503, "error", { status: "down", problems: ["CANNOT_CONSUME"] }]);
  deleted.remove();
  await app.close();
});
