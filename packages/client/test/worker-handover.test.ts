import { expect, it, vi } from "vitest";
import { start } from "./worker/worker-fixture.ts";

it("acknowledges a message that finished just before the worker lost its partition", async () => {
  const handler = vi.fn();
  const { connection, advance } = await start(["a"], { ordering: "topic", handler });
  await advance(0);
  expect(handler).toHaveBeenCalledOnce();
  connection.setActive(false);
  await advance(5);
  expect(connection.acks).toHaveLength(1);
});
