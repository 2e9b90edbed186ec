// A schema does not show who owns its topic, so the text never says who registered it.
import { parentTopicOf, silentLogger, warnOnce } from "@pulsewire/protocol/internal";
import { generateRemedy } from "../connection/refusals.ts";
import type { SchemaTarget } from "./topic-versions.ts";

/** @param isOtherClient whether the topic's schema is not derived from a validator */
export function warnOfMismatch(target: SchemaTarget, reason: string, isOtherClient: boolean): void {
  const topic = parentTopicOf(target.topic);
  const remedy = isOtherClient ? `; ${generateRemedy(topic)}` : "";
  const text = `some messages of ${topic} may not fit the validator: ${reason}${remedy}`;
  warnOnce(target.logger ?? silentLogger, "PULSEWIRE_SCHEMA_MISMATCH", text, { topic });
}
