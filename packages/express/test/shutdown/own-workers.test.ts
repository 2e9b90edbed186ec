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
  const handler = vi.fn((): unknown => steps.emit("done"));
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

it("answers such a request that arrives during lameDuckMs", async () => {
  const { steps, worker, shutdown, request } = await start({}, { lameDuckMs: 2000 });
  const done = shutdown();
  await until(() => worker.state === "closed");
  const { answer } = await request();
  steps.emit("publish");
  expect(await answer).toBe("done");
  expect(await Promise.race([done, until(() => worker.state === "closed")])).toBe(true);
  await done;
});

it("answers such a request once a running call has ended, and reports that the worker is ready", async () => {
  const { topic, pulsar, steps, handler, worker, shutdown, request } = await start();
  const states: string[] = [];
  worker.on("stateChange", ({ state }) => states.push(state));
  handler.mockImplementationOnce(() => once(steps, "finish"));
  await (await pulsar.client.createProducer({ topic })).send({ value: Buffer.from("long") });
  await until(() => handler.mock.calls.length === 1);
  const { answer } = await request();
  const done = shutdown();
  steps.emit("publish");
  await sleep(450);
  steps.emit("finish");
  expect(await answer).toBe("done");
  await done;
  expect(states).toEqual(["closing", "closed", "ready", "closing", "closed"]);
  expect(handler).toHaveBeenCalledTimes(2);
});

it("does not run the message again whose handler awaits the shutdown", async () => {
  const { topic, pulsar, steps, handler, shutdown, request } = await start();
  const { answer } = await request();
  handler.mockImplementation(shutdown);
  await (await pulsar.client.createProducer({ topic })).send({ value: Buffer.from("stop") });
  await sleep(700);
  expect(handler).toHaveBeenCalledOnce();
  for (const step of ["done", "publish"]) steps.emit(step);
  await Promise.all([answer, shutdown()]);
});

it("starts no call that would outlast the timeout", async () => {
  const { topic, pulsar, steps, handler, shutdown, request } = await start({}, { timeoutMs: 1000 });
  handler.mockImplementation(() => sleep(800));
  await (await pulsar.client.createProducer({ topic })).send({ value: Buffer.from("slow") });
  await broker.topics.get(topic).waitForBacklog("s", 0);
  const { answer } = await request();
  const done = shutdown();
  steps.emit("publish");
  await Promise.all([answer, done]);
  expect(handler).toHaveBeenCalledOnce();
});

it("lets the application control a worker that has subscribed again", async () => {
  const { topic, steps, handler, worker, shutdown, request } = await start();
  const { answer } = await request();
  const done = shutdown();
  await until(() => worker.state === "ready");
  worker.pause();
  steps.emit("publish");
  await broker.topics.get(topic).waitForBacklog("s", 1);
  expect(handler).not.toHaveBeenCalled();
  worker.resume();
  expect(await answer).toBe("done");
  await worker.close();
  expect(broker.topics.get(topic).consumers).toEqual([]);
  await done;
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

it("closes the worker again before the timeout if a request is stuck", async () => {
  const { worker, shutdown, request } = await start({}, { timeoutMs: 4000 });
  const { answer } = await request();
  const done = shutdown();
  await until(() => worker.state === "ready");
  expect(await Promise.race([answer, until(() => worker.state !== "ready")])).toBe(true);
  await done;
});
