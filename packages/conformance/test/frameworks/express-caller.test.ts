import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { RpcException } from "@nestjs/microservices";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type CallerOptions, createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { PulsarServer } from "@pulsewire/nestjs";
import { defineRequest } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, type TestContext, vi } from "vitest";
import { z } from "zod";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

async function serve(test: TestContext, options: Partial<CallerOptions> = {}) {
  const price = defineRequest({ name: broker.topic(), validator: z.object({ apples: z.int() }), reply: z.int() });
  const logger = { debug() {}, info() {}, warn: vi.fn(), error: vi.fn() };
  const pulsar = createPulsar({ serviceUrl: broker.serviceUrl, logger });
  const caller = createCaller({ client: pulsar.client, ...options });
  const app = express();
  app.get("/ready", pulsar.readiness());
  app.get("/:apples", async (request, response) => {
    response.json(await caller.requestFrom(price, { apples: Number(request.params.apples) }));
  });
  app.use(pulsar.errorHandler());
  const server = app.listen(0, "127.0.0.1");
  test.onTestFinished(pulsar.gracefulShutdown(server, { signals: [] }));
  await once(server, "listening");
  const get = async (path: string): Promise<[number, unknown]> => {
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`);
    return [response.status, await response.json()];
  };
  return { price, logger, get };
}

it("answers with the reply, 422 for an invalid value, and 502 for the service's error", async (test) => {
  const { price, logger, get } = await serve(test);
  const service = new PulsarServer({ client: { serviceUrl: broker.serviceUrl }, subscription: "s" });
  test.onTestFinished(() => service.close());
  service.addHandler(price, async ({ apples }: { apples: number }) => {
    if (apples === 0) throw new RpcException("internal detail");
    return apples * 50;
  });
  await new Promise((resolve) => service.listen(resolve));
  expect([await get("4"), await get("x")]).toMatchObject([
    [200, 200],
    [422, { code: "SCHEMA_SERIALIZATION" }],
  ]);
  const failed = await get("0");
  expect(failed).toMatchObject([502, { code: "REQUEST_FAILED" }]);
  expect(JSON.stringify(failed)).not.toContain("internal detail");
  expect(logger.warn.mock.calls.join()).toContain("internal detail");
});

it("is not ready while the broker refuses the reply topic", async (test) => {
  const replyTopic = broker.topic();
  const fault = broker.faults
    .incoming("SUBSCRIBE", { topic: replyTopic, times: Number.POSITIVE_INFINITY })
    .refuse("AuthorizationError");
  const { get } = await serve(test, { replyTopic });
  await expect.poll(() => get("ready")).toMatchObject([503, { problems: ["AUTHORIZATION"] }]);
  fault.remove();
  await expect.poll(() => get("ready")).toMatchObject([200, {}]);
});
