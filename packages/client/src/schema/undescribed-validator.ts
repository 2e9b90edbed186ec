import { type Logger, warnOnce } from "@pulsewire/protocol/internal";

/** Holds the reason why a schema registers nothing. Spreading a schema keeps it. */
const REASON = Symbol.for("pulsewire.undescribedValidator");

/** Marks a schema whose validator has no Avro definition, although the user did not choose that. */
export function markUndescribed<S extends object>(schema: S, reason: string | undefined): S {
  return reason === undefined ? schema : { ...schema, [REASON]: reason };
}

export function whyUndescribed(schema: object): string | undefined {
  return Reflect.get(schema, REASON);
}

export function warnIfUndescribed(schema: object, topic: string | undefined, logger: Logger): void {
  const reason = whyUndescribed(schema);
  if (reason === undefined) return;
  const message =
    `no schema can be derived from the validator${topic === undefined ? "" : ` of ${topic}`}: ${reason}. ` +
    "Values are validated, but the broker cannot check changes to the validator. " +
    "To accept that, set avroDefinition: false (definition: false in Schema.json())";
  warnOnce(logger, "PULSEWIRE_NO_SCHEMA", message, { topic });
}
