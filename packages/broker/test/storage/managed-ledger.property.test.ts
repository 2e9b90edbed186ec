import { ManualClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { comparePositions, EARLIEST, LATEST, type Position } from "../../src/position/position.ts";
import type { ManagedLedger } from "../../src/storage/managed-ledger.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import { Random } from "../fixtures/random.ts";
import { entryOf, LateStore, METADATA, openLedger, textsOf } from "./ledger-fixture.ts";

interface ModelEntry {
  readonly position: Position;
  readonly text: string;
}

function check(ledger: ManagedLedger, entries: readonly ModelEntry[], random: Random): void {
  expect(textsOf(ledger)).toEqual(entries.map(({ text }) => text));
  expect(ledger.entryCount).toBe(entries.length);
  expect(ledger.sizeBytes).toBe(entries.reduce((sum, { text }) => sum + text.length, 0));
  expect(ledger.ledgers.reduce((sum, { entries: count }) => sum + count, 0)).toBe(entries.length);
  const ids = ledger.ledgers.map(({ ledgerId }) => ledgerId);
  expect(ids).toEqual([...ids].sort((a, b) => a - b));
  if (entries[0] !== undefined) expect(ledger.firstPosition()).toEqual(entries[0].position);
  const current = ids.at(-1) ?? 0;
  const anywhere = (): Position =>
    [EARLIEST, LATEST, { ledgerId: random.below(current + 3), entryId: random.below(12) - 1 }][
      Math.min(random.below(12), 2)
    ] ?? EARLIEST;
  for (let i = 0; i < 6; i++) {
    const a = anywhere();
    const b = anywhere();
    const between = entries.filter(
      ({ position }) => comparePositions(position, a) > 0 && comparePositions(position, b) <= 0,
    );
    expect(ledger.countBetween(a, b)).toBe(between.length);
    const before = entries.filter(({ position }) => comparePositions(position, a) < 0).at(-1);
    expect(ledger.previous(a)).toEqual(before?.position ?? { ledgerId: a.ledgerId, entryId: -1 });
    const at = entries.find(({ position }) => comparePositions(position, a) >= 0);
    expect(ledger.readFrom(a)?.position).toEqual(at?.position);
    const after = entries.find(({ position }) => comparePositions(position, a) > 0);
    expect(ledger.readFrom(ledger.next(a))?.position).toEqual(after?.position);
    const exact = entries.find(({ position }) => comparePositions(position, a) === 0);
    expect(ledger.read(a)?.bytes.toString()).toBe(exact?.text);
    const from = random.below(entries.length + 1);
    const found = ledger.findFirst(({ position }) => {
      return entries.findIndex((entry) => comparePositions(entry.position, position) === 0) >= from;
    });
    expect(found).toEqual(entries[from]?.position);
  }
}

async function run(seed: number): Promise<void> {
  const random = new Random(seed);
  const clock = new ManualClock(1_700_000_000_000);
  const storage = new LateStore(new MemoryStorage());
  const config = { maxEntriesPerLedger: 7, minLedgerRolloverMs: 1000, maxLedgerRolloverMs: 60_000 };
  let ledger = openLedger(storage, config, clock);
  let confirmed: ModelEntry[] = [];
  const issued: string[] = [];
  const answered: string[] = [];
  let last: Position | undefined;
  let terminated = false;
  for (let step = 0; step < 120; step++) {
    const action = random.below(20);
    if (action < 11) {
      const text = `m${step}`;
      if (!terminated) issued.push(text);
      ledger.append(entryOf(text), METADATA, (error, position) => {
        if (terminated && error !== undefined) return;
        expect(error).toBeUndefined();
        answered.push(text);
        confirmed.push({ position, text });
        last = position;
        expect(ledger.lastConfirmed).toEqual(position);
      });
    } else if (action < 14) storage.confirm(random.below(5));
    else if (action === 14) ledger.roll();
    else if (action === 15) clock.advance(random.below(3000));
    else if (action === 16) {
      const ids = ledger.ledgers.map(({ ledgerId }) => ledgerId);
      const current = ids.at(-1) ?? 0;
      const upTo = { ledgerId: random.below(current + 2), entryId: random.below(8) };
      const keep = random.below(current + 4);
      storage.confirm();
      ledger.trim(upTo, ({ ledgerId }) => ledgerId !== keep);
      const left = new Set(ledger.ledgers.map(({ ledgerId }) => ledgerId));
      const removed = ids.filter((id) => !left.has(id));
      for (const id of removed) {
        // Trimming rolls a full ledger first, so the previously current one may be gone.
        expect(id).toBeLessThan(ledger.ledgers.at(-1)?.ledgerId ?? 0);
        expect(id).not.toBe(keep);
        const end = confirmed.filter(({ position }) => position.ledgerId === id).at(-1)?.position;
        expect(end !== undefined && comparePositions(end, upTo) <= 0).toBe(true);
      }
      confirmed = confirmed.filter(({ position }) => !removed.includes(position.ledgerId));
    } else if (action === 17) {
      storage.confirm();
      if (random.below(2) === 0) await ledger.close();
      ledger = openLedger(storage, config, clock);
      last = confirmed.at(-1)?.position;
      expect(ledger.isTerminated).toBe(terminated);
    } else if (action === 18 && random.below(10) === 0) {
      storage.confirm();
      expect(ledger.terminate()).toEqual(ledger.lastConfirmed);
      terminated = true;
    } else check(ledger, confirmed, random);
    const none = { ledgerId: ledger.ledgers.at(-1)?.ledgerId ?? 0, entryId: -1 };
    expect(ledger.lastConfirmed).toEqual(last ?? none);
  }
  storage.confirm();
  expect(answered).toEqual(issued);
  check(ledger, confirmed, random);
}

it("matches a list model under random operations", async () => {
  const first = Number(process.env["PROPERTY_SEED"] ?? 1);
  for (let seed = first; seed < first + 60; seed++) {
    await run(seed).catch((error: unknown) => {
      throw new Error(`seed ${seed}`, { cause: error });
    });
  }
}, 30_000);
