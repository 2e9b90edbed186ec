// Policy values as people write them: `7d`, `unlimited`, `time=7d size=10GB`.
import {
  type Field,
  type IntegerType,
  isOptional,
  type Policy,
  type ScalarType,
  valueTypeOf,
} from "@pulsewire/admin/internal";
import { CommandError, EXIT } from "../errors.ts";

type Fields = Readonly<Record<string, unknown>>;
type Units = Readonly<Record<string, bigint>>;

const TIME: Units = { d: 86_400_000n, h: 3_600_000n, m: 60_000n, s: 1000n, ms: 1n };
const SIZE: Units = { TB: 2n ** 40n, GB: 2n ** 30n, MB: 2n ** 20n, KB: 2n ** 10n, B: 1n };
/** For each unit of the broker: the units that a person may write, and its own size in them. */
const SCALES = {
  ms: { units: TIME, step: 1n, expected: "a duration such as 500ms or 10s" },
  s: { units: TIME, step: 1000n, expected: "a duration in whole seconds, such as 90s, 12h or 7d" },
  min: { units: TIME, step: 60_000n, expected: "a duration in whole minutes, such as 30m, 12h or 7d" },
  B: { units: SIZE, step: 1n, expected: "a size in whole bytes, such as 512KB or 10GB" },
  MB: { units: SIZE, step: 2n ** 20n, expected: "a size in whole megabytes, such as 500MB or 10GB" },
  count: { units: { "": 1n } as Units, step: 1n, expected: "a whole number" },
} as const;

/** Parses the words of a value. Fields that they leave out keep their value in `current`. */
export function parseValue(policy: Policy, words: readonly string[], current: unknown): unknown {
  const type = valueTypeOf(policy);
  if (type.kind !== "object") return parseScalar(policy.name, type, words.join(type.kind === "names" ? "," : " "));
  const fields = Object.entries(type.fields);
  const value = keptFields(policy, type.fields, current);
  const given = new Set<string>();
  for (const word of words) {
    // A lone `true` or `false` means the policy's switch.
    const isSwitch = /^(true|false)$/.test(word) && fields[0]?.[1].kind === "boolean";
    const [, label, text = word] = isSwitch ? [word, fields[0]?.[1].label] : (/^(.*?)=(.*)$/s.exec(word) ?? []);
    const [name, field] = fields.find(([, each]) => each.label === label) ?? [];
    if (name === undefined || field === undefined)
      throw usage(`${policy.name} takes ${syntaxOf(policy)}, got "${word}"`);
    if (given.has(name)) throw usage(`${label} is given twice`);
    given.add(name);
    value[name] = text === "none" && field.optional === true ? undefined : parseScalar(field.label, field, text);
  }
  const missing = fields.filter(
    ([name, field]) => (value[name] ?? field.default) === undefined && !isOptional(field, value),
  );
  if (missing.length === 0) return value;
  throw usage(`${policy.name} also needs ${missing.map(([, field]) => `${field.label}=${hintOf(field)}`).join(" ")}`);
}

function keptFields(
  policy: Policy,
  fields: Readonly<Record<string, Field>>,
  current: unknown,
): Record<string, unknown> {
  const kept = Object.entries(current ?? {}).filter(([name, value]) => {
    const field = fields[name];
    // A quota also reports the other type's limit, which the broker ignores.
    if (field === undefined) return policy.quotaType === undefined;
    // The broker reports 0 for a field that was never set. Kept, that would delete inactive topics at once.
    return value !== 0 || (field.default !== undefined && !("isPositive" in field));
  });
  return Object.fromEntries(kept);
}

/** Returns a value in the form that {@link parseValue} reads. */
export function formatValue(policy: Policy, value: unknown): string {
  const type = valueTypeOf(policy);
  if (type.kind !== "object") return formatScalar(type, value);
  return Object.entries(type.fields)
    .map(([name, field]) => [field, (value as Fields)[name]] as const)
    .flatMap(([field, part]) =>
      part === undefined || part === null ? [] : `${field.label}=${formatScalar(field, part)}`,
    )
    .join(" ");
}

export function syntaxOf(policy: Policy): string {
  const type = valueTypeOf(policy);
  if (type.kind !== "object") return hintOf(type);
  return Object.values(type.fields)
    .map((field) => `${field.label}=${hintOf(field)}`)
    .join(" ");
}

function hintOf(type: ScalarType): string {
  if (type.kind === "choice") return type.choices.filter((choice) => choice !== "UNDEFINED").join("|");
  if (type.kind !== "integer") return type.kind === "boolean" ? "true|false" : "NAME,NAME";
  if (type.unit === undefined) return "N";
  return SCALES[type.unit].units === TIME ? "DURATION" : "SIZE";
}

function parseScalar(label: string, type: ScalarType, text: string): unknown {
  if (type.kind === "integer") return parseInteger(label, type, text);
  if (type.kind === "names") return text.split(",");
  const fold = (word: string): string => word.toLowerCase().replaceAll("-", "_");
  const choices = hintOf(type).split("|");
  const choice = choices.find((each) => fold(each) === fold(text));
  if (choice === undefined) throw usage(`${label} must be one of ${choices.join(", ")}, got "${text}"`);
  return type.kind === "boolean" ? choice === "true" : choice;
}

function parseInteger(label: string, { unit, unlimited, bits }: IntegerType, text: string): number | bigint {
  if (text === "unlimited" && unlimited !== undefined) return unlimited === "zero" ? 0 : -1;
  const { units, step, expected } = SCALES[unit ?? "count"];
  const [, whole, fraction = "", suffix = ""] = /^(\d+)(?:\.(\d+))?([a-z]*)$/i.exec(text) ?? [];
  // A duration's case matters: "1M" may mean a month.
  const name = units === SIZE ? suffix.toUpperCase().replace(/^([KMGT])(IB)?$/, "$1B") : suffix;
  const size = text === "0" ? 1n : Object.hasOwn(units, name) ? units[name] : undefined;
  const amount = whole === undefined || size === undefined ? undefined : BigInt(whole + fraction) * size;
  const divisor = step * 10n ** BigInt(fraction.length);
  if (amount === undefined || amount % divisor !== 0n) {
    throw usage(`${label} must be ${expected}${unlimited === undefined ? "" : ', or "unlimited"'}, got "${text}"`);
  }
  const value = amount / divisor;
  if (value === 0n && unlimited?.startsWith("zero")) {
    throw usage(`the broker reads a ${label} of 0 as no limit; write "unlimited" if you mean that`);
  }
  if (value >= 2n ** BigInt(bits - 1)) throw usage(`${label} is too large for the broker, got "${text}"`);
  return value > Number.MAX_SAFE_INTEGER ? value : Number(value);
}

function formatScalar(type: ScalarType, value: unknown): string {
  if (type.kind !== "integer") return String(value);
  const integer = BigInt(value as number);
  if (type.unlimited !== undefined && integer < 0n) return "unlimited";
  if (integer === 0n) return type.unlimited?.startsWith("zero") ? "unlimited" : "0";
  const { units, step } = SCALES[type.unit ?? "count"];
  const [name, size] = Object.entries(units).find(([, each]) => (integer * step) % each === 0n) ?? ["", 1n];
  return `${(integer * step) / size}${name}`;
}

function usage(message: string): CommandError {
  return new CommandError(message, EXIT.usage);
}
