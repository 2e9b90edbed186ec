import { expect, it } from "vitest";
import { CommitBatch } from "../../../src/storage/file/commit-batch.ts";
import { RecordKind } from "../../../src/storage/file/record-format.ts";

it.each<[string, (batch: CommitBatch, index: number) => void]>([
  ["document", (batch, index) => batch.addPut(`topics/${index}`, { index })],
  ["deleted document", (batch, index) => batch.addDelete(`topics/${index}`)],
  ["ledger", (batch, index) => batch.addLedger("ledger", index)],
  ["deleted ledger", (batch, index) => batch.addLedger("delete-ledger", index)],
])("writes the same %s records whether or not the buffer has to grow", (_, add) => {
  const encode = (buffer: Buffer | undefined): Buffer => {
    const batch = new CommitBatch(1, 0, buffer);
    for (let index = 0; index < 10_000; index++) add(batch, index);
    return batch.finish(RecordKind.COMMIT);
  };
  expect(encode(undefined).equals(encode(Buffer.alloc(1024 * 1024)))).toBe(true);
});
