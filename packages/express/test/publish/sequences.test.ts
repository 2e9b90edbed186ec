import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll }, { config: { deduplicationEnabled: true } });

/** Starts an independent application to simulate a separate process. */
async function serveCounted(topic: string): Promise<string> {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const sequenceId = ({ headers }: express.Request): bigint => BigInt(String(headers["x-sequence"]));
  const app = express().use(express.json());
  app.post("/", pulsar.publish({ topic, producerName: "till-3", sequenceId }));
  app.get("/readyz", pulsar.readiness({ showTopics: true }));
  return (await serve(app)).url;
}

it("deduplicates by sequence id and reports duplicates", async () => {
  const topic = broker.topic();
  const url = await serveCounted(topic);
  const send = async (sequence: string): Promise<unknown> =>
    (await read(await post(url, [sequence], { "X-Sequence": sequence }))).body;
  const largest = String(2n ** 62n);
  expect(await send("10")).toMatchObject({ sequenceId: "10" });
  expect(await send("10")).toMatchObject({ sequenceId: "10", duplicate: true });
  expect(await send("9")).toMatchObject({ duplicate: true });
  expect(await send(largest)).toEqual({ topic, sequenceId: largest, messageId: expect.any(String) as string });
  expect((await broker.topics.get(topic).messages()).map(({ text }) => text)).toEqual(['["10"]', `["${largest}"]`]);
  expect((await post(url, {}, { "X-Sequence": "-1" })).status).toBe(422);
  expect(await read(await fetch(`${url}/readyz`))).toMatchObject({ body: { producers: { [topic]: "ready" } } });
  const another = await serveCounted(topic);
  expect((await post(another, {}, { "X-Sequence": "1" })).status, "the name is taken").toBe(409);
});

it("sets Location without allowing header injection", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  const location = ({ messageId }: { readonly messageId: string }, { body }: express.Request): string =>
    `/messages/${messageId}?for=${body.name}`;
  app.post("/", pulsar.publish({ topic: broker.topic(), location }));
  const response = await post((await serve(app)).url, { name: "x\r\nSet-Cookie: a=b" });
  const { messageId } = (await response.json()) as { readonly messageId: string };
  expect(response.headers.get("location")).toBe(`/messages/${messageId}?for=x%0D%0ASet-Cookie:%20a=b`);
  expect(response.headers.get("set-cookie")).toBeNull();
});
