import type { ClientContext } from "../../core/client-context.ts";
import { createReader } from "../create-reader.ts";
import { ReaderTableView } from "./reader-table-view.ts";
import type { ResolvedTableViewOptions } from "./table-view-options.ts";

/** Creates a table view and reads the topic to its end. Cleans up on failure. */
export async function createTableView<T>(
  options: ResolvedTableViewOptions<T>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<ReaderTableView<T>> {
  let view: ReaderTableView<T> | undefined;
  // The client tracks the view, not its inner reader.
  const onClosed: ClientContext["onClosed"] = (reader) => context.onClosed(view ?? reader);
  const reader = await createReader(options.reader, { ...context, onClosed }, signal);
  view = new ReaderTableView(reader, context, options.unreadableMessageListener);
  try {
    if (options.isPersistent) await view.refresh({ signal });
    return view;
  } catch (error) {
    await view.close();
    throw error;
  }
}
