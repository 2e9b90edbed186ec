import { Schema, type SchemaInfo } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { PulsarAdminError } from "../src/errors.ts";
import { uploadSchema } from "../src/upload-schema.ts";

const jsonSchema = { input: () => ({ type: "string" }), output: () => ({ type: "string" }) };
const validator = {
  "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }), jsonSchema },
} as const;

it.each([403, 429, 500])("registers no validator's schema if reading the topic's fails with %i", async (status) => {
  const failure = new PulsarAdminError("GET /schema", status, "failed");
  const upload = vi.fn(async () => {});
  const get = () => Promise.reject(failure);
  const info = Schema.json({ validator }).info as SchemaInfo;
  const registry = { request: "POST /schema", preferred: undefined, logger: silentLogger, upload, get };
  await expect(uploadSchema("orders", info, registry)).rejects.toBe(failure);
  expect(upload).not.toHaveBeenCalled();
});
