import { StringDecoder } from "node:string_decoder";
import type { Gap } from "../positions/gaps.ts";

export interface EventParts {
  readonly id: string;
  /** Event type. Clients default to `message`. */
  readonly event?: string | undefined;
  readonly data: Buffer;
}

const SLICE_BYTES = 16 * 1024;
const LINE_ENDS = /\r\n|\r|\n/g;
/** A line break could inject other fields, and a producer must not forge this package's own events. */
const VALID_TYPE = /^(?!pulsewire-(?:gap|position|snapshot)$)[^\r\n]{1,16384}$/;

/** Serializes an event in slices, so that a large one is never on the heap as a whole. Omits an invalid type. */
export function formatEvent({ id, event = "", data }: EventParts): Iterable<string> {
  return formatData(id, VALID_TYPE.test(event) ? `event: ${event}\ndata: ` : "data: ", data);
}

export function formatSnapshot(id: string, data: Buffer): Iterable<string> {
  return formatData(id, "event: pulsewire-snapshot\ndata: ", data);
}

function formatData(id: string, start: string, data: Buffer): Iterable<string> {
  if (data.length > SLICE_BYTES) return formatSlices(id, start, data);
  return [`id: ${id}\n${start}${prefixLines(data.toString())}\n\n`];
}

function* formatSlices(id: string, start: string, data: Buffer): Generator<string> {
  yield start;
  const decoder = new StringDecoder();
  for (let from = 0, to = 0; from < data.length; from = to) {
    to = from + SLICE_BYTES;
    if (data.toString("latin1", to - 1, to + 1) === "\r\n") to += 1;
    yield prefixLines(decoder.write(data.subarray(from, to)));
  }
  // The id comes last, because some clients keep it even if the connection closes before the event is complete.
  yield `${decoder.end()}\nid: ${id}\n\n`;
}

/** The last comment distinguishes a message without a value from the text "null". */
export function formatNull(id: string, event: string | undefined, key: string | undefined): string {
  const comments = key === undefined ? ["null"] : [`key=${JSON.stringify(key)}`, "null"];
  return [...comments.map(formatComment), ...formatEvent({ id, event, data: Buffer.from("null") })].join("");
}

export function formatGap(id: string, gap: Gap): string {
  return `id: ${id}\nevent: pulsewire-gap\ndata: ${JSON.stringify(gap)}\n\n`;
}

/** A stream that waits for its snapshot has no position, and its id is empty. */
export function formatPosition(id: string, isEvent: boolean): string {
  return id === "" ? "\n" : formatId(id, isEvent);
}

/** Makes the client forget its position. */
export function formatReset(isEvent: boolean): string {
  return formatId("", isEvent);
}

function formatId(id: string, isEvent: boolean): string {
  return `id: ${id}\n${isEvent ? "event: pulsewire-position\ndata: \n" : ""}\n`;
}

export function formatComment(text: string): string {
  return `: ${text.replace(LINE_ENDS, " ")}\n`;
}

function prefixLines(text: string): string {
  return text.replace(LINE_ENDS, "\ndata: ");
}
