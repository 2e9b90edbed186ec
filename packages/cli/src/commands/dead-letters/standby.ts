// Removes finished dead letters from the other clusters too. No service consumes a dead letter topic's subscription,
// so the commands make it replicated if the subscriptions where the messages failed are.
import { setTimeout as sleep } from "node:timers/promises";
import { inspectMarker } from "@pulsewire/admin/internal";
import type { MessageId } from "@pulsewire/client";
import { MarkerType } from "@pulsewire/protocol";
import type { Context } from "../../context.ts";
import { backlogOf } from "../../messages/backlog.ts";
import { Cursor, cursorStatsOf, entriesAfter } from "../../messages/cursor.ts";
import { isLocalOnly } from "../../messages/printer.ts";
import { compareEntries } from "../../messages/receiving.ts";
import { find } from "../subscriptions/find.ts";
import { failureOf } from "./failure.ts";
import type { Partition } from "./topics.ts";

/** By default, Pulsar takes a snapshot of the clusters' positions every second. */
const UPDATE_TIMEOUT_MS = 5000;
const POLL_MS = 200;
/** A snapshot and its update take a few entries for each cluster. */
const MAX_ENTRIES = 50;

/**
 * Whether all dead letters come from replicated subscriptions, or undefined if there are none. If some do not, the other
 * clusters may have their own, which a replicated position would skip.
 */
export async function hasStandby(
  context: Context,
  partition: Partition,
  subscription: string,
): Promise<boolean | undefined> {
  if (partition.otherClusters.length === 0) return false;
  const checked = new Set<string>();
  const cursor = await Cursor.fetch(context, partition.name, subscription);
  for await (const messages of backlogOf(context, partition, cursor, async () => undefined)) {
    for (const message of messages) {
      const { origin, subscription: source } = failureOf(message);
      if (isLocalOnly(message) || origin === null || source === null) return false;
      if (checked.has(`${origin} ${source}`)) continue;
      // The origin may be deleted, or closed to this role.
      const found = await find(context, origin, source).catch(() => undefined);
      if (!found?.cursors.some(({ stats }) => stats["isReplicated"] === true)) return false;
      checked.add(`${origin} ${source}`);
    }
  }
  return checked.size > 0 || undefined;
}

/**
 * Returns whether the broker has told the other clusters that everything up to `last` is acknowledged. It does so once
 * a consumer has passed a later snapshot, so keep one attached.
 */
export async function waitForUpdate(
  { admin, signal }: Context,
  partition: string,
  subscription: string,
  last: MessageId,
): Promise<boolean> {
  for (const deadline = Date.now() + UPDATE_TIMEOUT_MS; Date.now() < deadline; await sleep(POLL_MS)) {
    const log = await admin.topics.getInternalStats(partition, { signal });
    const { markDelete } = new Cursor(cursorStatsOf(log, subscription));
    let [count, isPastSnapshot] = [0, false];
    for (const id of entriesAfter(log, last)) {
      if (++count > MAX_ENTRIES) break;
      const marker = await inspectMarker(admin, partition, id, { signal });
      if (isPastSnapshot && marker === MarkerType.REPLICATED_SUBSCRIPTION_UPDATE) return true;
      isPastSnapshot ||= marker === MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT && compareEntries(id, markDelete) <= 0;
    }
  }
  return false;
}
