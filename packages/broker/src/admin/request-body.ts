import { parseDefinitionJson } from "@pulsewire/protocol";
import type { JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import type { AdminRequest } from "./http-exchange.ts";

export type JsonObject = { readonly [key: string]: JsonValue };

/** Parses the body as JSON. Returns undefined if it is empty. @throws ServerFailure 400 */
export function readJson(request: AdminRequest): JsonValue | undefined {
  const text = request.body.toString("utf8").trim();
  if (text === "") return undefined;
  try {
    return parseDefinitionJson(text) as JsonValue;
  } catch (error) {
    if (error instanceof RangeError) throw httpError(400, `The body exceeds a limit: ${error.message}`);
    throw httpError(400, `The body is not JSON: ${JSON.stringify(text.slice(0, 80))}`);
  }
}

/** @throws ServerFailure 400 if the body is not a JSON object */
export function readObject(request: AdminRequest): JsonObject {
  const value = readOptionalObject(request);
  if (value === undefined) throw httpError(400, "The body must be a JSON object");
  return value;
}

/** Returns undefined if the body is empty or null. @throws ServerFailure 400 */
export function readOptionalObject(request: AdminRequest): JsonObject | undefined {
  const value = readJson(request);
  if (value === undefined || value === null) return undefined;
  if (!isObject(value)) throw httpError(400, "The body must be a JSON object");
  return value;
}

/** Converts a JSON object to string properties. @throws ServerFailure 400 */
export function asProperties(value: JsonValue | undefined): Readonly<Record<string, string>> {
  if (value === undefined || value === null) return {};
  if (!isObject(value)) throw httpError(400, "Properties must be a JSON object");
  return Object.fromEntries(
    Object.entries(value).map(([key, text]) => [key, typeof text === "string" ? text : JSON.stringify(text)]),
  );
}

/** Returns the unique strings in an array. @throws ServerFailure 400 */
export function asStrings(value: JsonValue | undefined, what: string): string[] {
  if (!Array.isArray(value) || !value.every((item) => typeof item === "string")) {
    throw httpError(400, `${what} must be an array of strings`);
  }
  return [...new Set(value)];
}

/** @throws ServerFailure 404 if the parameter is not an integer, because such a path matches no route */
export function integerParam(request: AdminRequest, name: string): number {
  const value = Number(request.param(name));
  if (!/^-?\d{1,19}$/.test(request.param(name))) throw httpError(404, "HTTP 404 Not Found");
  return value;
}

/** Reads a boolean query parameter. */
export function flag(request: AdminRequest, name: string): boolean {
  return request.query.get(name) === "true";
}

export function isObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
