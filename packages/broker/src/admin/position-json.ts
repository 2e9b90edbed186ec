import type { Position } from "../position/position.ts";
import type { JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import type { JsonObject } from "./request-body.ts";

export type NamedPosition = Position | "earliest" | "latest";

export function messageIdToJson({ ledgerId, entryId }: Position, partitionIndex = -1): JsonObject {
  return { ledgerId, entryId, partitionIndex, batchIndex: -1, batchSize: 0 };
}

/** Parses a message id from a request body. @throws ServerFailure 400 if it is missing or invalid */
export function positionFromJson(body: JsonObject): NamedPosition {
  const { ledgerId, entryId } = body;
  if (!isInteger(ledgerId) || !isInteger(entryId)) throw httpError(400, "The body must have a ledgerId and an entryId");
  if (ledgerId < 0) return "earliest";
  // 2^63-1 loses precision as a number, but no real ledger id comes close to it.
  if (ledgerId >= Number.MAX_SAFE_INTEGER) return "latest";
  return { ledgerId, entryId: Math.max(entryId, -1) };
}

function isInteger(value: JsonValue | undefined): value is number {
  return typeof value === "number" && Number.isInteger(value);
}
