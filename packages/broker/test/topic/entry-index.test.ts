import { decodeBrokerEntryMetadata } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { ManagedLedger } from "../../src/storage/managed-ledger.ts";
import { EntryIndex } from "../../src/topic/entry-index.ts";
import type { TopicDocuments } from "../../src/topic/topic-documents.ts";

it.each([0, 127, 128, 16_384, 2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 35 + 5, Number.MAX_SAFE_INTEGER - 10])(
  "encodes timestamp and index %d as valid protobuf",
  (value) => {
    const ledger: Partial<ManagedLedger> = { lastConfirmed: { ledgerId: 1, entryId: -1 }, read: () => undefined };
    const documents: Partial<TopicDocuments> = { get: () => value };
    const index = new EntryIndex(ledger as ManagedLedger, documents as TopicDocuments);
    const bytes = index.next(value, 3);
    expect(decodeBrokerEntryMetadata(bytes, 0, bytes.length)).toMatchObject({
      brokerTimestamp: value,
      index: value + 3,
    });
  },
);
