import { matchShift, matchSlot, matchTable, reserveMatchPositions } from "./match-table.ts";
import { copyOut, getScratch } from "./scratch.ts";
import { copyLiterals, matchEnd, skipEqualDoubles, viewOf } from "./words.ts";

const MIN_MATCH = 4;
/** A block must end with at least five literals. */
const LAST_LITERALS = 5;
/** The last match must start at least twelve bytes before the end. */
const MATCH_START_LIMIT = 12;
const MAX_DISTANCE = 65535;

/** Worst-case compressed size. */
function compressBound(size: number): number {
  return size + Math.floor(size / 255) + 16;
}

/**
 * Compresses to one raw LZ4 block: no frame, no size prefix, as Pulsar's clients write it.
 *
 * A sequence: token (literal count, match length - 4: four bits each, 15 = more bytes follow), more literal count,
 * literals, distance (2 bytes, little-endian), more match length. The last sequence ends after its literals.
 */
export function compressLz4Block(input: Uint8Array): Uint8Array {
  const length = input.length;
  const output = getScratch(compressBound(length));
  const inputView = viewOf(input);
  const outputView = viewOf(output);
  const base = reserveMatchPositions(length);
  const shift = matchShift(length);
  const lastStart = length - MATCH_START_LIMIT;
  const matchLimit = length - LAST_LITERALS;
  let anchor = 0;
  let at = 0;
  let out = 0;
  // The step grows with each miss, to skip incompressible data quickly.
  let misses = 1 << 6;
  while (at <= lastStart) {
    const sequence = inputView.getInt32(at, true);
    const slot = matchSlot(sequence, shift);
    const candidate = (matchTable[slot] as number) - base;
    matchTable[slot] = at + base;
    if (candidate < 0 || at - candidate > MAX_DISTANCE || inputView.getInt32(candidate, true) !== sequence) {
      at += misses++ >> 6;
      continue;
    }
    misses = 1 << 6;
    const distance = at - candidate;
    const equalTo = skipEqualDoubles(inputView, at + MIN_MATCH, distance, matchLimit);
    const end = matchEnd(inputView, equalTo, distance, matchLimit);
    while (at > anchor && at > distance && input[at - 1] === input[at - 1 - distance]) at--;
    out = writeToken(output, out, at - anchor, end - at - MIN_MATCH);
    copyLiterals(input, inputView, anchor, output, outputView, out, at - anchor);
    out += at - anchor;
    output[out++] = distance & 255;
    output[out++] = distance >>> 8;
    if (end - at - MIN_MATCH >= 15) out = writeExtendedLength(output, out, end - at - MIN_MATCH - 15);
    at = end;
    anchor = end;
  }
  out = writeToken(output, out, length - anchor, 0);
  output.set(input.subarray(anchor), out);
  return copyOut(output, 0, out + length - anchor);
}

/** Writes the token and the rest of the literal count. Returns the offset for the literals. */
function writeToken(output: Uint8Array, out: number, literals: number, matchCode: number): number {
  output[out] = (Math.min(literals, 15) << 4) | Math.min(matchCode, 15);
  return literals < 15 ? out + 1 : writeExtendedLength(output, out + 1, literals - 15);
}

/** Writes an extended length: a run of 255s, then the remainder. */
function writeExtendedLength(output: Uint8Array, start: number, count: number): number {
  let out = start;
  let rest = count;
  for (; rest >= 255; rest -= 255) output[out++] = 255;
  output[out++] = rest;
  return out;
}
