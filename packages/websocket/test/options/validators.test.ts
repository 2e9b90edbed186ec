import { expect, it, onTestFinished, vi } from "vitest";
import { Schema } from "../../src/index.ts";
import { FakeService } from "../util/fake-service.ts";

/** The members of a Zod 4 object that matter here. */
const validator = { shape: {}, encode: () => ({}), decode: () => ({}) };

it("rejects a validator as the schema", async () => {
  const created = new FakeService().client().createProducer({ topic: "t", schema: validator as never });
  await expect(created).rejects.toThrow("such as Schema.json()");
});

it("warns that Schema.json() does not validate", () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const json: (options: object) => unknown = Schema.json.bind(Schema);
  json({ validator });
  expect(warn.mock.calls[0]?.[0]).toContain("Schema.json() ignores options");
});
