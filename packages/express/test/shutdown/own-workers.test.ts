import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { WorkerSettings } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { GracefulShutdownOptions } from "../../src/index.ts";
import { pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const until = (isDone: () => boolean): Promise<unknown> => vi.waitUntil(isDone, { timeout: 30_000, interval: 2 });

/** Serves a route that waits for the shutdown, publishes a job, and answers once the process's worker has done it. */
async function start(settings: Partial<WorkerSettings> = {}, options: GracefulShutdownOptions = {}) {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const steps = new EventEmitter();
  const handler = vi.fn(() => steps.emit("done"));
  const worker = await pulsar.client.createWorker({ ...settings, topic, subscription: "s", handler });
  const app = express().get("/", pulsar.middleware(), async (request, response) => {
    if ("stream" in request.query) response.write("queued, ");
    steps.emit("arrived");
    await Promise.all([once(steps, "done"), once(steps, "publish").then(() => request.pulsar.publish(topic, {}))]);
    response.end("done");
  });
  const { url, server } = await serve(app);
  const shutdown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 60_000, ...options });
  const request = async (query = "") => {
    const answer = fetch(url + query).then((response) => response.text());
    await once(steps, "arrived");
    return { answer: answer.catch(() => "cut") };
  };
  return { topic, pulsar, steps, handler, worker, shutdown, request };
}

it.each([
  ["a Shared", {}, ""],
  ["an Exclusive", { subscriptionType: "Exclusive" }, ""],
  ["a non-durable", { subscriptionInitialPosition: "Latest", consumer: { subscriptionMode: "NonDurable" } }, ""],
  ["a Shared", {}, "?stream"],
] as const)(
  "answers a request that waits for its own process's worker on %s subscription (%j%s)",
  async (_, settings, query) => {
    const { topic, steps, worker, shutdown, request } = await start(settings);
    const { answer } = await request(query);
    const done = shutdown();
    await sleep(20);
    steps.emit("publish");
    expect(await answer).toMatch(/done$/);
    await done;
    expect([worker.state, broker.topics.get(topic).consumers]).toEqual(["closed", []]);
  },
);

it("answers such a request that arrives during lameDuckMs", { tags: "slow" }, async () => {
  const { steps, worker, shutdown, request } = await start({}, { lameDuckMs: 2000 });
  const done = shutdown();
  await until(() => worker.state === "closed");
  const { answer } = await request();
  steps.emit("publish");
  expect(await answer).toBe("done");
  await done;
});

it("lets the application pause and close a worker that has returned for a request", async () => {
  const { topic, steps, handler, worker, shutdown, request } = await start();
  const { answer } = await request();
  const done = shutdown();
  await until(() => worker.state === "ready");
  worker.pause();
  steps.emit("publish");
  await broker.topics.get(topic).waitForBacklog("s", 1);
  await worker.close();
  expect([handler.mock.calls, broker.topics.get(topic).consumers]).toEqual([[], []]);
  steps.emit("done");
  await Promise.all([answer, done]);
});

it.each(["pause", "close"] as const)("does not bring a worker back after %s()", async (method) => {
  const { steps, handler, worker, shutdown, request } = await start({}, { timeoutMs: 600 });
  const { answer } = await request();
  const done = shutdown();
  await worker[method]();
  steps.emit("publish");
  expect([await answer, handler.mock.calls]).toEqual(["cut", []]);
  await done;
});

it("closes a returned worker before the timeout if a request is stuck", { tags: "slow" }, async () => {
  const { worker, shutdown, request } = await start({}, { timeoutMs: 4000 });
  const { answer } = await request();
  const done = shutdown();
  await until(() => worker.state === "ready");
  expect(await Promise.race([answer, until(() => worker.state !== "ready")])).toBe(true);
  await done;
});
