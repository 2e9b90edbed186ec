import type { ClientContext } from "../../core/client-context.ts";
import { sleep } from "../../util/sleep.ts";
import { compareEntries } from "../entry-map.ts";
import type { PartitionCursor } from "../subscription/read-position.ts";

const CHECK_MS = 200;

/**
 * The backlog of a family's plain topic. Its jobs were sent before `topicPer`, so an ordered handler finishes them before
 * it starts on a tenant's own topic. Only the broker knows when that is, because another instance may have them.
 */
export class EarlierBacklog {
  readonly #getCursors: () => Promise<readonly PartitionCursor[]>;
  readonly #context: Pick<ClientContext, "clock" | "logger">;
  readonly #signal: AbortSignal;
  #latest: Promise<void> = Promise.resolve();
  /** A wait that has not yet asked where the backlog ends, so that later callers can share it. */
  #next: Promise<void> | undefined;

  constructor(
    getCursors: () => Promise<readonly PartitionCursor[]>,
    context: Pick<ClientContext, "clock" | "logger">,
    signal: AbortSignal,
  ) {
    this.#getCursors = getCursors;
    this.#context = context;
    this.#signal = signal;
  }

  /** Resolves once the messages that were stored before this call are acknowledged, or the signal aborts. */
  untilFinished(): Promise<void> {
    this.#next ??= this.#latest.then(() => {
      this.#next = undefined;
      return this.#wait();
    });
    this.#latest = this.#next;
    return this.#next;
  }

  async #wait(): Promise<void> {
    const { clock, logger } = this.#context;
    const ends = new Map<string, PartitionCursor["last"]>();
    let hasLogged = false;
    while (!this.#signal.aborted) {
      // The consumer reports its own outage.
      const cursors = await this.#getCursors().catch(() => undefined);
      for (const { topic, last } of cursors ?? []) if (!ends.has(topic)) ends.set(topic, last);
      const behind = cursors?.find(({ topic, last, markDelete }) => {
        const end = ends.get(topic) ?? last;
        return end.entry >= 0 && last.entry >= 0 && compareEntries(markDelete, end) < 0;
      });
      if (cursors !== undefined && behind === undefined) return;
      if (behind !== undefined && !hasLogged) {
        hasLogged = true;
        logger.info("tenants' jobs wait for the ordered backlog from before topicPer", { topic: behind.topic });
      }
      await sleep(CHECK_MS, clock, this.#signal).catch(() => {});
    }
  }
}
