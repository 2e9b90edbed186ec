import { Limiter } from "@pulsewire/client/internal";
import { type DefinitionParts, untilAborted } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { type Callbacks, wrongResult } from "../../http/callbacks.ts";
import { MAX_EVENT_BYTES } from "../events/event-data.ts";
import type { FeedClient } from "../shared/feed-cursor.ts";
import type { SnapshotOptions } from "../sse-options.ts";
import { nameOfRow, textOfRow } from "./snapshot-rows.ts";

const MAX_PRINTED_ROWS = 10;
const TOO_LARGE = `exceeds the limit of ${MAX_EVENT_BYTES} bytes for an event`;

export interface Page extends FeedClient {
  readonly request: Request;
  readonly topics: readonly string[];
  readonly definition: DefinitionParts | undefined;
}

/** A page's current state. */
export class Snapshot {
  /** The data of its event: a JSON array of each row's text. */
  readonly data: Buffer;
  /** The number of rows that it leaves out. */
  readonly invalidRows: number;

  constructor(data: Buffer, invalidRows: number) {
    this.data = data;
    this.invalidRows = invalidRows;
  }
}

/** Loads a route's snapshots, a few at a time, because a deploy can bring all pages at once. */
export class Snapshots {
  readonly #load: SnapshotOptions["load"];
  readonly #turns: Limiter;
  readonly #callbacks: Callbacks;

  constructor({ load, maxConcurrent }: SnapshotOptions, callbacks: Callbacks) {
    this.#load = load;
    this.#turns = new Limiter(maxConcurrent);
    this.#callbacks = callbacks;
  }

  /** @param notePosition runs just before the route's callback */
  async load(page: Page, notePosition: () => Promise<void>): Promise<Snapshot> {
    await this.#turns.acquire(1, page.signal);
    try {
      await notePosition();
    } catch (error) {
      this.#turns.release(1);
      throw error;
    }
    // A query goes on after its page has left, so it keeps its turn.
    const loading = this.#query(page).finally(() => this.#turns.release(1));
    loading.catch(() => {});
    return untilAborted(page.signal, () => loading);
  }

  async #query(page: Page): Promise<Snapshot> {
    const { request, channels = [] } = page;
    try {
      return this.#encode(await this.#callbacks.wait("snapshot", this.#load(request, [...channels])), page);
    } catch (cause) {
      // An error with a 4xx status would pass for the caller's mistake, and not be printed.
      throw new Error("could not load a snapshot", { cause });
    }
  }

  #encode(rows: unknown, { definition, topics, channels }: Page): Snapshot {
    if (!Array.isArray(rows)) throw new TypeError(wrongResult("snapshot", "an array", rows));
    const texts: string[] = [];
    const names: string[] = [];
    let firstError: unknown;
    let bytes = 0;
    for (const [index, row] of rows.entries()) {
      try {
        const text = JSON.stringify(textOfRow(row, definition));
        const size = Buffer.byteLength(text) + 1;
        if (size > MAX_EVENT_BYTES) throw new RangeError(`the row ${TOO_LARGE}`);
        bytes += size;
        texts.push(text);
      } catch (error) {
        firstError ??= error;
        if (names.length < MAX_PRINTED_ROWS) names.push(nameOfRow(row, index, definition));
      }
      if (bytes > MAX_EVENT_BYTES) throw new RangeError(`the snapshot ${TOO_LARGE}`);
    }
    const invalidRows = rows.length - texts.length;
    if (invalidRows > 0) {
      const owner = channels === undefined ? "" : ` for ${channels.join(", ").slice(0, 200)}`;
      const what = `a snapshot of ${topics.join(", ")}${owner} left out ${invalidRows} of ${rows.length} rows`;
      this.#callbacks.log.skippedRows(`${what} (${names.join("; ")})`, firstError, { topics });
    }
    return new Snapshot(Buffer.from(`[${texts.join()}]`), invalidRows);
  }
}
