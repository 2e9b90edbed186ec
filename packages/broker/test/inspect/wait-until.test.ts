import { expect, it } from "vitest";
import { waitUntil } from "../../src/inspect/wait-until.ts";

it("polls until there is a result", async () => {
  let polls = 0;
  const found = await waitUntil(
    () => (++polls === 3 ? "found" : undefined),
    () => "nothing",
  );
  expect([found, polls]).toEqual(["found", 3]);
});

it("describes the last state on timeout", async () => {
  const wait = waitUntil(
    () => undefined,
    () => "a backlog of 0 (found 7)",
    { timeoutMs: 5 },
  );
  await expect(wait).rejects.toMatchObject({
    code: "TIMEOUT",
    message: "timed out after 5 ms waiting for a backlog of 0 (found 7)",
  });
});

it("can be aborted", async () => {
  const signal = AbortSignal.abort(new Error("enough"));
  const wait = waitUntil(
    () => undefined,
    () => "",
    { signal },
  );
  await expect(wait).rejects.toThrow("enough");
});

it("rejects if the callback throws", async () => {
  const wait = waitUntil(
    () => {
      throw new Error("no such topic");
    },
    () => "",
  );
  await expect(wait).rejects.toThrow("no such topic");
});
