import { isDeepStrictEqual } from "node:util";
import { ProtocolError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";

/**
 * A value in a request body. Converts types as Jackson does for Pulsar, and tracks what was read so that the rest can be
 * reported as ignored. Conversions throw ServerFailure 400.
 */
export class JsonInput {
  /** Undefined for a missing field or an empty body. */
  readonly value: JsonValue | undefined;
  readonly #path: string;
  readonly #fields = new Map<string, JsonInput>();
  #isRead = false;

  constructor(value: JsonValue | undefined, path = "") {
    this.value = value;
    this.#path = path;
  }

  get isNull(): boolean {
    return this.value === undefined || this.value === null;
  }

  /** Null has no fields. */
  field(name: string): JsonInput {
    const object = this.#object();
    const path = this.#path === "" ? name : `${this.#path}.${name}`;
    const field = this.#fields.get(name) ?? new JsonInput(Object.hasOwn(object, name) ? object[name] : undefined, path);
    this.#fields.set(name, field);
    return field;
  }

  entries(): [string, JsonInput][] {
    return Object.keys(this.#object()).map((name) => [name, this.field(name)]);
  }

  /** Truncates a fraction. Clamps to the safe range, because a rounded Long.MAX_VALUE would overflow in the client. */
  integer(): number | undefined {
    const value = this.#scalar();
    if (value === undefined) return this.#read(undefined);
    const number = typeof value === "string" && /^[-+]?\d+$/.test(value) ? Number(value) : value;
    if (typeof number !== "number") throw this.#invalid("an integer");
    return this.#read(Math.max(Number.MIN_SAFE_INTEGER, Math.min(Math.trunc(number), Number.MAX_SAFE_INTEGER)));
  }

  /** Null is false. */
  boolean(): boolean {
    const value = this.#scalar() ?? false;
    if (typeof value === "boolean" || Number.isInteger(value)) return this.#read(Boolean(value));
    if (typeof value === "string" && /^(true|false)$/i.test(value)) return this.#read(value.toLowerCase() === "true");
    throw this.#invalid("true or false");
  }

  /** Reads a boolean field. An invalid value is ignored. */
  flag(name: string): boolean {
    return this.field(name).ifValid((field) => field.boolean()) ?? false;
  }

  string(): string | undefined {
    const value = this.value ?? undefined;
    if (typeof value === "object") throw this.#invalid("a string");
    return this.#read(value?.toString());
  }

  /** Accepts the name or the ordinal of a Java enum constant. Returns undefined for an unknown one. */
  constant<T extends string>(constants: readonly T[]): T | undefined {
    const value = this.#scalar();
    const found = constants.find((name, ordinal) => value === name || value === ordinal || value === String(ordinal));
    return found && this.#read(found);
  }

  /** Returns the unique items of an array. With `constants`, other items are returned but reported as ignored. */
  strings(constants?: readonly string[]): string[] {
    const items = this.value ?? [];
    if (!Array.isArray(items) || items.some((item) => typeof item === "object")) {
      throw this.#invalid("an array of strings");
    }
    const names = items.map(String).map((item) => new JsonInput(item).constant(constants ?? []) ?? item);
    this.#isRead = constants === undefined || names.every((name) => constants.includes(name));
    return [...new Set(names)];
  }

  properties(): Record<string, string> {
    const text = (value: JsonValue): string => (typeof value === "string" ? value : JSON.stringify(value));
    return this.#read(Object.fromEntries(Object.entries(this.#object()).map(([key, value]) => [key, text(value)])));
  }

  /** Ignores an invalid value instead of rejecting the request. */
  ifValid<T>(read: (input: JsonInput) => T): T | undefined {
    try {
      return read(this);
    } catch (error) {
      if (error instanceof ServerFailure || error instanceof ProtocolError) return undefined;
      throw error;
    }
  }

  /** Marks the parts that equal `defaults` as read. Clients send them unasked, and they change nothing. */
  skipDefaults(defaults: JsonValue): void {
    if (isJsonObject(defaults) && isJsonObject(this.value)) {
      for (const [name, value] of Object.entries(defaults)) this.field(name).skipDefaults(value);
    } else if (isDeepStrictEqual(this.value, defaults)) this.#isRead = true;
  }

  /** Returns the names of the non-empty values that were not read. */
  ignored(): string[] {
    if (this.#isRead) return [];
    if (this.#fields.size > 0) return this.entries().flatMap(([, field]) => field.ignored());
    const value = this.value ?? "";
    const isEmpty = typeof value === "object" ? Object.keys(value).length === 0 : value === "";
    return isEmpty ? [] : [this.#path || "the body"];
  }

  #scalar(): JsonValue | undefined {
    const value = typeof this.value === "string" ? this.value.trim() : this.value;
    return value === null || value === "" || value === "null" ? undefined : value;
  }

  #object(): JsonObject {
    const value = this.value ?? {};
    if (!isJsonObject(value)) throw this.#invalid("a JSON object");
    return value;
  }

  #read<T>(result: T): T {
    this.#isRead = true;
    return result;
  }

  #invalid(expected: string): ServerFailure {
    return httpError(400, `${this.#path || "The body"} must be ${expected}`);
  }
}
