import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const REPOSITORY: string = fileURLToPath(new URL("../../../..", import.meta.url));

/** A deliberate bug in the product's source, and the check that must catch it. Paths start in `packages`. */
export interface Fault {
  /** Describes the effect that a user would see. */
  readonly name: string;
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  readonly caughtBy: "simulation" | `${string}.test.ts`;
}

/** Returns the repository's version of the file, with the fault in it. Throws if the fault no longer applies. */
export function sourceWith({ file, find, replace }: Fault): string {
  const parts = readFileSync(join(REPOSITORY, "packages", file), "utf8").split(find);
  if (parts.length !== 2) {
    throw new Error(`the fault no longer applies: ${file} has ${parts.length - 1} matches for ${JSON.stringify(find)}`);
  }
  return parts.join(replace);
}
