import { MEMORY_ACCOUNT, type MemoryAccount, type MemoryBudget } from "@pulsewire/client/internal";

/** A message is sent as base64, and WebSocket clients commonly drop the connection above 100 MiB. */
const MAX_DECOMPRESSED_BYTES = 64 * 1024 * 1024;

/** A session's part of the gateway's memory. */
export interface SessionMemory {
  readonly account: MemoryAccount;
  /** Options for the session's consumer or reader. */
  readonly limits: { readonly maxDecompressedSizeBytes: number };
}

/** @param onEvicted called when the session must give its memory back */
export function openSessionMemory(
  budget: MemoryBudget,
  maxBufferedBytes: number,
  onEvicted: () => void,
): SessionMemory {
  const account = budget.open(onEvicted, maxBufferedBytes);
  const limits = { maxDecompressedSizeBytes: MAX_DECOMPRESSED_BYTES, [MEMORY_ACCOUNT]: account };
  return { account, limits };
}
