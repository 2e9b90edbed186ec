// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { setUp, WAYS } from "./ways-to-publish.ts";

const fields = [
  { name: "customer", type: ["null", "string"], default: null },
  { name: "count", type: "int" },
];
const java = Schema.json<object>({ definition: { type: "record", name: "Order", namespace: "shop", fields } });
const validator = z.object({ customer: z.string(), count: z.number() });

/** These declare no schema that is derived from the validator. */
const OTHERS = /with (an asynchronous )?validate$|^pulsewire produce$/;

onEachBroker("a value that does not fit another client's schema", (behaviour) => {
  behaviour("is refused by every way to publish", async (context) => {
    const { admin, connect, topic } = context;
    const owner = await connect().subscribe({ topic, subscription: "owner", schema: java });
    let next = owner.receive();
    const parts = await setUp(context, { validator: validator as never }, () => next);
    for (const [name, { needs, publish }] of Object.entries(WAYS)) {
      if (needs === "an Avro definition" || OTHERS.test(name)) continue;
      const error = await publish(parts, { customer: name, count: 1.5 }).catch((error: unknown) => error);
      const codes = /page|gateway/.test(name) ? ["INCOMPATIBLE_SCHEMA"] : ["SCHEMA_SERIALIZATION", 422];
      expect.soft(Object(error).code, `${name}: ${String(error)}`).toBeOneOf(codes);
      if (name.startsWith("a route")) expect.soft(String(error), name).toContain('"pointer":"/count"');
      await publish(parts, { customer: name, count: 1 });
      expect((await next).value).toEqual({ customer: name, count: 1 });
      next = owner.receive();
    }
    next.catch(() => {});
    expect(await admin.schemas.getAllSchemas(topic)).toHaveLength(1);
  });
});
