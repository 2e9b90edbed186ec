// Avro definitions as Java's parser reads them. The client and the embedded broker share this, so that they agree.

export { StepBudget } from "../limits/step-budget.ts";
export { findInvalidDefault, findUnfitDefault, isValidDefault } from "./avro-defaults.ts";
export { avroIdentity } from "./avro-identity.ts";
export * from "./avro-schema.ts";
export { AvroResolver, findIncompatibility, promotes } from "./can-read.ts";
export { parseLenientJson } from "./lenient-json.ts";
export { parseAvroSchema } from "./parse-avro-schema.ts";
