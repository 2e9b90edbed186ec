import { type Logger, nearestName, warnOnce } from "@pulsewire/protocol/internal";

/** Clients choose the names, so both their number and their length are limited. */
const MAX_FIELDS = 20;
const MAX_NAME_LENGTH = 60;

/**
 * Returns a function that warns once about each publish field that has no effect. Unlike in Apache Pulsar, such a
 * field, for example `sequenceId`, may have any type.
 */
export function ignoredFieldWarner(logger: Logger, topic: string): (name: string, known: readonly string[]) => void {
  const seen = new Set<string>();
  return (given, known) => {
    const name = given.slice(0, MAX_NAME_LENGTH);
    if (seen.has(name) || seen.size >= MAX_FIELDS) return;
    seen.add(name);
    const message = `ignored the field ${JSON.stringify(name)} of a WebSocket publish${adviceFor(name, known)}`;
    warnOnce(logger, "PULSEWIRE_UNKNOWN_FIELD", message, { topic });
  };
}

function adviceFor(name: string, known: readonly string[]): string {
  if (name === "sequenceId") {
    return ": use the initialSequenceId parameter. Apache Pulsar rejects a sequenceId that is not a number";
  }
  const nearest = name === "partitionKey" ? "key" : nearestName(name, known);
  return nearest === undefined ? "" : `: did you mean "${nearest}"?`;
}
