import { ProtocolError } from "../errors.ts";

/** The type, constraints and default of a query parameter. */
export type ParameterDefinition =
  | { readonly kind: "boolean"; readonly default: boolean }
  | { readonly kind: "integer"; readonly min: number; readonly default?: number }
  | { readonly kind: "long"; readonly default?: bigint }
  | { readonly kind: "choice"; readonly values: readonly string[]; readonly default?: string }
  | { readonly kind: "text"; readonly allowsBlank: boolean; readonly default?: string };

/** The parameters of an endpoint by name. */
export type ParameterTable = Readonly<Record<string, ParameterDefinition>>;

type ValueOf<D extends ParameterDefinition> = D extends { readonly kind: "boolean" }
  ? boolean
  : D extends { readonly kind: "integer" }
    ? number
    : D extends { readonly kind: "long" }
      ? bigint
      : D extends { readonly kind: "choice"; readonly values: readonly (infer V)[] }
        ? V
        : string;

/** Values for a parameter table. Omitted parameters use their defaults. */
export type ParameterValues<T extends ParameterTable> = { readonly [K in keyof T]?: ValueOf<T[K]> | undefined };

/** The API parses numbers as 32-bit integers, even where Pulsar's documentation says long. */
const MAX_INTEGER = 0x7fffffff;

const LONG_LIMIT = 2n ** 63n;

/**
 * Parses query parameters like Pulsar's WebSocket service. The first duplicate wins and unknown parameters are ignored.
 * Names and choices are case-sensitive. A boolean is true only for "true", ignoring case.
 *
 * @throws ProtocolError `INVALID_WEBSOCKET_URL` naming the parameter and the value
 */
export function parseParameters<T extends ParameterTable>(table: T, query: URLSearchParams): ParameterValues<T> {
  const values: Record<string, unknown> = {};
  for (const [name, definition] of Object.entries(table)) {
    const text = query.get(name);
    if (text !== null) values[name] = parseValue(name, definition, text);
  }
  return values as ParameterValues<T>;
}

/**
 * Formats a query string in table order, without the leading `?`.
 *
 * @throws ProtocolError `INVALID_WEBSOCKET_URL` for a value that the service would reject
 */
export function formatParameters<T extends ParameterTable>(table: T, values: ParameterValues<T>): string {
  const parts: string[] = [];
  for (const [name, definition] of Object.entries(table)) {
    const value = (values as Readonly<Record<string, boolean | number | bigint | string | undefined>>)[name];
    if (value === undefined) continue;
    const text = String(value);
    parseValue(name, definition, text);
    parts.push(`${name}=${encodeURIComponent(text)}`);
  }
  return parts.join("&");
}

function parseValue(name: string, definition: ParameterDefinition, text: string): boolean | number | bigint | string {
  switch (definition.kind) {
    case "boolean":
      return text.toLowerCase() === "true";
    case "integer": {
      const value = /^[+-]?\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
      if (value >= definition.min && value <= MAX_INTEGER) return value;
      throw invalidParameter(name, text, `an integer from ${definition.min} to ${MAX_INTEGER}`);
    }
    case "long": {
      const value = /^[+-]?\d{1,19}$/.test(text) ? BigInt(text.replace("+", "")) : LONG_LIMIT;
      if (value < LONG_LIMIT && value >= -LONG_LIMIT) return value;
      throw invalidParameter(name, text, "a 64-bit integer");
    }
    case "choice":
      if (definition.values.includes(text)) return text;
      throw invalidParameter(name, text, `one of ${definition.values.join(", ")}`);
    case "text":
      if (definition.allowsBlank || text.trim() !== "") return text;
      throw invalidParameter(name, text, "a non-blank string");
  }
}

function invalidParameter(name: string, text: string, expected: string): ProtocolError {
  return new ProtocolError("INVALID_WEBSOCKET_URL", `${name} must be ${expected}, got ${JSON.stringify(text)}`);
}
