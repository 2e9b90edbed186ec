import { LAST_PART_PREFIX, PART_PREFIX } from "@pulsewire/protocol/internal";

/** At 3 kB/s, a part still arrives within the default keep-alive time. */
export const PART_LENGTH: number = 64 * 1024;

/** Splits a long message, or one of its fragments, into WebSocket messages with a prefix. */
export function toParts(text: string, isLast: boolean): string[] {
  const parts: string[] = [];
  for (let start = 0, end = 0; start < text.length; start = end) {
    end = start + PART_LENGTH;
    // Half of a surrogate pair has no UTF-8 form.
    if ((text.codePointAt(end - 1) ?? 0) > 0xffff) end += 1;
    parts.push((isLast && end >= text.length ? LAST_PART_PREFIX : PART_PREFIX) + text.slice(start, end));
  }
  return parts;
}
