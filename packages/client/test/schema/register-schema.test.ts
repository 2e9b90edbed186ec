import { expect, it, vi } from "vitest";
import { IncompatibleSchemaError } from "../../src/errors.ts";
import { avroInfo } from "../../src/schema/avro/avro-info.ts";
import { registerSchema } from "../../src/schema/register-schema.ts";

it("repeats the fallback if the broker has not freed the producer id yet", async () => {
  const fallback = avroInfo("JSON", { type: "int" });
  const request = vi
    .fn(async (info: unknown) => info)
    .mockRejectedValueOnce(new IncompatibleSchemaError("Schema not found and schema auto updating is disabled."))
    .mockRejectedValueOnce(
      new IncompatibleSchemaError("Producer is already failed to register present on the connection"),
    );
  const target = { topic: "t", lookup: { schema: async () => undefined } };
  expect(await registerSchema({ ...avroInfo("JSON", { type: "long" }), fallback }, target, request)).toBe(fallback);
});
