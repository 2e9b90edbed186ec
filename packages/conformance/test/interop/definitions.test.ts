import { defineTopic } from "@pulsewire/protocol/topics";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { expect, inject } from "vitest";
import { z } from "zod";
import { withPeer } from "../../src/interop/with-peer.ts";
import { receive } from "../../src/suite/receiving.ts";

const Reading = z.object({ host: z.string(), value: z.int(), parts: z.array(z.object({ x: z.number() })) });

/** Compatible versions of the peers' `Reading` class. */
const versions = [
  Reading,
  type({ host: "string", value: "number.integer", parts: type({ x: "number" }).array(), unit: "string = 'ms'" }),
  toStandardJsonSchema(
    v.object({
      parts: v.array(v.object({ x: v.number() })),
      value: v.pipe(v.number(), v.integer()),
      host: v.string(),
      note: v.nullish(v.string()),
      takenAt: v.optional(v.date(), () => new Date()),
    }),
  ),
  Reading.extend({ tags: z.array(z.string()).prefault([]) }),
];

const ours = (value: number) => ({ host: "a", value, parts: [{ x: 1.5 }] });
const theirs = (value: number) => ({ host: "a", value: String(value), parts: [1.5] });
const timeoutMs = 20_000;

for (const { name } of inject("peers")) {
  if (name !== "java" && name !== "python") continue;
  withPeer(name, `definitions and the ${name} client`, (behaviour, peer) => {
    behaviour("joins a topic that the peer registered, and does not lock the peer out", async ({ connect, topic }) => {
      await peer().produceValues(topic, "JSON", [theirs(1)]);
      const client = connect();
      const readings = defineTopic({ name: topic, validator: Reading });
      const earliest = { subscription: "ours", subscriptionInitialPosition: "Earliest" } as const;
      const consumer = await client.subscribe({ topic: readings, ...earliest });
      const producer = await client.createProducer({ topic: readings });
      await producer.send({ value: ours(2) });
      await peer().produceValues(topic, "JSON", [theirs(3)]);

      expect((await receive(consumer, 3)).map(({ value }) => value)).toEqual([1, 2, 3].map(ours));
      const request = { topic, subscription: "theirs", schema: "JSON", count: 3, timeoutMs };
      expect(await peer().receiveValues(request)).toEqual([1, 2, 3].map(theirs));
    });

    behaviour("refuses a definition that gives the peer's field another type", async ({ connect, topic }) => {
      await peer().produceValues(topic, "JSON", [theirs(1)]);
      const readings = defineTopic({ name: topic, validator: Reading.extend({ host: z.boolean() }) });
      const refusal = { code: "INCOMPATIBLE_SCHEMA", message: expect.stringMatching(/\bhost\b/) };
      await expect(connect().subscribe({ topic: readings, subscription: "ours" })).rejects.toMatchObject(refusal);
      await expect(connect().createProducer({ topic: readings })).rejects.toMatchObject(refusal);
    });

    if (name !== "java") return;
    for (const owner of ["a definition", "the peer"]) {
      behaviour(
        `the peer reads every version on a topic that ${owner} registered`,
        async ({ admin, connect, topic }) => {
          const client = connect();
          if (owner === "the peer") await peer().produceValues(topic, "JSON", []);
          for (const [index, validator] of versions.entries()) {
            const create = (pinned = {}) =>
              client.createProducer({ topic: defineTopic({ name: topic, validator, ...pinned }) });
            const hasFurtherField = owner === "the peer" && index > 0;
            if (hasFurtherField) await expect(create()).rejects.toThrow("avroDefinition");
            const stored = hasFurtherField && (await admin.schemas.getSchemaInfo(topic)).schemaData;
            const producer = await create(stored ? { avroDefinition: Buffer.from(stored).toString() } : {});
            await producer.send({ value: ours(index) });
          }
          const read = (schema: string) =>
            peer().receiveValues({ topic, subscription: schema, schema, count: versions.length, timeoutMs });
          expect(await read("JSON")).toEqual(versions.map((_, index) => theirs(index)));
          expect(await read("AUTO_CONSUME")).toMatchObject([
            { host: "a", value: "0" },
            // A pinned definition leaves the peer's schema unchanged, so that one lists no new field.
            { host: "a", value: "1", ...(owner === "a definition" && { unit: "ms" }) },
            { host: "a", value: "2" },
            { host: "a", value: "3" },
          ]);
        },
      );
    }
  });
}
