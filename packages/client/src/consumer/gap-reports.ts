import type { Listener, Logger, TypedEmitter } from "@pulsewire/protocol/internal";
import { GapError, type ReaderGap } from "../errors.ts";
import { createEmitter, operatorLogOf } from "../faults/background-faults.ts";
import type { ResolvedConsumerOptions } from "./options/resolve-consumer-options.ts";
import type { Interruptible } from "./receiving/async-queue.ts";

type Options = Pick<ResolvedConsumerOptions<unknown>, "subscription" | "readCompacted"> & {
  readonly messageListener?: unknown;
};

/** A gap that a reader reports after `watchGaps()`. Not a public API. */
export interface SuspectedGap extends Omit<ReaderGap, "code"> {
  /** `UNKNOWN_POSITION` if the position was beyond the end of its partition, or the broker did not answer. */
  readonly code: "EXPIRED" | "UNKNOWN_POSITION";
  readonly isProven: false;
  /** Whether no message follows, so `resumesAfter` is the end of the partition. Otherwise the pending read returns one. */
  readonly isAtEnd: boolean;
}

/** Passes the gaps of all of a consumer's partitions to a listener, or else to one read, or else to the log. */
export class GapReports {
  readonly #emitter: TypedEmitter<{ readonly gap: ReaderGap | SuspectedGap }>;
  readonly #reads: Interruptible;
  readonly #options: Options;
  readonly #logger: Logger;

  constructor(reads: Interruptible, options: Options, logger: Logger) {
    this.#emitter = createEmitter(logger);
    this.#reads = reads;
    this.#options = options;
    this.#logger = logger;
  }

  /** Whether the next read rejects, for a gap or a skipped message. */
  get isPending(): boolean {
    return this.#reads.interruptions.length > 0;
  }

  /** The listener also gets the gaps that no read has rejected with yet. */
  listen(listener: Listener<ReaderGap | SuspectedGap>): () => void {
    const stop = this.#emitter.on("gap", listener);
    for (const { gap } of this.#reads.withdrawInterruptions(isGap).filter(isGap)) this.#emitter.emit("gap", gap);
    return stop;
  }

  report(gap: ReaderGap | SuspectedGap): void {
    const { subscription, readCompacted, messageListener } = this.#options;
    const { topic, detail, resumesAfter } = gap;
    if (this.#emitter.hasListeners("gap")) this.#emitter.emit("gap", gap);
    else if (gap.isProven && messageListener === undefined) this.#reads.interrupt(toError(gap));
    // A compacted read is meant to skip entries.
    else if (!readCompacted) {
      const text = `subscription "${subscription}" on ${topic} continues after ${resumesAfter.toString()}. ${detail}`;
      operatorLogOf(this.#logger).topicWarning("gap", "PULSEWIRE_GAP", text, { topic, subscription });
    }
  }

  /** Call when a partition seeks. */
  forget(topic: string): void {
    this.#reads.withdrawInterruptions((error) => isGap(error) && error.topic === topic);
  }
}

const isGap = (error: unknown): error is GapError => error instanceof GapError;

function toError(gap: ReaderGap): GapError {
  const message =
    `the broker deleted unread messages of ${gap.topic}. The next read resumes after ${gap.resumesAfter.toString()}. ` +
    'Set a retention policy to keep messages, or add a listener with reader.on("gap") to read on without this error';
  return new GapError(message, gap);
}
