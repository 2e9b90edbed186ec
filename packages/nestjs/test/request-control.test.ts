import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { newRequestId, type RunStatus, statusMessage } from "@pulsewire/client/internal";
import { createCaller } from "@pulsewire/client/requests";
import { defineRequest } from "@pulsewire/protocol/topics";
import { lastValueFrom } from "rxjs";
import { afterAll, beforeAll, expect, it, type TestContext, vi } from "vitest";
import { z } from "zod";
import { healthOf } from "../src/health-source.ts";
import { createProxy, createServer, listen } from "./support.ts";

const pulsar = useEmbeddedBroker({ beforeAll, afterAll });

const ERROR = { "pw-end": "1", "pw-err": "1" };
const ALWAYS = Number.POSITIVE_INFINITY;

function connect(test: TestContext): PulsarClient {
  const client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  test.onTestFinished(() => client.close());
  return client;
}

/** Starts a call whose service the test plays. */
async function startCall(test: TestContext, kind: "stream" | "proxy" | "caller" = "stream") {
  const [client, service] = [connect(test), connect(test)];
  const [topic, controlTopic] = [pulsar.topic(), `non-${pulsar.topic()}`];
  const request = defineRequest({ name: topic, validator: z.int(), reply: z.int() });
  const requests = await service.subscribe({ topic, subscription: "s" });
  const control = await service.subscribe({ topic: controlTopic, subscription: "s" });
  const result = {
    stream: () => lastValueFrom(createProxy(test, { client }).streamFrom(request, 0)),
    proxy: () => createProxy(test, { client }).requestFrom(request, 0),
    caller: () => createCaller({ client }).requestFrom(request, 0),
  }[kind]();
  result.catch(() => {});
  const { "pw-id": id = "", "pw-reply-to": replyTopic = "" } = (await requests.receive()).properties;
  const producer = await service.createProducer<unknown>({ topic: replyTopic });
  const status = (run: string, name: RunStatus, about = id) =>
    producer.send(statusMessage(about, run, name, name === "asking" || name === "running" ? { controlTopic } : {}));
  const reply = (run: string, sequence: number, value: unknown, marks = {}) => {
    const properties = { "pw-id": id, "pw-run": run, "pw-seq": String(sequence), ...marks };
    return producer.send({ key: id, value: Buffer.from(JSON.stringify(value)), properties });
  };
  const answer = async (): Promise<Readonly<Record<string, string>>> => {
    const { properties } = await control.receive({ timeoutMs: 10_000 });
    return "pw-heartbeat" in properties ? answer() : properties;
  };
  const ask = async (run: string) => (await status(run, "asking").then(answer))["pw-run"];
  return { client, control, id, result, status, reply, answer, ask };
}

it("permits a second run only if the permitted one has not started", async (test) => {
  const { status, ask } = await startCall(test);
  expect([await ask("A"), await ask("B")]).toEqual(["A", "A"]);
  await status("B", "stopped");
  expect(await ask("C")).toBe("A");
  await status("A", "stopped");
  expect(await ask("D")).toBe("D");
});

it("permits no run once the call has ended", async (test) => {
  const { reply, ask } = await startCall(test);
  await reply("A", 0, 1, { "pw-end": "1" });
  expect(await ask("B")).toBeUndefined();
});

it("does not answer for another replica", async (test) => {
  const { status, ask } = await startCall(test);
  await status("A", "asking", newRequestId("01234567-89ab-"));
  expect(await ask("B")).toBe("B");
});

it("tells a run that differs to stop", async (test) => {
  const { id, status, reply, answer } = await startCall(test);
  await Promise.all([reply("A", 0, 1), reply("B", 0, 2), status("B", "running")]);
  expect(await answer()).toEqual({ "pw-request": id, "pw-run": "B", "pw-ignored": "1" });
});

it("fails a stream whose redelivery has expired once its run stops", async (test) => {
  const { result, status, reply } = await startCall(test);
  await Promise.all([reply("A", 0, 1), status("B", "expired"), status("A", "stopped")]);
  await expect(result).rejects.toMatchObject({ message: expect.stringContaining("too old to run again") });
});

it.for(["proxy", "caller"] as const)("lets a run that differs complete a %s's requestFrom()", async (kind, test) => {
  const { result, status, reply } = await startCall(test, kind);
  await Promise.all([reply("A", 0, 1), reply("B", 0, 2), reply("C", 0, "a repeat", ERROR)]);
  await Promise.all([status("A", "stopped"), reply("B", 1, 3, { "pw-end": "1" })]);
  expect(await result).toBe(3);
});

it("gives a requestFrom() the error of the only run that is left", async (test) => {
  const { result, status, reply } = await startCall(test, "proxy");
  const error = { code: "SOLD_OUT" };
  await Promise.all([reply("A", 0, 1), status("A", "stopped"), reply("B", 0, error, ERROR)]);
  await expect(result).rejects.toEqual(error);
});

it("tells a stream's service when the client closes", async (test) => {
  const { client, control, id, result, status, answer } = await startCall(test);
  await status("A", "running");
  await control.receive();
  await client.close();
  await expect(result).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  expect(await answer()).toEqual({ "pw-request": id });
});

it("waits for the broker to confirm the acknowledgement of a request without pw-accepts-status", async (test) => {
  const [client, topic, handle] = [connect(test), pulsar.topic(), vi.fn()];
  await listen(createServer(test, { client, atMostOnce: true, concurrency: 1 }, topic, (value) => handle(value)));
  pulsar.faults.incoming("ACK", { topic }).refuse("NotAllowedError");
  const producer = await client.createProducer({ topic });
  for (const id of ["1", "2"]) {
    const properties = { "pw-kind": "req", "pw-id": id, "pw-reply-to": pulsar.topic() };
    await producer.send({ value: Buffer.from(id), properties });
  }
  await expect.poll(() => handle, { timeout: 10_000 }).toHaveBeenCalledWith(2);
  expect(handle).toHaveBeenCalledOnce();
});

it("is not ready with atMostOnce while the control topic is not permitted", async (test) => {
  const controlTopic = `non-${pulsar.topic()}`;
  pulsar.faults.incoming("SUBSCRIBE", { topic: controlTopic, times: ALWAYS }).refuse("AuthorizationError");
  const server = createServer(test, { client: connect(test), controlTopic, atMostOnce: true }, pulsar.topic(), () => 1);
  await listen(server);
  expect(JSON.stringify(await healthOf(server)?.problems(undefined))).toContain("atMostOnce needs the control topic");
});

it("runs a request once where non-persistent topics are disabled", async (test) => {
  const [client, topic, controlTopic] = [connect(test), pulsar.topic(), `non-${pulsar.topic()}`];
  // The answer of Apache Pulsar with enableNonPersistentTopics=false.
  pulsar.faults
    .incoming("PARTITIONED_METADATA", { topic: controlTopic, times: ALWAYS })
    .refuse("ServiceNotReady", "Broker is unable to load persistent topic");
  const handle = vi.fn(() => 1);
  await listen(createServer(test, { client, controlTopic, atMostOnce: true }, topic, handle));
  const observer = await client.subscribe({ topic, subscription: "observer" });
  expect(await lastValueFrom(createProxy(test, { client }).send(topic, 0))).toBe(1);
  const { data, properties } = await observer.receive();
  await (await client.createProducer({ topic })).send({ value: data, properties });
  await pulsar.topics.get(topic).waitForBacklog("s", 0);
  expect(handle).toHaveBeenCalledOnce();
});
