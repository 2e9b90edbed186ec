import { Logger, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientsModule } from "@nestjs/microservices";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { filter, finalize, firstValueFrom, interval } from "rxjs";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { PulsarClientProxy, PulsarRecord, PulsarServer } from "../src/index.ts";
import { controlTopicDeclaration } from "../src/requests/control-topic.ts";
import { resolveServerOptions } from "../src/server/server-options.ts";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

const WAIT = { timeout: 20_000, interval: 10 };

it.for([
  [undefined, "non-persistent://shop/eu/a%2Fb-control"],
  ["stops", "non-persistent://shop/eu/stops"],
  ["other/place/stops", "non-persistent://other/place/stops"],
  ["non-persistent://other/place/stops", "non-persistent://other/place/stops"],
])("resolves the control topic %s", ([controlTopic, topic]) => {
  const options = { client: { serviceUrl: pulsar.serviceUrl }, subscription: "a/b", namespace: "shop/eu" };
  const declaration = controlTopicDeclaration(resolveServerOptions({ ...options, controlTopic }));
  expect(declaration).toEqual({ topic, subscriptions: [], partitions: 1 });
});

it.for(["persistent://shop/eu/stops", "eu/stops", ""])("rejects the control topic '%s'", (controlTopic) => {
  const options = { client: { serviceUrl: pulsar.serviceUrl }, subscription: "s", controlTopic };
  expect(() => new PulsarServer(options)).toThrow("controlTopic must be a short name or a non-persistent topic");
});

it("subscribes to a named reply topic when the application starts", async (test) => {
  const options = { client: { serviceUrl: pulsar.serviceUrl }, replyTopic: pulsar.topic() };
  @Module({ imports: [ClientsModule.register([{ name: "ORDERS", customClass: PulsarClientProxy, options }])] })
  class AppModule {}

  const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
  test.onTestFinished(() => app.close());
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.webServiceUrl });
  await expect
    .poll(() => admin.topics.getSubscriptions(options.replyTopic), WAIT)
    .toEqual([expect.stringMatching(/^replies-/u)]);
});

it("closes with the application if it was never used", async (test) => {
  const proxy = createProxy(test, { client: { serviceUrl: pulsar.serviceUrl }, replyTopic: pulsar.topic() });
  @Module({ providers: [{ provide: "ORDERS", useValue: proxy }] })
  class AppModule {}

  const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
  await firstValueFrom(proxy.status.pipe(filter((status) => status === "connected")));
  await app.close();
  expect(await firstValueFrom(proxy.status)).toBe("closed");
});

it("offers its reply topic for cancellations only if it may publish there", async (test) => {
  const client = { serviceUrl: pulsar.serviceUrl };
  const [topic, denied] = [pulsar.topic(), pulsar.topic()];
  pulsar.faults.incoming("PRODUCER", { topic: denied }).refuse("AuthorizationError");
  const service = new PulsarClient(client);
  test.onTestFinished(() => service.close());
  const requests = await service.subscribe({ topic, subscription: "s" });
  const offers: unknown[] = [];
  for (const replyTopic of [pulsar.topic(), denied, undefined]) {
    createProxy(test, { client, replyTopic })
      .send(topic, 1)
      .subscribe({ error: () => {} });
    offers.push((await requests.receive()).properties["pw-cancel-via-reply"]);
  }
  expect(offers).toEqual(["1", undefined, "1"]);
});

it("ends only a dead caller's stream when the control topic is refused", async (test) => {
  const warn = vi.spyOn(Logger.prototype, "warn").mockReturnValue();
  test.onTestFinished(() => warn.mockRestore());
  const client = { serviceUrl: pulsar.serviceUrl };
  const [topic, controlTopic] = [pulsar.topic(), `non-${pulsar.topic()}`];
  pulsar.faults.incoming("SUBSCRIBE", { topic: controlTopic }).refuse("AuthorizationError");
  const ended: unknown[] = [];
  const ticks = (name: unknown) => interval(50).pipe(finalize(() => ended.push(name)));
  await listen(createServer(test, { client, controlTopic, drainTimeoutMs: 0 }, topic, ticks));
  const request = (name: string) => new PulsarRecord(name, { requestTimeoutMs: 1500 });
  createProxy(test, { client, replyTopic: pulsar.topic() })
    .send(topic, request("alive"))
    .subscribe({ error: () => {} });
  const dead = createProxy(test, { client, replyTopic: pulsar.topic() });
  await firstValueFrom(dead.send(topic, request("dead")));
  await dead.close();
  await expect.poll(() => ended, WAIT).toEqual(["dead"]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining(`the control topic ${controlTopic} is unavailable`)]]);
});
