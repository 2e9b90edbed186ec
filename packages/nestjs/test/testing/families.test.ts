import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { defineTopic } from "@pulsewire/protocol/topics";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { clientTopics, serverTopics } from "../../src/admin/index.ts";
import { PulsarDeadLetterException, PulsarEvent, PulsarServer } from "../../src/index.ts";
import { usePulsar } from "../../src/testing/index.ts";

const pulsar = usePulsar({ beforeAll, afterAll });
const jobs = defineTopic({
  name: "jobs",
  validator: z.object({ tenant: z.string() }),
  topicPer: { of: (job) => job.tenant, subscription: "convert" },
});

@Controller()
class Converter {
  @PulsarEvent(jobs)
  convert({ tenant }: { tenant: string }): void {
    if (tenant === "offline") throw new Error("offline");
    if (tenant === "invalid") throw new PulsarDeadLetterException("invalid");
  }
}

@Module({ controllers: [Converter] })
class App {}

it("waits for every tenant of a family, and has no metrics for each", async () => {
  const server = new PulsarServer({ client: pulsar.client, subscription: "service" });
  const app = await NestFactory.createMicroservice(App, { strategy: server, logger: false });
  onTestFinished(() => app.close());
  await app.listen();
  for (const tenant of ["fine", "offline", "invalid"]) await pulsar.emit(jobs, { tenant });
  await pulsar.waitUntilHandled(jobs);
  const deadLetters = await pulsar.deadLetters(jobs, "convert");
  expect(deadLetters.map(({ text }) => String(JSON.parse(text).tenant)).sort()).toEqual(["invalid", "offline"]);
  expect(JSON.stringify(server.metrics())).not.toContain("offline");
});

it("lists a family under its plain topic, for a handler and for a proxy", async () => {
  const topic = "persistent://public/default/jobs";
  const family = { topic, familySubscription: "convert" };
  expect(await serverTopics(App, { subscription: "service" })).toMatchObject([
    { ...family, actions: ["consume"] },
    { topic: `${topic}-convert-RETRY` },
    { topic: `${topic}-convert-DLQ` },
  ]);
  for (const route of [jobs, jobs.for("acme")]) {
    expect(clientTopics({ checkRoutes: [route] })).toMatchObject([family]);
  }
});
