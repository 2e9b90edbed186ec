import { readFile } from "node:fs/promises";
import path from "node:path";
import { isContainer, unlessThrown } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";
import type { LogFiles } from "./log-files.ts";
import { FORMAT_VERSION } from "./record-format.ts";

export interface Manifest {
  /** The oldest live segment. */
  readonly firstSegment: number;
  /** The seed for record checksums. */
  readonly salt: number;
}

const FORMAT_NAME = "pulsewire-broker-storage";

export function manifestFile(folder: string): string {
  return path.join(folder, "manifest.json");
}

/**
 * Returns undefined for a new directory.
 *
 * @throws BrokerError STORAGE_CORRUPT if the manifest is corrupt or has an unsupported version
 */
export async function readManifest(folder: string): Promise<Manifest | undefined> {
  const file = manifestFile(folder);
  let text: string;
  try {
    text = await readFile(file, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
  const fields = parse(text);
  if (fields === undefined || fields["format"] !== FORMAT_NAME) {
    throw new BrokerError("STORAGE_CORRUPT", `${file} is corrupt or is not a broker storage manifest`);
  }
  if (fields["version"] !== FORMAT_VERSION) {
    throw new BrokerError(
      "STORAGE_CORRUPT",
      `${file} has format version ${String(fields["version"])}, but this release supports ${FORMAT_VERSION}`,
    );
  }
  const first = fields["firstSegment"];
  if (typeof first !== "number" || !Number.isSafeInteger(first) || first < 1) {
    throw new BrokerError("STORAGE_CORRUPT", `${file} has no valid firstSegment`);
  }
  const salt = fields["salt"];
  if (typeof salt !== "number" || !Number.isSafeInteger(salt)) {
    throw new BrokerError("STORAGE_CORRUPT", `${file} has no valid salt`);
  }
  return { firstSegment: first, salt };
}

/** Atomically and durably replaces the manifest. */
export function writeManifest(files: LogFiles, folder: string, { firstSegment, salt }: Manifest): Promise<void> {
  const manifest = { format: FORMAT_NAME, version: FORMAT_VERSION, firstSegment, salt };
  return files.replace(manifestFile(folder), `${JSON.stringify(manifest)}\n`);
}

function parse(text: string): Record<string, unknown> | undefined {
  const value = unlessThrown<unknown>(() => JSON.parse(text));
  return isContainer(value) ? value : undefined;
}
