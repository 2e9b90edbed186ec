import type { FileHandle } from "node:fs/promises";
import { type LogFiles, segmentFile } from "./log-files.ts";
import { encodeSegmentHeader, SEGMENT_HEADER_BYTES } from "./record-format.ts";

/** Where the previous run stopped writing. */
export interface AppenderStart {
  readonly segment: number;
  readonly size: number;
}

/**
 * Appends batches to the newest segment and rolls over when it is full. A failed write leaves the tail in an unknown
 * state, so the next write first truncates the segment and rolls over.
 */
export class SegmentAppender {
  readonly #folder: string;
  readonly #files: LogFiles;
  readonly #segmentBytes: number;
  readonly #fsync: boolean;
  #handle: FileHandle | undefined;
  #segment: number;
  /** Bytes successfully written to the segment. */
  #size: number;
  #hasTornTail = false;

  /** `start` is undefined for an empty log, which begins at `firstSegment`. */
  constructor(
    options: {
      readonly folder: string;
      readonly files: LogFiles;
      readonly segmentBytes: number;
      readonly fsync: boolean;
    },
    start: AppenderStart | undefined,
    firstSegment: number,
  ) {
    this.#folder = options.folder;
    this.#files = options.files;
    this.#segmentBytes = options.segmentBytes;
    this.#fsync = options.fsync;
    this.#segment = start?.segment ?? firstSegment - 1;
    this.#size = start?.size ?? Number.POSITIVE_INFINITY;
  }

  /** The newest segment; it cannot be removed. */
  get segment(): number {
    return this.#segment;
  }

  /** Writes a batch contiguously and returns its location. Rejects with the file system's error. */
  async write(bytes: Buffer, mustSync: boolean): Promise<{ readonly segment: number; readonly offset: number }> {
    if (this.#hasTornTail) await this.#truncateTail();
    if (this.#size >= this.#segmentBytes) await this.#startSegment();
    const handle = await this.#opened();
    const offset = this.#size;
    this.#hasTornTail = true;
    await this.#files.write(handle, bytes, offset);
    if (this.#fsync || mustSync) await this.#files.sync(handle);
    this.#hasTornTail = false;
    this.#size += bytes.length;
    return { segment: this.#segment, offset };
  }

  async close(): Promise<void> {
    const handle = this.#handle;
    this.#handle = undefined;
    await handle?.close();
  }

  async #opened(): Promise<FileHandle> {
    this.#handle ??= await this.#files.openExisting(segmentFile(this.#folder, this.#segment));
    return this.#handle;
  }

  async #truncateTail(): Promise<void> {
    const handle = await this.#opened();
    await this.#files.truncate(handle, this.#size);
    await this.#files.sync(handle);
    await this.#startSegment();
    this.#hasTornTail = false;
  }

  async #startSegment(): Promise<void> {
    const segment = this.#segment + 1;
    // Only the newest segment may have a torn write, so sync this one before creating the next.
    if (this.#handle !== undefined) await this.#files.sync(this.#handle);
    const handle = await this.#files.create(segmentFile(this.#folder, segment));
    try {
      await this.#files.write(handle, encodeSegmentHeader(segment), 0);
      await this.#files.sync(handle);
      await this.#files.syncFolder(this.#folder);
    } catch (error) {
      await handle.close().catch(() => {});
      throw error;
    }
    const previous = this.#handle;
    this.#handle = handle;
    this.#segment = segment;
    this.#size = SEGMENT_HEADER_BYTES;
    await previous?.close().catch(() => {});
  }
}
