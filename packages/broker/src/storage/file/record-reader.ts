import fs from "node:fs";
import { BrokerError } from "../../errors.ts";
import type { NewEntry } from "../storage.ts";
import { type Location, offsetOf, segmentOf } from "./file-ledger.ts";
import { segmentFile } from "./log-files.ts";
import { ENTRY_HEADER_BYTES, NO_METADATA, RECORD_HEADER_BYTES, validRecordBytes } from "./record-format.ts";

const WINDOW_BYTES = 64 * 1024;
const CACHE_BYTES = 8 * 1024 * 1024;
const MAX_OPEN_FILES = 64;

interface Window {
  readonly location: Location;
  readonly bytes: Buffer;
}

/**
 * Reads entries from segments synchronously. Keeps read-ahead windows in a size-limited LRU cache. Written bytes never
 * change, so cached windows stay valid.
 */
export class RecordReader {
  readonly #folder: string;
  readonly #salt: number;
  readonly #descriptors = new Map<number, number>();
  readonly #windows = new Map<Location, Window>();
  #windowBytes = 0;
  #last: Window | undefined;

  constructor(folder: string, salt: number) {
    this.#folder = folder;
    this.#salt = salt;
  }

  /** @throws BrokerError STORAGE_CORRUPT on a checksum mismatch, or STORAGE_IO if the read fails */
  readEntry(location: Location, recordBytes: number): NewEntry {
    let window = this.#windowWith(location, recordBytes);
    if (!this.#isIntact(window, location, recordBytes)) {
      // A window at the end of the log may have been read during a write, so reload it.
      this.#evict(window);
      window = this.#windowWith(location, recordBytes);
    }
    if (!this.#isIntact(window, location, recordBytes)) {
      this.#evict(window);
      throw new BrokerError(
        "STORAGE_CORRUPT",
        `${this.#file(location)} is corrupt at offset ${offsetOf(location)}: entry checksum mismatch`,
      );
    }
    const start = location - window.location;
    return entryOfBody(window.bytes, start + RECORD_HEADER_BYTES, start + recordBytes);
  }

  /** Call before removing a segment. */
  forgetSegment(segment: number): void {
    const descriptor = this.#descriptors.get(segment);
    if (descriptor !== undefined) fs.closeSync(descriptor);
    this.#descriptors.delete(segment);
    for (const window of this.#windows.values()) {
      if (segmentOf(window.location) === segment) this.#evict(window);
    }
  }

  close(): void {
    for (const descriptor of this.#descriptors.values()) fs.closeSync(descriptor);
    this.#descriptors.clear();
    this.#windows.clear();
    this.#last = undefined;
    this.#windowBytes = 0;
  }

  #windowWith(location: Location, recordBytes: number): Window {
    const last = this.#last;
    if (last !== undefined && contains(last, location, recordBytes)) return last;
    // Align windows if the record fits, so that nearby reads share them.
    const base = location - (offsetOf(location) % WINDOW_BYTES);
    const aligned = this.#windows.get(base);
    if (aligned !== undefined && contains(aligned, location, recordBytes)) return this.#use(aligned);
    const own = this.#windows.get(location);
    if (own !== undefined && contains(own, location, recordBytes)) return this.#use(own);
    const fits = location + recordBytes <= base + WINDOW_BYTES;
    const window = this.#load(fits ? base : location, fits ? WINDOW_BYTES : recordBytes);
    if (contains(window, location, recordBytes)) return window;
    this.#evict(window);
    throw new BrokerError(
      "STORAGE_CORRUPT",
      `${this.#file(location)} ends before the ${recordBytes} bytes at offset ${offsetOf(location)}`,
    );
  }

  #isIntact(window: Window, location: Location, recordBytes: number): boolean {
    const start = location - window.location;
    return validRecordBytes(window.bytes, start, start + recordBytes, this.#salt) === recordBytes;
  }

  #use(window: Window): Window {
    this.#windows.delete(window.location);
    this.#windows.set(window.location, window);
    this.#last = window;
    return window;
  }

  #load(location: Location, size: number): Window {
    const buffer = Buffer.allocUnsafeSlow(size);
    let read = 0;
    try {
      const descriptor = this.#descriptorOf(segmentOf(location));
      while (read < size) {
        const got = fs.readSync(descriptor, buffer, read, size - read, offsetOf(location) + read);
        if (got === 0) break;
        read += got;
      }
    } catch (cause) {
      throw new BrokerError("STORAGE_IO", `${this.#file(location)} cannot be read`, { cause });
    }
    const before = this.#windows.get(location);
    if (before !== undefined) this.#evict(before);
    const window = { location, bytes: read === size ? buffer : Buffer.from(buffer.subarray(0, read)) };
    this.#windows.set(location, window);
    this.#windowBytes += window.bytes.length;
    this.#last = window;
    for (const oldest of this.#windows.values()) {
      if (this.#windowBytes <= CACHE_BYTES || oldest === window) break;
      this.#evict(oldest);
    }
    return window;
  }

  #evict(window: Window): void {
    if (this.#windows.get(window.location) === window) {
      this.#windows.delete(window.location);
      this.#windowBytes -= window.bytes.length;
    }
    if (this.#last === window) this.#last = undefined;
  }

  #descriptorOf(segment: number): number {
    const known = this.#descriptors.get(segment);
    if (known !== undefined) return known;
    for (const [oldest, descriptor] of this.#descriptors) {
      if (this.#descriptors.size < MAX_OPEN_FILES) break;
      fs.closeSync(descriptor);
      this.#descriptors.delete(oldest);
    }
    const descriptor = fs.openSync(segmentFile(this.#folder, segment), "r");
    this.#descriptors.set(segment, descriptor);
    return descriptor;
  }

  #file(location: Location): string {
    return segmentFile(this.#folder, segmentOf(location));
  }
}

function contains(window: Window, location: Location, recordBytes: number): boolean {
  return location >= window.location && location + recordBytes <= window.location + window.bytes.length;
}

/** Decodes the body of an ENTRY record without copying. */
export function entryOfBody(bytes: Buffer, bodyStart: number, end: number): NewEntry {
  const metadataBytes = bytes.readUInt32BE(bodyStart + 12);
  const metadataStart = bodyStart + ENTRY_HEADER_BYTES;
  const entryStart = metadataBytes === NO_METADATA ? metadataStart : metadataStart + metadataBytes;
  return {
    bytes: bytes.subarray(entryStart, end),
    brokerEntryMetadata: metadataBytes === NO_METADATA ? undefined : bytes.subarray(metadataStart, entryStart),
  };
}
