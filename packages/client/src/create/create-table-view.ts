import type { UnreadableMessage } from "../consumer/consumer.ts";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import { asUnreadable } from "../consumer/receiving/skipped-entries.ts";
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
  const { topics, forceTopicCreation } = options.reader;
  if (options.requireCompaction) {
    for (const topic of topics) await requireCompaction(topic, context, { signal, forceTopicCreation });
  }
  // One partition may deliver entries while another still connects.
  const early: UnreadableMessage[] = [];
  let view: ReaderTableView<T> | undefined;
  const onUnreadable = (entry: UnreadableMessage | undefined): void => {
    if (entry === undefined) return;
    if (view === undefined) early.push(entry);
    else view.onUnreadableEntry(entry);
  };
  const reader = await createReader(options.reader, context, signal, (created) => {
    created.on("unreadableMessage", onUnreadable);
    created.on("chunksDiscarded", (chunks) => onUnreadable(asUnreadable(chunks)));
  });
  view = new ReaderTableView(reader, context, options.unreadableMessageListener);
  for (const entry of early.splice(0)) view.onUnreadableEntry(entry);
  try {
    if (options.isPersistent) await view.refresh({ signal });
    return view;
  } catch (error) {
    await view.close();
    throw error;
  }
}
