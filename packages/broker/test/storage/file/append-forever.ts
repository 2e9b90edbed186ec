// Appends to several ledgers in the given directory until killed, printing `ledger entry` for each confirmed append.
// Also deletes ledgers to trigger log compaction.

import { writeSync } from "node:fs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { openFileStorage } from "../../../src/storage/file/file-storage.ts";

const LEDGERS = 3;
const CONCURRENCY = 40;

const storage = await openFileStorage({ dataDir: process.argv[2] ?? "", segmentBytes: 50_000, logger: silentLogger });
for (let i = 0; i < LEDGERS; i++) appendTo(storage.ledgers.newLedgerId());
// Far more deleted bytes than live ones, so that compaction always has work.
for (let i = 0; i < 4; i++) churn();

function appendTo(ledgerId: number): void {
  storage.metadata.put(`/ledgers/${ledgerId}`, true);
  let next = 0;
  const append = (): void => {
    const entryId = next++;
    const bytes = Buffer.from(`${ledgerId}:${entryId}:${"x".repeat(entryId % 300)}`);
    storage.ledgers.append(ledgerId, entryId, { bytes, brokerEntryMetadata: undefined }, (error) => {
      if (error !== undefined) throw error;
      print(`${ledgerId} ${entryId}\n`);
      append();
    });
  };
  for (let i = 0; i < CONCURRENCY; i++) append();
}

function churn(): void {
  const ledgerId = storage.ledgers.newLedgerId();
  const bytes = Buffer.alloc(20_000);
  storage.ledgers.append(ledgerId, 0, { bytes, brokerEntryMetadata: undefined }, () => {
    storage.ledgers.deleteLedger(ledgerId);
    churn();
  });
}

/** Retries on EAGAIN, because stdout may be a non-blocking pipe. */
function print(line: string): void {
  for (;;) {
    try {
      writeSync(1, line);
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
  }
}
