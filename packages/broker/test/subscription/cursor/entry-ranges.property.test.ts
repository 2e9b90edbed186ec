import { expect, it } from "vitest";
import { EntryRanges } from "../../../src/subscription/cursor/entry-ranges.ts";
import { Random } from "../../fixtures/random.ts";

it("is a sorted set of entries", { timeout: 60_000 }, () => {
  for (let seed = 1; seed <= 10; seed++) {
    const random = new Random(seed);
    const ranges = new EntryRanges();
    const model = new Set<number>();
    for (let step = 0; step < 300; step++) {
      const ledgerId = random.below(3);
      const entryId = random.below(20);
      const key = ledgerId * 100 + entryId;
      const kind = random.below(10);
      if (kind < 6) expect(ranges.add(ledgerId, entryId)).toBe(!model.has(key) && model.add(key) !== undefined);
      else if (kind < 9) expect(ranges.remove(ledgerId, entryId)).toBe(model.delete(key));
      else {
        ranges.removeUpTo({ ledgerId, entryId: entryId % 6 });
        for (const each of model) if (each <= ledgerId * 100 + (entryId % 6)) model.delete(each);
      }
      const sorted = [...model].sort((a, b) => a - b);
      const listed: number[] = [];
      let count = 0;
      ranges.forEachRange((ledger, start, end) => {
        count++;
        for (let entry = start; entry <= end; entry++) listed.push(ledger * 100 + entry);
      });
      expect(listed, `seed ${seed}`).toEqual(sorted);
      expect(ranges.size).toBe(model.size);
      expect(ranges.rangeCount).toBe(count);
      expect(ranges.has(ledgerId, entryId)).toBe(model.has(key));
      const next = sorted.find((each) => each >= key);
      expect(ranges.firstFrom(ledgerId, entryId)).toEqual(
        next === undefined ? undefined : { ledgerId: Math.floor(next / 100), entryId: next % 100 },
      );
    }
  }
});
