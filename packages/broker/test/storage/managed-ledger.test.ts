import { ManualClock } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { BrokerError } from "../../src/errors.ts";
import { formatPosition, LATEST, type Position } from "../../src/position/position.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import { appended, entryOf, LateStore, METADATA, openLedger, textsOf } from "./ledger-fixture.ts";

const EVERY = (): boolean => true;

describe("managed ledger", () => {
  it("starts a new ledger on each opening and drops one that stayed empty", async () => {
    const storage = new MemoryStorage();
    const first = openLedger(storage);
    await appended(first, "a");
    await first.close();
    const second = openLedger(storage);
    expect(second.ledgers.map(({ entries }) => entries)).toEqual([1, 0]);
    const empty = second.ledgers[1]?.ledgerId;
    await second.close();
    const third = openLedger(storage);
    expect(third.ledgers.map(({ entries }) => entries)).toEqual([1, 0]);
    expect(third.ledgers[1]?.ledgerId).toBeGreaterThan(empty ?? 0);
  });

  it("makes an entry readable only after the store confirms it", () => {
    const storage = new LateStore(new MemoryStorage());
    const ledger = openLedger(storage);
    const position = ledger.append(entryOf("a"), METADATA, () => {});
    expect(ledger.readFrom(position)).toBeUndefined();
    expect(ledger.lastConfirmed.entryId).toBe(-1);
    expect(ledger.next({ ...position, entryId: -1 })).toEqual(position);
    storage.confirm();
    expect(ledger.readFrom(position)?.bytes.toString()).toBe("a");
    expect(ledger.lastConfirmed).toEqual(position);
  });

  it("completes appends in order across a rollover", () => {
    const storage = new LateStore(new MemoryStorage());
    const ledger = openLedger(storage);
    const answers: string[] = [];
    const append = (text: string): Position =>
      ledger.append(entryOf(text), METADATA, (error, at) =>
        answers.push(error?.message ?? `${text}@${formatPosition(at)}`),
      );
    const a = append("a");
    ledger.roll();
    const b = append("b");
    storage.confirm(1);
    expect(answers).toEqual([`a@${formatPosition(a)}`]);
    storage.confirm();
    expect(answers).toEqual([`a@${formatPosition(a)}`, `b@${formatPosition(b)}`]);
    expect(ledger.countBetween({ ledgerId: -1, entryId: -1 }, LATEST)).toBe(2);
  });

  it("fails pending appends after an error and continues in a new ledger", () => {
    const storage = new LateStore(new MemoryStorage());
    const ledger = openLedger(storage);
    const answers: string[] = [];
    const append = (text: string): Position =>
      ledger.append(entryOf(text), METADATA, (error) => answers.push(error === undefined ? text : `${text} failed`));
    const good = append("a");
    storage.nextError = new BrokerError("STORAGE_IO", "disk");
    append("b");
    append("c");
    storage.confirm();
    expect(answers).toEqual(["a", "b failed", "c failed"]);
    expect(ledger.lastConfirmed).toEqual(good);
    const next = append("d");
    storage.confirm();
    expect(next.ledgerId).toBeGreaterThan(good.ledgerId);
    expect(next.entryId).toBe(0);
    expect(textsOf(ledger)).toEqual(["a", "d"]);
    expect(textsOf(openLedger(storage))).toEqual(["a", "d"]);
  });

  it("drops a ledger whose first append failed", () => {
    const storage = new LateStore(new MemoryStorage());
    const ledger = openLedger(storage);
    storage.nextError = new BrokerError("STORAGE_IO", "disk");
    ledger.append(entryOf("a"), METADATA, () => {});
    storage.confirm();
    ledger.append(entryOf("b"), METADATA, () => {});
    storage.confirm();
    expect(ledger.ledgers.map(({ entries }) => entries)).toEqual([1]);
  });

  it("continues in the same ledger after the storage was full", async () => {
    const storage = new MemoryStorage(2000);
    const ledger = openLedger(storage, { maxEntriesPerLedger: 1, minLedgerRolloverMs: 0 });
    const positions = [];
    for (const text of ["a", "b", "c"]) positions.push(await appended(ledger, text));
    await expect(appended(ledger, "x".repeat(2000))).rejects.toMatchObject({
      code: "STORAGE_FULL",
      message: expect.stringMatching(/maxMemoryBytes/),
    });
    const ledgers = ledger.ledgers.length;
    await expect(appended(ledger, "x".repeat(2000))).rejects.toMatchObject({ code: "STORAGE_FULL" });
    expect(ledger.ledgers.length).toBe(ledgers);
    await appended(ledger, "d");
    expect(textsOf(ledger)).toEqual(["a", "b", "c", "d"]);
  });

  it("trims unneeded ledgers under storage pressure", async () => {
    const storage = new MemoryStorage(100_000);
    const ledger = openLedger(storage);
    let calls = 0;
    storage.onPressure = () => {
      calls++;
      ledger.trim(ledger.lastConfirmed, EVERY);
    };
    for (let i = 0; i < 500; i++) await appended(ledger, "x".repeat(2000));
    expect(calls).toBeGreaterThan(0);
    expect(storage.usedBytes).toBeLessThanOrEqual(100_000);
    expect(ledger.lastConfirmed).toEqual(ledger.previous(LATEST));
  });

  it("keeps the last position when everything before it was trimmed", async () => {
    const ledger = openLedger(new MemoryStorage());
    const last = await appended(ledger, "a");
    ledger.roll();
    expect(ledger.trim(last, EVERY)).toBe(1);
    expect(ledger.entryCount).toBe(0);
    expect(ledger.read(last)).toBeUndefined();
    expect(ledger.lastConfirmed).toEqual(last);
    const next = ledger.next(last);
    expect(next.ledgerId).toBeGreaterThan(last.ledgerId);
    expect(ledger.firstPosition()).toEqual(next);
    expect(await appended(ledger, "b")).toEqual(next);
  });

  it("never trims the current ledger or past a retained one", async () => {
    const ledger = openLedger(new MemoryStorage());
    for (const text of ["a", "b", "c", "d"]) {
      await appended(ledger, text);
      if (text !== "d") ledger.roll();
    }
    const second = ledger.ledgers[1]?.ledgerId;
    ledger.trim(LATEST, ({ ledgerId }) => ledgerId !== second);
    expect(textsOf(ledger)).toEqual(["b", "c", "d"]);
    ledger.trim(LATEST, EVERY);
    expect(textsOf(ledger)).toEqual(["d"]);
  });

  it("rolls when a ledger is full and old enough, or too old", async () => {
    const clock = new ManualClock(1_700_000_000_000);
    const config = { maxEntriesPerLedger: 2, minLedgerRolloverMs: 1000, maxLedgerRolloverMs: 5000 };
    const ledger = openLedger(new MemoryStorage(), config, clock);
    for (const text of ["a", "b", "c"]) await appended(ledger, text);
    expect(ledger.ledgers).toHaveLength(1);
    clock.advance(1000);
    await appended(ledger, "d");
    expect(ledger.ledgers).toHaveLength(2);
    clock.advance(5000);
    await appended(ledger, "e");
    expect(ledger.ledgers.map(({ entries }) => entries)).toEqual([3, 1, 1]);
  });

  it("rejects appends once terminated, even after reopening", async () => {
    const storage = new MemoryStorage();
    const ledger = openLedger(storage);
    const last = await appended(ledger, "a");
    expect(ledger.terminate()).toEqual(last);
    await expect(appended(ledger, "b")).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await ledger.close();
    const again = openLedger(storage);
    expect(again.isTerminated).toBe(true);
    expect(again.lastConfirmed).toEqual(last);
    await expect(appended(again, "b")).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(textsOf(again)).toEqual(["a"]);
  });

  it("leaves nothing behind when it is deleted", async () => {
    const storage = new MemoryStorage();
    const ledger = openLedger(storage);
    await appended(ledger, "a");
    ledger.roll();
    await appended(ledger, "b");
    ledger.delete();
    await ledger.close();
    expect(storage.usedBytes).toBe(0);
    expect(storage.metadata.list("")).toEqual([]);
    expect(textsOf(openLedger(storage))).toEqual([]);
  });

  it("waits for pending appends before closing", async () => {
    const storage = new LateStore(new MemoryStorage());
    const ledger = openLedger(storage);
    const events: string[] = [];
    ledger.append(entryOf("a"), METADATA, () => events.push("stored"));
    const closed = ledger.close().then(() => events.push("closed"));
    await Promise.resolve();
    expect(events).toEqual([]);
    storage.confirm();
    await closed;
    expect(events).toEqual(["stored", "closed"]);
  });

  it("survives a callback that throws and one that appends", async () => {
    const ledger = openLedger(new MemoryStorage());
    ledger.append(entryOf("a"), METADATA, () => {
      ledger.append(entryOf("b"), METADATA, () => {});
      throw new Error("of the caller");
    });
    await appended(ledger, "c");
    expect(textsOf(ledger)).toEqual(["a", "b", "c"]);
  });
});
