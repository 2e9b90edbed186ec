import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { PublishResult } from "../../src/broker/publisher.ts";
import { Callbacks } from "../../src/http/callbacks.ts";
import { Idempotency, type IdempotencyStore, type Publication } from "../../src/publish/idempotency.ts";
import { MemoryIdempotencyStore } from "../../src/publish/memory-idempotency-store.ts";
import { ONE_CALLER } from "../serve.ts";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const callbacks = new Callbacks(60_000, { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} });
const payload = Buffer.from("paid");
const stored: PublishResult = { messageId: "1:2:-1", topic: "t" };
const never = (): Promise<PublishResult> => new Promise(() => {});
const publishing = (publish: () => Promise<PublishResult>): Publication => ({
  request: { method: "POST", originalUrl: "/", body: payload } as never,
  topic: "t",
  build: async () => ({ bytes: async () => payload, publish }),
});

it("releases a key when a crashed process's lease expires", async () => {
  const store = new MemoryIdempotencyStore();
  const crashedStore: IdempotencyStore = {
    add: (...record) => store.add(...record),
    set: () => Promise.resolve(),
    delete: () => Promise.resolve(),
  };
  void new Idempotency({ ...ONE_CALLER, store: crashedStore }, callbacks).once("k", publishing(never));
  const idempotency = new Idempotency({ ...ONE_CALLER, store }, callbacks);
  const again = () =>
    idempotency.once(
      "k",
      publishing(() => Promise.resolve(stored)),
    );
  await vi.advanceTimersByTimeAsync(29_999);
  await expect(again()).rejects.toMatchObject({ status: 409 });
  await vi.advanceTimersByTimeAsync(1);
  expect(await again()).toEqual({ result: stored, isReplay: false });
  await vi.advanceTimersByTimeAsync(86_000_000);
  expect(await again()).toEqual({ result: stored, isReplay: true });
});

it("reports the publish error even if the store also fails", async () => {
  const store = new MemoryIdempotencyStore();
  vi.spyOn(store, "delete").mockRejectedValue(new Error("the store is away"));
  const publishError = new Error("the broker is away");
  const once = new Idempotency({ ...ONE_CALLER, store }, callbacks).once(
    "k",
    publishing(() => Promise.reject(publishError)),
  );
  await expect(once).rejects.toBe(publishError);
});

it("renews the lease while the request is in progress", async () => {
  const idempotency = new Idempotency({ ...ONE_CALLER, leaseMs: 300 }, callbacks);
  let store: (result: PublishResult) => void = () => {};
  const first = idempotency.once(
    "k",
    publishing(() => {
      return new Promise((resolve) => {
        store = resolve;
      });
    }),
  );
  await vi.advanceTimersByTimeAsync(60_000);
  await expect(idempotency.once("k", publishing(never))).rejects.toMatchObject({ status: 409 });
  store(stored);
  expect(await first).toEqual({ result: stored, isReplay: false });
  expect(vi.getTimerCount()).toBe(0);
  expect(await idempotency.once("k", publishing(never))).toEqual({ result: stored, isReplay: true });
});

it("does not overwrite the result with an in-flight lease renewal", async () => {
  const records: unknown[] = [];
  let renew = (): void => {};
  const store: IdempotencyStore = {
    add: () => Promise.resolve(undefined),
    set: async (_key, { result }) => {
      if (result === undefined) {
        await new Promise<void>((resolve) => {
          renew = resolve;
        });
      }
      records.push(result);
    },
    delete: () => Promise.resolve(),
  };
  let publish: (result: PublishResult) => void = () => {};
  const once = new Idempotency({ ...ONE_CALLER, store, leaseMs: 300 }, callbacks).once(
    "k",
    publishing(() => {
      return new Promise((resolve) => {
        publish = resolve;
      });
    }),
  );
  await vi.advanceTimersByTimeAsync(100);
  publish(stored);
  await vi.advanceTimersByTimeAsync(0);
  renew();
  await once;
  expect(records).toEqual([undefined, stored]);
});
