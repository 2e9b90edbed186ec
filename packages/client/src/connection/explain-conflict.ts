import { findIncompatibility, parseAvroSchema, unlessThrown } from "@pulsewire/protocol/internal";

const DEFINITIONS = /Unable to read schema: \n|\nusing schema:\n/;

/** Returns the difference between the two definitions that a broker prints, or undefined if the text has none. */
export function explainConflict(text: string): string | undefined {
  const [, writer, reader] = text.split(DEFINITIONS, 3);
  if (writer === undefined || reader === undefined) return undefined;
  const strategy = strategyOf(text);
  const conflict = findConflict(writer, reader) ?? "the definitions differ";
  return strategy === undefined ? conflict : `${conflict} (strategy ${strategy})`;
}

/** Returns the compatibility strategy that a broker's refusal names. */
export function strategyOf(text: string): string | undefined {
  return /with strategy (\w+)/.exec(text)?.[1];
}

function findConflict(writer: string, reader: string): string | undefined {
  return unlessThrown(() => findIncompatibility(parseAvroSchema(writer), parseAvroSchema(leadingJson(reader))));
}

/** Removes the text that follows a JSON object, array or string. */
function leadingJson(text: string): string {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"?|[[\]{}]/g)) {
    if (token === "{" || token === "[") depth += 1;
    else if (token === "}" || token === "]") depth -= 1;
    if (depth === 0) return text.slice(0, index + token.length);
  }
  return text;
}
