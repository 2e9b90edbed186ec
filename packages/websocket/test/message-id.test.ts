import { expect, it } from "vitest";
import { MessageId } from "../src/index.ts";
import { isAfter, readPosition, toMessageIdText } from "../src/message-id/message-id-text.ts";
import { resolveReaderOptions } from "../src/reader/reader-options.ts";

const ids = [
  MessageId.of({ ledgerId: 5, entryId: 7 }),
  MessageId.of({ ledgerId: 5, entryId: 7, batchIndex: 0, batchSize: 2 }),
  MessageId.of({ ledgerId: 5, entryId: 7, batchIndex: 300, batchSize: 1000 }),
  MessageId.of({ ledgerId: 5, entryId: 8, firstChunkMessageId: { ledgerId: 5, entryId: 6 } }),
  MessageId.of({ ledgerId: 2n ** 53n, entryId: 0 }),
  MessageId.of({ ledgerId: 2n ** 53n + 1n, entryId: 0 }),
];

it("orders base64 ids the same way as MessageId", () => {
  for (const one of ids) {
    for (const other of ids) {
      const positions = [readPosition(one.toBase64()), readPosition(other.toBase64())] as const;
      const pair = [one, other].join(" ");
      expect([pair, isAfter(...positions)]).toEqual([pair, one.isAfter(other)]);
    }
  }
  expect(readPosition(MessageId.of({ ledgerId: 1, entryId: 2, partitionIndex: 3 }).toBase64()).partition).toBe(3);
});

it("rejects invalid ids", () => {
  for (const text of ["", "AAAA", "CAE=", "////", "!"]) {
    expect(() => readPosition(text)).toThrow(expect.objectContaining({ code: "INVALID_MESSAGE" }) as Error);
  }
  expect([5, null, "", "!", {}, { toBase64: () => 5 }].map(toMessageIdText)).toEqual(Array(6).fill(undefined));
});

it("maps MessageId.earliest and MessageId.latest to their keywords", () => {
  const start = (startMessageId: MessageId): string =>
    resolveReaderOptions({ topic: "t", startMessageId }).startMessageId;
  expect([MessageId.earliest, MessageId.latest].map(start)).toEqual(["earliest", "latest"]);
});
