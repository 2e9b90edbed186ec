import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { start } from "../../worker/worker-fixture.ts";

it("counts a batch as one call, and starts a partial batch after maxWaitMs", async () => {
  const release = new Deferred<void>();
  const batches: string[] = [];
  const handler = (values: string[]): Promise<void> => {
    batches.push(values.join());
    return release.promise;
  };
  const { advance } = await start(["a", "b", "c", "d", "e"], { batch: { maxMessages: 2 }, handler });
  await advance(500);
  expect(batches).toEqual(["a,b"]);
  release.resolve();
  await advance(99);
  expect(batches).toEqual(["a,b", "c,d"]);
  await advance(1);
  expect(batches).toEqual(["a,b", "c,d", "e"]);
});
