import { expect, it, vi } from "vitest";
import { Schema } from "../../src/schema/schema.ts";
import { fail, type Options, start } from "../worker/worker-fixture.ts";

it("gives each attempt the bytes as they were sent", async () => {
  const seen: string[] = [];
  const handler = (bytes: Buffer): void => {
    seen.push(bytes.toString());
    bytes.fill("x");
    fail();
  };
  const { advance } = await start(["abc"], { schema: Schema.bytes, handler } as unknown as Options);
  await advance(1500);
  expect(seen).toEqual(["abc", "abc"]);
});

it("does not retry a nonRetriable error", async () => {
  const handler = vi.fn(() => Promise.reject(new RangeError("no such account")));
  const retry = { mode: "inline", onExhausted: "ack" } as const;
  const { advance, connection } = await start(["a"], { nonRetriable: [RangeError], deadLetter: false, retry, handler });
  await advance(5000);
  expect([handler.mock.calls.length, connection.acked]).toEqual([1, ["1:0"]]);
});
