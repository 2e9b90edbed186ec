import { AckSet } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { comparePositions, formatPosition, type Position } from "../../../src/position/position.ts";
import { Cursor } from "../../../src/subscription/cursor/cursor.ts";
import { fromCursorJson, toCursorJson } from "../../../src/subscription/cursor/cursor-document.ts";
import { Random } from "../../fixtures/random.ts";
import { TopicFixture } from "../subscription-fixture.ts";

const BATCH = 40;

/** A reference cursor with one set of unacknowledged messages per entry. */
class Model {
  readonly entries = new Map<string, { readonly position: Position; readonly left: Set<number> }>();

  add(position: Position): void {
    this.entries.set(formatPosition(position), {
      position,
      left: new Set(Array.from({ length: BATCH }, (_, index) => index)),
    });
  }

  get backlog(): number {
    return [...this.entries.values()].filter(({ left }) => left.size > 0).length;
  }

  keep(position: Position, isKept: (index: number) => boolean): void {
    const left = this.entries.get(formatPosition(position))?.left;
    for (const index of left ?? []) if (!isKept(index)) left?.delete(index);
  }

  upTo(position: Position): void {
    for (const each of this.entries.values()) if (comparePositions(each.position, position) <= 0) each.left.clear();
  }
}

function check(cursor: Cursor, model: Model): void {
  expect(cursor.backlog).toBe(model.backlog);
  const wrong: string[] = [];
  let isBelow = true;
  for (const { position, left } of model.entries.values()) {
    const { ledgerId, entryId } = position;
    const set = cursor.ackSetOf(ledgerId, entryId);
    if (left.size > 0) isBelow = false;
    // The mark-delete position precedes the first unacknowledged entry.
    const isMatch =
      cursor.isAcknowledged(ledgerId, entryId) === (left.size === 0) &&
      (set?.remaining ?? (left.size === 0 ? 0 : BATCH)) === left.size &&
      [...left].every((index) => set === undefined || set.isUnacknowledged(index)) &&
      comparePositions(position, cursor.markDeletePosition) <= 0 === isBelow;
    if (!isMatch) wrong.push(formatPosition(position));
  }
  expect(wrong).toEqual([]);
}

function run(seed: number): void {
  const random = new Random(seed);
  const topic = new TopicFixture({ config: { maxEntriesPerLedger: 5, minLedgerRolloverMs: 0 } });
  const model = new Model();
  let cursor = new Cursor(
    topic.ledger,
    topic.ledger.lastConfirmed,
    true,
    () => {},
    () => {},
  );
  const wordsOf = (isKept: (index: number) => boolean): readonly (number | bigint)[] => {
    const set = AckSet.ofSize(BATCH);
    for (let index = 0; index < BATCH; index++) if (!isKept(index)) set.ack(index);
    return set.isEmpty ? [0] : set.toWords();
  };
  for (let step = 0; step < 120; step++) {
    const all = [...model.entries.values()];
    const picked = all[random.below(all.length)]?.position ?? { ledgerId: 1, entryId: 0 };
    switch (random.below(9)) {
      case 0:
      case 1:
        topic.clock.advance(1000);
        model.add(topic.publish("x", { numMessagesInBatch: BATCH }));
        break;
      case 2:
      case 3: {
        const isNew = all.some(({ position, left }) => comparePositions(position, picked) === 0 && left.size > 0);
        expect(cursor.acknowledge(picked.ledgerId, picked.entryId)).toBe(isNew);
        model.keep(picked, () => false);
        break;
      }
      case 4:
      case 5: {
        const cut = random.below(BATCH);
        const isKept = (index: number): boolean => index % 7 !== cut % 7;
        cursor.acknowledgeBatch(picked.ledgerId, picked.entryId, wordsOf(isKept));
        model.keep(picked, isKept);
        break;
      }
      case 6: {
        if (random.below(4) > 0) break;
        const cut = random.below(BATCH);
        if (all.length === 0) break;
        cursor.acknowledgeCumulative(
          picked,
          wordsOf((index) => index > cut),
        );
        for (const { position } of all) if (comparePositions(position, picked) < 0) model.upTo(position);
        model.keep(picked, (index) => index > cut);
        break;
      }
      case 7:
        // Acknowledging unknown or future positions has no effect.
        cursor.acknowledge(picked.ledgerId, 1000);
        cursor.acknowledge(picked.ledgerId + 1000, 0);
        cursor.acknowledgeCumulative({ ledgerId: picked.ledgerId + 1000, entryId: 0 });
        break;
      default: {
        const stored = fromCursorJson(
          JSON.parse(JSON.stringify(toCursorJson({ state: cursor.state, properties: {}, isReplicated: false }))),
        );
        expect(stored).toBeDefined();
        if (stored !== undefined)
          cursor = new Cursor(
            topic.ledger,
            stored.state,
            true,
            () => {},
            () => {},
          );
      }
    }
    check(cursor, model);
  }
}

it("matches a per-message model, including after serialization", { timeout: 60_000 }, () => {
  for (let seed = 1; seed <= 12; seed++) {
    try {
      run(seed);
    } catch (error) {
      throw new Error(`seed ${seed}`, { cause: error });
    }
  }
});
