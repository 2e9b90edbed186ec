// Applications keep running while a developer restarts the broker without its data. So the command gives new data an id
// from the clock. Ledger ids start there, which keeps any client's old position from hiding new messages. The handshake
// names it, so that Pulsewire's clients can tell new data from trimmed topics. A test's broker keeps its small ledger ids.

import { metadataPaths } from "../catalog/metadata-paths.ts";
import type { MetadataStore, Storage } from "./storage.ts";

const PATH = "/data-id";

/** The command runs one broker in its process. */
let assignedId: number | undefined;

/** Does nothing to a storage that has been used. */
export function assignDataId({ metadata, ledgers }: Storage, nowMs: number): void {
  if (metadata.list(metadataPaths.tenants).length > 0) return;
  const id = ledgers.newLedgerId(nowMs);
  ledgers.deleteLedger(id);
  metadata.put(PATH, id);
  assignedId = id;
}

export function dataIdOf(metadata: MetadataStore): number | undefined {
  const id = metadata.get(PATH);
  return typeof id === "number" ? id : undefined;
}

/** Whether this process has assigned the id. */
export function hasNewData(metadata: MetadataStore): boolean {
  return assignedId !== undefined && dataIdOf(metadata) === assignedId;
}
