import type { OptionProblem } from "@pulsewire/client";

/** Records a problem if the option is invalid. */
export type Check = (isValid: boolean, option: string, given: unknown, expected: string) => void;

/** @param where prefix for option names, e.g. `orders: ` */
export function checkInto(problems: OptionProblem[], where: string = ""): Check {
  return (isValid, option, given, expected) => {
    if (!isValid) problems.push({ option: `${where}${option}`, given: show(given), expected });
  };
}

/** A record, so that the compiler checks that every option is listed. */
export type OptionNames<T> = Readonly<Record<keyof T, true>>;

export function unknownOptions(options: object, names: object): string[] {
  return Object.entries(options).flatMap(([name, value]) => (value === undefined || name in names ? [] : [name]));
}

/** Options of Nest's built-in transports. They do not apply here, because payloads have no envelope. */
const SERIALIZERS: readonly string[] = ["serializer", "deserializer"];

/** Rejects unknown options. The compiler cannot, because Nest leaves a custom client's options untyped. */
export function checkTopLevelNames(check: Check, options: object, names: object): void {
  for (const name of unknownOptions(options, names)) {
    const reason = SERIALIZERS.includes(name) ? "use a schema instead" : "unknown option";
    check(false, name, (options as Readonly<Record<string, unknown>>)[name], `omitted (${reason})`);
  }
}

/** Checks that the option `prefix` is an object with no unknown keys. */
export function checkNames(check: Check, prefix: string, options: unknown, names: object): void {
  check(isRecord(options), prefix, options, "an object");
  if (!isRecord(options)) return;
  for (const name of unknownOptions(options, names)) {
    check(false, `${prefix}.${name}`, options[name], "omitted (unknown option)");
  }
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Describes a value without revealing credentials or object contents. Never throws. */
function show(value: unknown): string {
  if (typeof value === "string") return value.includes("@") ? "a string" : JSON.stringify(value);
  if (typeof value === "object" && value !== null) return Array.isArray(value) ? "an array" : "an object";
  return typeof value === "function" ? "a function" : String(value);
}
