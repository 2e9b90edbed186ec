import type { Position } from "../position/position.ts";
import { isJsonObject, type JsonObject } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import type { JsonInput } from "./json-input.ts";

export type NamedPosition = Position | "earliest" | "latest";

export function messageIdToJson({ ledgerId, entryId }: Position, partitionIndex = -1): JsonObject {
  return { ledgerId, entryId, partitionIndex, batchIndex: -1, batchSize: 0 };
}

/** Parses a message id, `"earliest"` or `"latest"`. A missing field is -1. @throws ServerFailure 400 */
export function positionFromJson(body: JsonInput): NamedPosition {
  if (!isJsonObject(body.value)) {
    const name = body.string();
    if (name === "earliest" || name === "latest") return name;
    throw httpError(400, 'The body must be "earliest", "latest", or an object with a ledgerId and an entryId');
  }
  // The path selects the partition, and the size of a batch is stored with it.
  for (const name of ["partitionIndex", "batchSize"]) body.field(name).ifValid((field) => field.integer());
  // `expireMessages` ignores `excluded`. If that is set, Pulsar expires one more entry.
  body.skipDefaults({ batchIndex: -1, excluded: false });
  const ledgerId = body.field("ledgerId").integer() ?? -1;
  const entryId = body.field("entryId").integer() ?? -1;
  if (ledgerId < 0) return "earliest";
  return ledgerId === Number.MAX_SAFE_INTEGER ? "latest" : { ledgerId, entryId: Math.max(entryId, -1) };
}
