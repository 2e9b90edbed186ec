// @module-tag quick
import { expect, it, vi } from "vitest";
import { single } from "../consumer/entries.ts";
import { start } from "./worker-fixture.ts";

it("passes a null value to the handler with allowNull", async () => {
  const handler = vi.fn();
  const { advance, connection } = await start([], { allowNull: true, handler });
  connection.deliver(single(0, "", { metadata: { nullValue: true } }));
  await advance(0);
  expect(handler.mock.calls).toMatchObject([[null, { attempt: 1 }]]);
});

it.each<[string, (context: object) => object]>([
  ["a copy", (context) => ({ ...context })],
  ["a Proxy", (context) => new Proxy(context, {})],
  ["an object that inherits", (context) => Object.create(context) as object],
])("passes a plain context whose signal works through %s", async (_, wrap) => {
  const handler = vi.fn((_value: unknown, _context: object) => {});
  const { advance } = await start(["a"], { handler });
  await advance(10);
  const context = handler.mock.calls[0]?.[1] ?? {};
  expect(Reflect.get(wrap(context), "signal")).toBeInstanceOf(AbortSignal);
  expect(context).toStrictEqual({
    message: expect.anything(),
    id: expect.any(String),
    attempt: 1,
    signal: expect.any(AbortSignal),
  });
});
