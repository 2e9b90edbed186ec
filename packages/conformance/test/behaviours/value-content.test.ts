// Every path that writes or reads a JSON value follows one rule: the content arrives, or the value is refused.
import { Controller } from "@nestjs/common";
import { Payload, RpcException } from "@nestjs/microservices";
import { Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarRequest } from "@pulsewire/nestjs";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { Schema as PageSchema } from "@pulsewire/websocket";
import { lastValueFrom } from "rxjs";
import { expect, it } from "vitest";
import { z } from "zod";
import { connectNestClient, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const validator = z.object({ details: z.unknown() });
const LOSSY = { details: new Map([["tea", 2]]) };
const REFUSAL = "JSON cannot store details (Map)";
const LATIN_1 = Buffer.from('{"details":"Köln"}', "latin1");

it("refuses lost content and invalid UTF-8 in a page's schemas", () => {
  expect(() => PageSchema.json().encode(LOSSY)).toThrow(REFUSAL);
  expect(() => defineTopic({ name: "events", validator }).stringify(LOSSY)).toThrow(REFUSAL);
  for (const schema of [PageSchema.json(), PageSchema.string])
    expect(() => schema.decode(LATIN_1)).toThrow("not valid UTF-8");
});

onEachBroker("the content of a value", (behaviour) => {
  behaviour("is never lost by a producer, a caller or a Nest client", async (context) => {
    const { connect, newTopic } = context;
    const [client, nest] = [connect(), connectNestClient(context)];
    const sendWith = async (schema: Schema<unknown>) =>
      (await client.createProducer({ topic: newTopic(), schema })).send({ value: LOSSY });
    const request = defineRequest({ name: newTopic(), validator, reply: z.unknown() });
    await using caller = createCaller({ client });
    const paths: Record<string, () => Promise<unknown>> = {
      "Schema.json()": () => sendWith(Schema.json()),
      "a validator": () => sendWith(Schema.json({ validator })),
      "a definition": async () =>
        (await client.createProducer({ topic: defineTopic({ name: newTopic(), validator }) })).send({ value: LOSSY }),
      "a defined request": () => caller.requestFrom(request, LOSSY),
      "emit()": () => lastValueFrom(nest.emit(newTopic(), LOSSY)),
      "send()": () => lastValueFrom(nest.send(newTopic(), LOSSY)),
    };
    const refusal = { code: "SCHEMA_SERIALIZATION", message: expect.stringContaining(REFUSAL) };
    for (const [name, send] of Object.entries(paths)) await expect(send(), name).rejects.toMatchObject(refusal);
  });

  behaviour("is never lost by a reply, and an error reply keeps its fields", async (context) => {
    const { topic } = context;

    @Controller()
    class Stock {
      @PulsarRequest(topic)
      answer(@Payload() kind: string): unknown {
        if (kind === "reply") return LOSSY;
        throw new RpcException({ code: "EMPTY", left: Number.NaN, reason: new Error("no tea") });
      }
    }
    await startNestService(context, [Stock]);
    const client = connectNestClient(context);
    const ask = (kind: string): Promise<unknown> => lastValueFrom(client.send(topic, kind));
    await expect(ask("reply")).rejects.toMatchObject({ message: "failed to encode the reply" });
    await expect(ask("error")).rejects.toMatchObject({ code: "EMPTY" });
  });

  behaviour("is invalid if it is not UTF-8", async ({ connect, newTopic }) => {
    const client = connect();
    const typed = Schema.json({ validator });
    const readers: [writer: Schema<unknown>, reader: Schema<unknown>][] = [
      [Schema.json(), Schema.json()],
      [typed, typed],
      [typed, Schema.autoConsume],
      [Schema.string, Schema.string],
    ];
    for (const [{ info }, schema] of readers) {
      const topic = newTopic();
      const producer = await client.createProducer({ topic, schema: { ...Schema.bytes, info } });
      const consumer = await client.subscribe({ topic, subscription: "labels", schema });
      await producer.send({ value: LATIN_1 });
      const message = await consumer.receive();
      expect(() => message.value).toThrow("not valid UTF-8");
    }
  });
});
