import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Producer } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { ReplyWriter } from "../src/requests/reply-writer.ts";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

it("does not retain the receipts of stored replies", async () => {
  const ids: WeakRef<object>[] = [];
  const send = async (): Promise<object> => {
    const id = {};
    ids.push(new WeakRef(id));
    return id;
  };
  const writer = new ReplyWriter({ send } as unknown as Producer<unknown>, "request", 10, () => ({}), vi.fn());
  for (const value of [1, 2, 3, 4]) {
    writer.next(value);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(ids).toHaveLength(4);
  await expect
    .poll(
      () => {
        collectGarbage();
        return ids.filter((id) => id.deref() !== undefined);
      },
      { timeout: 10_000 },
    )
    .toEqual([]);
});

it("reports the error that a reply throws while it is encoded, and keeps its text from the caller", async () => {
  const log = vi.fn();
  const sent: unknown[] = [];
  const send = async ({ value }: { value: Uint8Array }) => sent.push(JSON.parse(Buffer.from(value).toString()));
  const writer = new ReplyWriter({ send } as unknown as Producer<unknown>, "request", 10, () => ({}), log);
  writer.next({
    toJSON() {
      throw new Error("no connection to db.internal");
    },
  });
  await writer.end();
  expect(sent).toEqual([{ status: "error", message: "failed to encode the reply" }]);
  expect(log.mock.calls).toEqual([[new Error("no connection to db.internal")]]);
});

it("replies with the bytes that a reused buffer had when it was emitted", async () => {
  const sent: string[] = [];
  const send = async ({ value }: { value: Uint8Array }) => sent.push(Buffer.from(value).toString());
  const writer = new ReplyWriter({ send } as unknown as Producer<unknown>, "request", 10, () => ({}), vi.fn());
  const buffer = Buffer.alloc(1);
  for (const text of ["a", "b"]) writer.next(buffer.fill(text));
  await writer.end();
  expect(sent).toEqual(["a", "b"]);
});
