import { isFunction, isScalable, type Listener, type Random } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError, type OptionProblem } from "../../errors.ts";
import { OptionReader } from "../../options/option-reader.ts";
import { parseTopic } from "../../topics/topic-partitions.ts";
import { type ResolvedReaderOptions, resolveReaderOptions, type TopicReaderOptions } from "../reader-options.ts";
import type { UnreadableTableMessage } from "./table-view.ts";

/** Reader options that a table view controls: it reads the whole compacted topic and must receive every message. */
const FIXED_OPTIONS = {
  topics: undefined,
  startMessageId: "earliest",
  startMessageIdInclusive: undefined,
  startTimestamp: undefined,
  startMessageFromRollbackDurationMs: undefined,
  startCheckpoint: undefined,
  readCompacted: undefined,
  readerListener: undefined,
} as const;

/** Options for `client.createTableView`: the single-topic reader options without a start position. */
export interface TableViewOptions<T = Uint8Array, Topic = string>
  extends Omit<TopicReaderOptions<T, Topic>, keyof typeof FIXED_OPTIONS> {
  /**
   * Rejects a persistent topic that is not compacted, because the broker would delete its messages. Default true. Set
   * it to false if the topic retains them in another way, such as unlimited retention.
   *
   * The view looks for the broker's subscription `__compaction`. If the broker refuses that check, as when subscription
   * names must start with the role, the view opens.
   */
  readonly requireCompaction?: boolean | undefined;
  /**
   * Called for each unreadable message, including during the initial read. With it, the view skips a damaged,
   * oversized or evicted entry instead of failing, so the keys in that entry keep their older values.
   */
  readonly unreadableMessageListener?: Listener<UnreadableTableMessage> | undefined;
}

export interface ResolvedTableViewOptions<T> extends Pick<TableViewOptions<T>, "unreadableMessageListener"> {
  readonly reader: ResolvedReaderOptions<T>;
  /** A non-persistent topic has no backlog to read first. */
  readonly isPersistent: boolean;
  readonly requireCompaction: boolean;
}

/**
 * Applies defaults.
 *
 * @throws InvalidConfigurationError listing every invalid option, or InvalidTopicNameError
 */
export function resolveTableViewOptions<T>(options: TableViewOptions<T>, random: Random): ResolvedTableViewOptions<T> {
  const problems: OptionProblem[] = [];
  const {
    unreadableMessageListener,
    requireCompaction,
    ...given
  }: TableViewOptions<T> & Readonly<Record<string, unknown>> = {
    ...options,
  };
  const own = new OptionReader(
    "table view options",
    { unreadableMessageListener, requireCompaction },
    { prefix: "", problems },
  );
  const listener = own.value(
    "unreadableMessageListener",
    undefined,
    isFunction<Listener<UnreadableTableMessage>>,
    "a function",
  );
  const isRequired = own.boolean("requireCompaction", true);
  for (const name of Object.keys(FIXED_OPTIONS)) {
    if (given[name] !== undefined)
      own.problem(name, given[name], "omitted because a table view always reads the whole topic");
  }
  // Each segment is compacted separately, so a deleted key could reappear from an older one.
  if (typeof given.topic === "string" && isScalable(given.topic)) {
    own.problem("topic", given.topic, "a classic topic, because table views do not support scalable topics");
  }
  const reader = collect(problems, () => resolveReaderOptions<T>({ ...given, ...FIXED_OPTIONS }, random));
  if (reader === undefined || problems.length > 0) throw new InvalidConfigurationError("table view options", problems);
  const isPersistent = parseTopic(options.topic).isPersistent;
  const isCompacted = isRequired && isPersistent;
  return {
    // Brokers reject readCompacted on non-persistent topics. Following the originals can cause a reload, which would
    // lose keys without compaction.
    reader: { ...reader, readCompacted: isPersistent, peeks: true, followsOriginals: isCompacted },
    isPersistent,
    requireCompaction: isCompacted,
    unreadableMessageListener: listener,
  };
}

/** Calls `resolve`. On InvalidConfigurationError, collects its problems and returns undefined. */
function collect<R>(problems: OptionProblem[], resolve: () => R): R | undefined {
  try {
    return resolve();
  } catch (error) {
    if (!(error instanceof InvalidConfigurationError)) throw error;
    problems.push(...error.problems);
    return undefined;
  }
}
