import type { UnreadableMessage } from "../consumer/consumer.ts";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import { asUnreadable } from "../consumer/receiving/skipped-entries.ts";
import { isRefusedByPolicy, sideSubscriptionName } from "../consumer/subscription/side-subscription.ts";
import type { Reader } from "../reader/reader.ts";
import type { ResolvedReaderOptions } from "../reader/reader-options.ts";
import type { OpenSecondReader } from "../reader/table-view/load-check.ts";
import { ReaderTableView } from "../reader/table-view/reader-table-view.ts";
import { requireCompaction } from "../reader/table-view/require-compaction.ts";
import type { ResolvedTableViewOptions } from "../reader/table-view/table-view-options.ts";
import { createReader } from "./create-reader.ts";

/** Creates a table view and reads the topic to its end. Cleans up on failure. */
export async function createTableView<T>(
  options: ResolvedTableViewOptions<T>,
  context: ConsumerContext,
  signal: AbortSignal,
): Promise<ReaderTableView<T>> {
  const { topics, forceTopicCreation, keyHashRanges } = options.reader;
  if (options.requireCompaction) {
    for (const topic of topics) await requireCompaction(topic, context, { signal, forceTopicCreation });
  }
  // One partition may deliver entries while another still connects.
  const early: UnreadableMessage[] = [];
  let view: ReaderTableView<T> | undefined;
  const reader = await createReader(options.reader, context, signal, (created) =>
    listenForUnreadable(created, (entry) => (view === undefined ? early.push(entry) : view.onUnreadableEntry(entry))),
  );
  // With key hash ranges, the view never follows the originals, so it could miss the new message of an unseen key.
  const isChecked = options.requireCompaction && keyHashRanges === undefined;
  const openSecond = isChecked ? secondReader(options.reader, context) : undefined;
  view = new ReaderTableView(reader, context, options.unreadableMessageListener, openSecond);
  for (const entry of early.splice(0)) view.onUnreadableEntry(entry);
  try {
    if (options.isPersistent) await view.load(signal);
    return view;
  } catch (error) {
    await view.close();
    throw error;
  }
}

function listenForUnreadable<T>(reader: Reader<T>, listener: (entry: UnreadableMessage) => void): void {
  reader.on("unreadableMessage", listener);
  reader.on("chunksDiscarded", (chunks) => {
    const entry = asUnreadable(chunks);
    if (entry !== undefined) listener(entry);
  });
}

function secondReader<T>(first: ResolvedReaderOptions<T>, context: ConsumerContext): OpenSecondReader {
  return async (signal, { onUnreadable, onInterrupted }) => {
    const options = {
      ...first,
      subscriptionName: sideSubscriptionName(first.subscriptionName),
      followsOriginals: false,
      autoUpdatePartitions: false,
      forceTopicCreation: false,
      skipListener: undefined,
    };
    try {
      return await createReader(options, context, signal, (created) => {
        listenForUnreadable(created, onUnreadable);
        created.on("gap", onInterrupted);
        created.on("historyChange", onInterrupted);
        created.on("stateChange", ({ state }) => state === "reconnecting" && onInterrupted());
      });
    } catch (error) {
      if (isRefusedByPolicy(error)) return undefined;
      throw error;
    }
  };
}
