// Recognises values that the sender has already stringified. Kafka's transport parses them, and this one does not.
import type { Logger } from "@pulsewire/client";
import type { WarningCode } from "@pulsewire/protocol/internal";
import { MAX_WARNINGS } from "./advice.ts";

const CODE: WarningCode = "PULSEWIRE_JSON_STRING";
const TEXT =
  "a string that holds JSON arrives as a string, not as an object; remove JSON.stringify(), or declare the string in a definition if you mean it";

/** Warns once for each subject about a string that holds a JSON object or array. */
export class JsonStringWarning {
  readonly #logger: Logger;
  readonly #warned: Set<string> = new Set();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  check(subject: string, value: unknown): void {
    if (!looksLikeJson(value) || this.#warned.size >= MAX_WARNINGS || this.#warned.has(subject)) return;
    try {
      JSON.parse(value);
    } catch {
      return;
    }
    this.#warned.add(subject);
    this.#logger.warn(`${subject}: ${TEXT}`, { code: CODE });
  }
}

/** Reads only the ends of a string, because a failed parse of each line like "[info] started" would be slow. */
export function looksLikeJson(value: unknown): value is string {
  if (typeof value !== "string") return false;
  const text = value.trim();
  return (text.startsWith("{") && text.endsWith("}")) || (text.startsWith("[") && text.endsWith("]"));
}
