import type { PartitionCursor } from "../consumer/subscription/read-position.ts";
import { NotSupportedError } from "../errors.ts";
import type { CallOptions } from "../options/call-options.ts";
import { hasCursors } from "./cursors.ts";
import type { Reader } from "./reader.ts";
import type { ReaderOptions } from "./reader-options.ts";

/** Returns the cursor of a new reader: before a partition's first stored entry, or at the last entry written. */
export type PartitionProbe = (
  partition: string,
  at: "earliest" | "latest",
  signal: AbortSignal,
) => Promise<PartitionCursor>;

/** A broker has no last message id once it has deleted everything, but still puts a new cursor at that entry. */
export function partitionProbe(
  client: { createReader(options: ReaderOptions, call: CallOptions): Promise<Reader<Uint8Array>> },
  limits: { readonly maxDecompressedSizeBytes: number },
): PartitionProbe {
  return async (topic, startMessageId, signal) => {
    const reader = await client.createReader(
      // Skipping encrypted entries would move the cursor.
      { ...limits, topic, startMessageId, receiverQueueSize: 1, cryptoFailureAction: "CONSUME" },
      { signal },
    );
    try {
      const [cursor] = hasCursors(reader) ? await reader.getCursors({ signal }) : [];
      if (cursor === undefined) throw new NotSupportedError("the reader has no cursor", { topic });
      return cursor;
    } finally {
      await reader.close({ signal }).catch(() => {});
    }
  };
}
