import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { applyProducerDefinition } from "../../src/producer/definition-options.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { withProducerDefaults } from "../../src/requests/producer-defaults.ts";

const plain = { name: "notes", validator: z.string(), avroDefinition: false } as const;
const topic = defineTopic({ ...plain, hashingScheme: "BoostHash" });
const resolve = (options: object) => resolveProducerOptions(applyProducerDefinition({ topic, ...options }));

it("rejects an unknown hashingScheme in a definition", () => {
  expect(() => defineTopic({ ...plain, hashingScheme: "murmur" as never })).toThrow(
    'hashingScheme must be JavaStringHash or Murmur3_32Hash or BoostHash, got "murmur"',
  );
});

it("accepts the same scheme, and a routing mode for messages without a key", () => {
  const options = { hashingScheme: "BoostHash", messageRoutingMode: "SinglePartition" };
  expect(resolve(options)).toMatchObject(options);
});

it.each([{ hashingScheme: "JavaStringHash" }, { messageRouter: () => 0 }])("refuses %o", (options) => {
  expect(() => resolve(options)).toThrow(
    `${Object.keys(options)[0]} must be omitted, because the topic definition has hashingScheme "BoostHash"`,
  );
});

it("leaves the scheme to the producer if the definition has none", () => {
  const options = { topic: defineTopic(plain), hashingScheme: "Murmur3_32Hash" };
  expect(resolve(options).hashingScheme).toBe("Murmur3_32Hash");
});

it("ignores the definition's scheme on a scalable topic", () => {
  const scalable = topic.named("topic://public/default/notes");
  expect(() => resolve({ topic: scalable })).not.toThrow();
  expect(() => resolve({ topic: scalable, hashingScheme: "Murmur3_32Hash" })).not.toThrow();
});

it("replaces a caller's default for a request that is not stored", () => {
  const request = defineRequest({ ...plain, reply: z.void(), storeRequests: false, hashingScheme: "BoostHash" });
  const name = "non-persistent://public/default/notes";
  expect(withProducerDefaults(name, { hashingScheme: "Murmur3_32Hash" }, request).hashingScheme).toBe("BoostHash");
});
