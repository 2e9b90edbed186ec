// Positions from another region can look valid here. Clients pass their start ids back unchanged and in order, so an id
// in a partition that no topic has can say which region the others are from. It identifies the cluster by its URL.

import { createHash } from "node:crypto";
import { MessageId } from "@pulsewire/client";
import { regionOf } from "@pulsewire/client/internal";
import { isNonPersistent, partitionOf } from "@pulsewire/protocol/internal";
import type { ReaderSource } from "./reader-source.ts";

export const REGION_INDEX: number = 2 ** 31 - 1;

/** Returns undefined without `geoReplication`, and for a single partition, whose reader passes only one id back. */
export function regionIdOf({ client, topic }: ReaderSource): MessageId | undefined {
  const region = regionOf(client);
  if (region === "" || isNonPersistent(topic) || partitionOf(topic) >= 0) return undefined;
  return new MessageId(createHash("sha256").update(region).digest().readUInt32BE(), 0, REGION_INDEX);
}
