import { type WithNames, withoutDefinitions } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";

/** Replaces the definitions in `topic` or `topics` with their names and a `schema`. @throws InvalidConfigurationError */
export function applyDefinition<Options>(options: Options): WithNames<Options> {
  return withoutDefinitions(
    options,
    ({ schema }) => schema,
    (problem) => new InvalidConfigurationError("options", [problem]),
  );
}
