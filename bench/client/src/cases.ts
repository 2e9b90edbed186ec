import type { Job, JobKind } from "./job.ts";

export interface Case {
  readonly name: string;
  readonly kind: JobKind;
  readonly sizeBytes: number;
  readonly compression: Job["compression"];
  readonly batched: boolean;
  readonly openSends: number;
  /** Number of messages to preload for a consume case. */
  readonly stored: number;
}

const plain = { sizeBytes: 1024, compression: "NONE", batched: true, openSends: 1000, stored: 0 } as const;

export const CASES: readonly Case[] = [
  { ...plain, name: "produce-100-batched", kind: "produce", sizeBytes: 100 },
  { ...plain, name: "produce-1024-batched", kind: "produce" },
  { ...plain, name: "produce-100-unbatched", kind: "produce", sizeBytes: 100, batched: false },
  { ...plain, name: "produce-1024-unbatched", kind: "produce", batched: false },
  { ...plain, name: "produce-100-batched-10000-open", kind: "produce", sizeBytes: 100, openSends: 10_000 },
  { ...plain, name: "produce-1024-lz4", kind: "produce", compression: "LZ4" },
  { ...plain, name: "produce-1024-zstd", kind: "produce", compression: "ZSTD" },
  { ...plain, name: "consume-100-batched", kind: "consume", sizeBytes: 100, stored: 2_500_000 },
  { ...plain, name: "consume-1024-batched", kind: "consume", stored: 600_000 },
  { ...plain, name: "consume-100-unbatched", kind: "consume", sizeBytes: 100, batched: false, stored: 200_000 },
  { ...plain, name: "consume-1024-unbatched", kind: "consume", batched: false, stored: 200_000 },
  { ...plain, name: "consume-1024-lz4", kind: "consume", compression: "LZ4", stored: 1_000_000 },
  { ...plain, name: "consume-1024-zstd", kind: "consume", compression: "ZSTD", stored: 1_000_000 },
  { ...plain, name: "round-trip-1024-batched", kind: "round-trip" },
  { ...plain, name: "latency-100-non-persistent", kind: "latency", sizeBytes: 100, batched: false },
];
