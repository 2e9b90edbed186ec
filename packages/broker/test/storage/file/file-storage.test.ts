import fs from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Storage } from "../../../src/storage/storage.ts";
import { createFolder } from "../../fixtures/folder.ts";
import { appended, openLedger, textsOf } from "../ledger-fixture.ts";
import { copyFolder, createWarnings, FailingFiles, ledgerTexts, open, segmentsOf, store } from "./file-fixture.ts";

async function openHere(...args: Parameters<typeof open>): Promise<Storage> {
  const storage = await open(...args);
  onTestFinished(() => storage.close().catch(() => {}));
  return storage;
}

describe("file storage", { timeout: 60_000 }, () => {
  it("restores entries and documents when reopened", async () => {
    const folder = createFolder();
    const first = await openHere(folder);
    const id = first.ledgers.newLedgerId();
    first.metadata.put("/a/b", { x: [1, null, "ü"] });
    first.metadata.put("/a/c", 1);
    first.metadata.delete("/a/c");
    await Promise.all(Array.from({ length: 100 }, (_, i) => store(first, id, i, `m${i}`)));
    expect(ledgerTexts(first, id)).toHaveLength(100);
    await first.close();
    const second = await openHere(folder);
    expect(ledgerTexts(second, id)).toEqual(Array.from({ length: 100 }, (_, i) => `m${i}`));
    expect(second.ledgers.read(id, 7)?.brokerEntryMetadata?.toString()).toBe("#7");
    expect(second.metadata.list("/a")).toEqual(["/a/b"]);
    expect(second.metadata.get("/a/b")).toEqual({ x: [1, null, "ü"] });
    expect(second.ledgers.newLedgerId()).toBeGreaterThan(id);
    expect(second.usedBytes).toBeGreaterThan(0);
  });

  it("stops writing and rejects pending calls once halted", async () => {
    const folder = createFolder();
    const first = await openHere(folder);
    const id = first.ledgers.newLedgerId();
    first.metadata.put("/kept", 1);
    await store(first, id, 0, "kept");
    const waiting = store(first, id, 1, "lost");
    first.metadata.put("/lost", 1);
    const flushed = first.metadata.flush();
    first.halt?.();
    await expect(waiting).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await expect(flushed).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await expect(store(first, id, 1, "late")).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await first.close();
    const second = await openHere(folder);
    expect(ledgerTexts(second, id)).toEqual(["kept"]);
    expect([second.metadata.get("/kept"), second.metadata.get("/lost")]).toEqual([1, undefined]);
  });

  it("never reuses a ledger id, even after deletion", async () => {
    const folder = createFolder();
    const first = await openHere(folder);
    const id = first.ledgers.newLedgerId();
    await store(first, id, 0, "a");
    first.ledgers.deleteLedger(id);
    await first.close();
    const second = await openHere(folder);
    expect(second.ledgers.extent(id)).toEqual({ entries: 0, sizeBytes: 0 });
    expect(second.ledgers.newLedgerId()).toBe(id + 1);
  });

  it("completes appends in order, including rejected ones", async () => {
    const storage = await openHere(createFolder(), { maxBytes: 250 });
    const id = storage.ledgers.newLedgerId();
    const answers: string[] = [];
    const recordAs = (name: string) => (error?: Error) =>
      answers.push(error === undefined ? name : `${name}: ${error.message}`);
    const entry = { bytes: Buffer.alloc(60), brokerEntryMetadata: undefined };
    storage.ledgers.append(id, 0, entry, recordAs("0"));
    storage.ledgers.append(id, 1, entry, recordAs("1"));
    storage.ledgers.append(id, 2, entry, recordAs("2"));
    expect(answers).toEqual([]);
    await storage.metadata.flush();
    expect(answers).toEqual(["0", "1", expect.stringMatching(/^2: .*192 of the 250 bytes of maxMemoryBytes/)]);
    storage.onPressure = () => storage.ledgers.deleteLedger(id);
    const next = storage.ledgers.newLedgerId();
    await store(storage, next, 0, "x".repeat(60));
  });

  it("drops a truncated last record with a warning and resumes writing", async () => {
    const folder = createFolder();
    const storage = await openHere(folder);
    const id = storage.ledgers.newLedgerId();
    await store(storage, id, 0, "first");
    const file = segmentsOf(folder)[0] ?? "";
    const before = fs.statSync(file).size;
    await store(storage, id, 1, "second");
    const after = fs.statSync(file).size;
    for (let size = before; size < after; size++) {
      const crashed = copyFolder(folder);
      fs.truncateSync(segmentsOf(crashed)[0] ?? "", size);
      const { logger, warnings } = createWarnings();
      const reopened = await open(crashed, { logger });
      const complete = ledgerTexts(reopened, id);
      expect(complete.slice(0, 1)).toEqual(["first"]);
      // The commit record is 20 bytes, so the entry before it may be complete.
      expect(complete.length).toBe(size >= after - 20 ? 2 : 1);
      expect(warnings.length).toBe(size === before || size === after - 20 ? 0 : 1);
      await store(reopened, id, complete.length, "third");
      await reopened.close();
      const again = await open(crashed);
      expect(ledgerTexts(again, id)).toEqual([...complete, "third"]);
      await again.close();
      fs.rmSync(crashed, { recursive: true });
    }
  });

  it("reports a flipped bit in committed data with its file and offset", async () => {
    const folder = createFolder();
    const storage = await openHere(folder);
    const id = storage.ledgers.newLedgerId();
    for (const [i, text] of ["one", "two", "three"].entries()) await store(storage, id, i, text);
    await storage.close();
    const file = segmentsOf(folder)[0] ?? "";
    const bytes = fs.readFileSync(file);
    // The last 20 bytes mark a clean shutdown; corrupting them loses no data.
    for (let at = 0; at < bytes.length - 20; at++) {
      const damaged = copyFolder(folder);
      const changed = Buffer.from(bytes);
      changed[at] = (changed[at] ?? 0) ^ (1 << (at % 8));
      fs.writeFileSync(segmentsOf(damaged)[0] ?? "", changed);
      await expect(open(damaged), `byte ${at}`).rejects.toMatchObject({
        code: "STORAGE_CORRUPT",
        message: expect.stringMatching(/log-0000000001 .*offset \d+/),
      });
      fs.rmSync(damaged, { recursive: true });
    }
  });

  it("drops a write whose sectors reached the disk out of order", async () => {
    const folder = createFolder();
    const storage = await openHere(folder);
    const id = storage.ledgers.newLedgerId();
    await store(storage, id, 0, "first");
    const before = fs.statSync(segmentsOf(folder)[0] ?? "").size;
    await Promise.all([1, 2, 3].map((i) => store(storage, id, i, "x".repeat(1000))));
    const crashed = copyFolder(folder);
    const file = segmentsOf(crashed)[0] ?? "";
    const bytes = fs.readFileSync(file);
    bytes.fill(0, Math.ceil(before / 512) * 512, Math.ceil(before / 512) * 512 + 512);
    fs.writeFileSync(file, bytes);
    const { logger, warnings } = createWarnings();
    const reopened = await openHere(crashed, { logger });
    expect(ledgerTexts(reopened, id)).toEqual(["first"]);
    expect(warnings).toHaveLength(1);
  });

  it("does not mistake a truncated message's payload for log records", async () => {
    const other = createFolder();
    const source = await open(other);
    const sourceId = source.ledgers.newLedgerId();
    for (let i = 0; i < 5; i++) await store(source, sourceId, i, "record");
    await source.close();
    const log = fs.readFileSync(segmentsOf(other)[0] ?? "");
    const folder = createFolder();
    const storage = await openHere(folder);
    const id = storage.ledgers.newLedgerId();
    await store(storage, id, 0, "first");
    await new Promise<void>((resolve, reject) => {
      const entry = { bytes: log, brokerEntryMetadata: undefined };
      storage.ledgers.append(id, 1, entry, (error) => (error === undefined ? resolve() : reject(error)));
    });
    const crashed = copyFolder(folder);
    const file = segmentsOf(crashed)[0] ?? "";
    fs.truncateSync(file, fs.statSync(file).size - 30);
    expect(ledgerTexts(await openHere(crashed), id)).toEqual(["first"]);
  });

  it("detects corruption on read", async () => {
    const folder = createFolder();
    const storage = await openHere(folder);
    const id = storage.ledgers.newLedgerId();
    await store(storage, id, 0, "payload");
    const file = segmentsOf(folder)[0] ?? "";
    const bytes = fs.readFileSync(file);
    bytes[bytes.indexOf("payload")] = 0;
    fs.writeFileSync(file, bytes);
    expect(() => storage.ledgers.read(id, 0)).toThrow(expect.objectContaining({ code: "STORAGE_CORRUPT" }));
  });

  it("reads each entry as soon as it is stored while others are being written", async () => {
    const storage = await openHere(createFolder());
    const id = storage.ledgers.newLedgerId();
    const read: (string | undefined)[] = [];
    const text = (i: number): string => `${i}:${"x".repeat((i * 7919) % 5000)}`;
    const writes = Array.from({ length: 400 }, (_, i) =>
      store(storage, id, i, text(i)).then(() => {
        read.push(storage.ledgers.read(id, i)?.bytes.toString());
      }),
    );
    for (let i = 400; i < 500; i++) {
      writes.push(store(storage, id, i, text(i)));
      if (i % 7 === 0) await writes.at(-1);
    }
    await Promise.all(writes);
    expect(read).toEqual(Array.from({ length: 400 }, (_, i) => text(i)));
    expect(ledgerTexts(storage, id)).toEqual(Array.from({ length: 500 }, (_, i) => text(i)));
  });

  it("recovers a topic's ledgers after a crash", async () => {
    const folder = createFolder();
    const ledger = openLedger(await openHere(folder));
    for (const name of ["a", "b", "c"]) await appended(ledger, name);
    ledger.roll();
    for (const name of ["d", "e"]) await appended(ledger, name);
    const crashed = await openHere(copyFolder(folder));
    const again = openLedger(crashed);
    expect(textsOf(again)).toEqual(["a", "b", "c", "d", "e"]);
    expect(again.lastConfirmed).toEqual(ledger.lastConfirmed);
    expect(again.sizeBytes).toBe(5);
    const next = await appended(again, "f");
    expect(next.ledgerId).toBeGreaterThan(ledger.lastConfirmed.ledgerId);
    again.trim(ledger.lastConfirmed, () => true);
    await again.close();
    expect(textsOf(openLedger(crashed))).toEqual(["f"]);
  });

  it("rejects an unknown format version", async () => {
    const folder = createFolder();
    await (await open(folder)).close();
    const manifest = `${folder}/manifest.json`;
    fs.writeFileSync(manifest, fs.readFileSync(manifest, "utf8").replace('"version":1', '"version":2'));
    await expect(open(folder)).rejects.toMatchObject({
      code: "STORAGE_CORRUPT",
      message: expect.stringContaining("format version 2, but this release supports 1"),
    });
  });

  it("rejects a log with a missing segment or manifest", async () => {
    const folder = createFolder();
    const storage = await openHere(folder, { segmentBytes: 200 });
    const id = storage.ledgers.newLedgerId();
    for (let i = 0; i < 10; i++) await store(storage, id, i, "x".repeat(100));
    const holed = copyFolder(folder);
    fs.rmSync(segmentsOf(holed)[1] ?? "");
    await expect(open(holed)).rejects.toMatchObject({
      code: "STORAGE_CORRUPT",
      message: expect.stringContaining("missing"),
    });
    const bare = copyFolder(folder);
    fs.rmSync(`${bare}/manifest.json`);
    await expect(open(bare)).rejects.toMatchObject({ code: "STORAGE_CORRUPT" });
  });

  it.each([0, 1, 30, 1000])(
    "keeps order when the disk fails for a while after %i bytes of a write",
    async (partialBytes) => {
      const folder = createFolder();
      const files = new FailingFiles();
      const storage = await openHere(folder, {}, files);
      const first = storage.ledgers.newLedgerId();
      await store(storage, first, 0, "a");
      files.partialBytes = partialBytes;
      files.failFrom = files.steps;
      storage.metadata.put("/during", 1);
      const answers = await Promise.allSettled([1, 2, 3].map((i) => store(storage, first, i, `lost${i}`)));
      for (const answer of answers)
        expect(answer).toMatchObject({ status: "rejected", reason: { code: "STORAGE_IO" } });
      await expect(store(storage, first, 1, "b")).rejects.toMatchObject({ code: "STORAGE_IO" });
      await expect(storage.metadata.flush()).rejects.toMatchObject({ code: "STORAGE_IO" });
      files.healAt = files.steps + 1;
      const second = storage.ledgers.newLedgerId();
      await store(storage, second, 0, "c");
      await storage.metadata.flush();
      const crashed = await openHere(copyFolder(folder));
      expect(ledgerTexts(crashed, first)).toEqual(["a"]);
      expect(ledgerTexts(crashed, second)).toEqual(["c"]);
      expect(crashed.metadata.get("/during")).toBe(1);
    },
  );

  it("writes all appends of a tick with one write and one sync", async () => {
    const files = new FailingFiles();
    const storage = await openHere(createFolder(), {}, files);
    const id = storage.ledgers.newLedgerId();
    await store(storage, id, 0, "a");
    const steps = files.steps;
    await Promise.all(Array.from({ length: 500 }, (_, i) => store(storage, id, i + 1, "b")));
    expect(files.steps - steps).toBe(2);
  });

  it("drains on close, which is idempotent", async () => {
    const folder = createFolder();
    const storage = await open(folder);
    const id = storage.ledgers.newLedgerId();
    const stored = store(storage, id, 0, "a");
    await Promise.all([storage.close(), storage.close(), stored]);
    await expect(store(storage, id, 1, "b")).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(ledgerTexts(await openHere(folder), id)).toEqual(["a"]);
  });
});
