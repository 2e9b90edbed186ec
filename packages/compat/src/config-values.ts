import { InvalidConfigurationError } from "@pulsewire/client";
import { invalidOption } from "@pulsewire/protocol/internal";

// The official client ignores unknown options and values of the wrong type, and programs rely on that. These functions
// return undefined for a value that should be ignored.

export function text(value: unknown): string | undefined {
  return typeof value === "string" && value !== "" ? value : undefined;
}

export function flag(value: unknown): boolean | undefined {
  return typeof value === "boolean" ? value : undefined;
}

/** Truncates to an integer and ignores values below `min`. */
export function number(value: unknown, min: number): number | undefined {
  if (typeof value !== "number") return undefined;
  const integer = Math.trunc(value);
  return integer >= min ? integer : undefined;
}

/** Converts an object's own values to strings. */
export function properties(value: unknown): Readonly<Record<string, string>> | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, String(part)]));
}

/**
 * Maps an enum option to its @pulsewire/client value.
 *
 * @throws InvalidConfigurationError for an unknown name (the official client silently uses the default)
 */
export function enumValue<K extends string, T>(
  option: string,
  value: K | undefined,
  mapping: Readonly<Record<K, T>>,
): T | undefined {
  if (typeof value !== "string") return undefined;
  if (Object.hasOwn(mapping, value)) return mapping[value];
  const expected = Object.keys(mapping).join(", ");
  throw new InvalidConfigurationError("configuration", [invalidOption(option, value, expected)]);
}
