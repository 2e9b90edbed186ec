import { expect, it, vi } from "vitest";
import { AuthorizationError } from "../../src/errors.ts";
import { Schema } from "../../src/schema/schema.ts";
import { single } from "../consumer/entries.ts";
import { start } from "../worker/worker-fixture.ts";

async function startWithoutSchema() {
  const handler = vi.fn();
  const schema = { ...Schema.string, forWriter: () => Schema.string };
  const started = await start([], { schema, handler, deadLetter: false });
  const lookup = vi.fn().mockRejectedValue(new AuthorizationError("the token has expired"));
  Object.assign(started.broker.context.lookup, { schema: lookup });
  started.connection.deliver(single(0, "a", { metadata: { schemaVersion: new Uint8Array(8) } }));
  await started.advance(10);
  return { ...started, handler, lookup };
}

it("retries a message whose schema the broker could not provide", async () => {
  const { handler, lookup, advance, failures } = await startWithoutSchema();
  await advance(14_900);
  lookup.mockResolvedValue({ info: Schema.string.info });
  await advance(200);
  expect(handler).toHaveBeenCalledExactlyOnceWith("a", expect.objectContaining({ attempt: 1 }));
  expect(failures).toEqual([]);
});

it("waits for a schema only as long as the retries would take", async () => {
  const { advance, failures } = await startWithoutSchema();
  await advance(242_900);
  expect(failures).toEqual([]);
  await advance(200);
  expect(failures).toMatchObject([{ attempt: 1, reason: expect.stringContaining("the token has expired") }]);
});
