import { expect, it } from "vitest";
import { DetachableStorage } from "../../src/core/detachable-storage.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";

const entry = { bytes: Buffer.from("x"), brokerEntryMetadata: undefined };

it("forwards calls while attached", async () => {
  const storage = new MemoryStorage(1000);
  const view = new DetachableStorage(storage);
  view.metadata.put("/a/b", 1);
  const ledgerId = view.ledgers.newLedgerId();
  let failure: Error | undefined | null = null;
  view.ledgers.append(ledgerId, 0, entry, (error) => {
    failure = error;
  });
  await view.metadata.flush();
  expect(failure).toBeUndefined();
  expect(storage.ledgers.read(ledgerId, 0)?.bytes.toString()).toBe("x");
  expect(storage.metadata.get("/a/b")).toBe(1);
  expect([view.maxBytes, view.usedBytes, view.metadata.list("/a")]).toEqual([1000, storage.usedBytes, ["/a/b"]]);
});

it("discards metadata writes and rejects entries once detached", () => {
  const storage = new MemoryStorage();
  const view = new DetachableStorage(storage);
  const ledgerId = view.ledgers.newLedgerId();
  view.metadata.put("/a", 1);
  view.onPressure = () => {};
  view.detach();
  view.metadata.put("/a", 2);
  view.metadata.delete("/a");
  view.ledgers.deleteLedger(ledgerId);
  view.onPressure = () => {};
  let failure: Error | undefined;
  view.ledgers.append(ledgerId, 0, entry, (error) => {
    failure = error;
  });
  expect(failure).toMatchObject({ code: "ALREADY_CLOSED" });
  expect(storage.metadata.get("/a")).toBe(1);
  expect(storage.ledgers.extent(ledgerId).entries).toBe(0);
  expect(storage.onPressure).toBeUndefined();
});
