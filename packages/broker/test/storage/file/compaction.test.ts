import fs from "node:fs";
import { describe, expect, it } from "vitest";
import type { Storage } from "../../../src/storage/storage.ts";
import { createFolder } from "../../fixtures/folder.ts";
import { copyFolder, FailingFiles, ledgerTexts, open, segmentsOf, store } from "./file-fixture.ts";

const OPTIONS = { segmentBytes: 2000 };

function bytesOf(folder: string): number {
  return segmentsOf(folder).reduce((sum, file) => sum + fs.statSync(file).size, 0);
}

/** Writes a mix of live, overwritten and deleted ledgers and documents. */
async function fill(storage: Storage, rounds: number): Promise<{ readonly kept: number; readonly texts: string[] }> {
  const kept = storage.ledgers.newLedgerId();
  const texts: string[] = [];
  storage.metadata.put("/stays", { since: "the beginning" });
  storage.metadata.put("/goes", 1);
  for (let round = 0; round < rounds; round++) {
    const text = `kept${round}`;
    const gone = storage.ledgers.newLedgerId();
    await Promise.all([
      store(storage, kept, round, text),
      ...Array.from({ length: 5 }, (_, i) => store(storage, gone, i, "x".repeat(200))),
    ]);
    texts.push(text);
    storage.ledgers.deleteLedger(gone);
    storage.metadata.put("/changes", round);
    if (round === 3) storage.metadata.delete("/goes");
    await storage.metadata.flush();
  }
  return { kept, texts };
}

function expectAll(storage: Storage, kept: number, texts: readonly string[]): void {
  expect(ledgerTexts(storage, kept)).toEqual(texts);
  expect(storage.metadata.get("/stays")).toEqual({ since: "the beginning" });
  expect(storage.metadata.list("")).toEqual(["/changes", "/stays"]);
  expect(storage.metadata.get("/changes")).toBe(texts.length - 1);
}

describe("log compaction", { timeout: 60_000 }, () => {
  it("keeps the file size close to the live data", async () => {
    const folder = createFolder();
    const storage = await open(folder, OPTIONS);
    const { kept, texts } = await fill(storage, 200);
    expectAll(storage, kept, texts);
    await storage.close();
    expect(bytesOf(folder)).toBeLessThan(60_000);
    const again = await open(folder, OPTIONS);
    expectAll(again, kept, texts);
    expect(again.ledgers.newLedgerId()).toBeGreaterThan(200);
    await again.close();
  });

  it("loses nothing when interrupted at any step", async () => {
    const counting = new FailingFiles();
    const whole = createFolder();
    const reference = await open(whole, OPTIONS, counting);
    await fill(reference, 8);
    const firstNames = segmentsOf(whole)[0];
    expect(firstNames).not.toMatch(/0000000001$/);
    await reference.close();
    for (let step = 8; step < counting.steps; step++) {
      const folder = createFolder();
      const files = new FailingFiles();
      files.failFrom = step;
      files.partialBytes = (step * 37) % 150;
      const storage = await open(folder, OPTIONS, files);
      const kept = storage.ledgers.newLedgerId();
      const acknowledged: string[] = [];
      let round = 0;
      try {
        for (; round < 100; round++) {
          const gone = storage.ledgers.newLedgerId();
          storage.metadata.put("/round", round);
          await Promise.all([
            store(storage, kept, round, `kept${round}`).then(() => acknowledged.push(`kept${round}`)),
            ...Array.from({ length: 5 }, (_, i) => store(storage, gone, i, "x".repeat(200))),
          ]);
          storage.ledgers.deleteLedger(gone);
        }
      } catch {
        // The simulated disk failure.
      }
      await files.idle();
      const crashed = copyFolder(folder);
      await storage.close().catch(() => {});
      const reopened = await open(crashed, OPTIONS);
      const texts = ledgerTexts(reopened, kept);
      expect(texts.slice(0, acknowledged.length)).toEqual(acknowledged);
      expect(texts).toEqual(Array.from({ length: texts.length }, (_, i) => `kept${i}`));
      expect(reopened.metadata.get("/round") ?? 0).toBeGreaterThanOrEqual(acknowledged.length - 1);
      await reopened.close();
      fs.rmSync(crashed, { recursive: true });
      fs.rmSync(folder, { recursive: true });
    }
  });

  it("accepts appends while compacting", async () => {
    const folder = createFolder();
    const storage = await open(folder, { segmentBytes: 20_000 });
    const kept = storage.ledgers.newLedgerId();
    const gone = storage.ledgers.newLedgerId();
    const writes: Promise<void>[] = [];
    for (let i = 0; i < 300; i++) {
      writes.push(store(storage, kept, i, `kept${i}`), store(storage, gone, i, "x".repeat(1000)));
      if (i % 10 === 9) await Promise.all(writes.splice(0));
    }
    const before = segmentsOf(folder)[0];
    storage.ledgers.deleteLedger(gone);
    for (let i = 300; segmentsOf(folder)[0] === before || i < 400; i++) await store(storage, kept, i, `kept${i}`);
    const texts = ledgerTexts(storage, kept);
    expect(texts).toEqual(Array.from({ length: texts.length }, (_, i) => `kept${i}`));
    await storage.close();
    const again = await open(folder);
    expect(ledgerTexts(again, kept)).toEqual(texts);
    await again.close();
  });
});
