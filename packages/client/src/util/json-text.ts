import { formatJson } from "@pulsewire/protocol/internal";

/** Like `JSON.stringify`, but writes bigints as integers. Unlike `formatJson`, it accepts undefined. */
export function toJsonText(value: unknown): string | undefined {
  try {
    return JSON.stringify(value);
  } catch {
    return formatJson(value);
  }
}
