// What the last release did with the generated changes. `record.ts` writes the recording.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { type Change, changesOf, type Suite } from "./changes.ts";
import type { Version } from "./validators.ts";

export const RECORDING = new URL("../../test/behaviours/data/definition-changes.json", import.meta.url);

export const ROLES = ["consumer", "producer"] as const;

export type Role = (typeof ROLES)[number];

export interface Recording {
  /** `started` has a digit for each change, with a bit for each role in which the second version started. */
  readonly suites: Record<string, { readonly hash: string; readonly started: string }>;
  /** The hashes of the versions that registered each Avro definition. */
  readonly definitions: Record<string, string>;
}

export interface RecordedChange {
  readonly index: number;
  readonly change: Change;
  readonly started: readonly Role[];
  /** What the release registered for the first version. Only a suite's first changes have it. */
  readonly definition: string | undefined;
}

export function hashOf(...versions: Version[]): string {
  const text = versions.map(({ library, source }) => `${library} ${source}`).join("\n");
  return createHash("sha256").update(text).digest("hex").slice(0, 10);
}

export function recordedChanges(suite: Suite): RecordedChange[] {
  const { suites, definitions }: Recording = JSON.parse(readFileSync(RECORDING, "utf8"));
  const changes = changesOf(suite);
  const recorded = suites[suite];
  if (recorded?.hash !== hashOf(...changes.flat()))
    throw new Error(`"${suite}" differs from its recording; run pnpm record-definition-changes`);
  const byHash = new Map(
    Object.entries(definitions).flatMap(([definition, hashes]) => hashes.split(" ").map((hash) => [hash, definition])),
  );
  return changes.map((change, index) => ({
    index,
    change,
    started: ROLES.filter((_, bit) => Number(recorded.started[index]) & (1 << bit)),
    definition: byHash.get(hashOf(change[0])),
  }));
}
