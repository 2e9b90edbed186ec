// Chooses the Zod type of a single value. A JSON topic's schema only hints at it, so the samples decide.
import { type AvroEnum, type AvroSchema, isRoundedDecimal } from "@pulsewire/protocol/internal";
import { javaClassOf } from "../messages/java-json.ts";
import { decimalText } from "../messages/json-text.ts";
import { isNonFinite } from "../messages/scalar-json.ts";
import { connectorFormatOf } from "./connector-types.ts";
import type { HelperName } from "./helpers.ts";

export type Client = "java" | "python" | "connector" | "other";

/** One way in which a client writes a type. */
export interface Form {
  /** A Zod expression. With `symbols`, it is an alternative to them, or empty. */
  readonly code: string;
  readonly helper?: HelperName;
  readonly symbols?: AvroEnum;
  readonly note?: string;
  readonly isInstant?: boolean;
  /** Set if a value may have more digits than a number keeps. */
  readonly mayBeDecimal?: boolean;
  /** Replaces the code in a validator that has `exactDecimals()`. */
  readonly besideDecimals?: Pick<Form, "code" | "helper">;
  /** The first one that applies to all samples replaces the note. */
  readonly caveats?: readonly Caveat[];
  /** Whether a sample has this form. It is never null. */
  readonly fits: (sample: unknown) => boolean;
}

interface Caveat {
  readonly note: string;
  readonly isUnconfirmed?: boolean;
  readonly applies: (sample: unknown) => boolean;
}

const DAY = String.raw`\d{4}-\d\d-\d\d`;
const TIME = String.raw`\d\d:\d\d(?::\d\d(?:\.\d+)?)?`;
/**
 * As seconds, this is the year 5138. As milliseconds, it is 1973. Seconds are read as a double, so the last microsecond
 * of a millisecond can round up to the next one.
 */
const UNIT_BOUNDARY = 1e11;
/** A JavaScript number keeps this many significant digits. */
const EXACT_DIGITS = 15;

const isString = (sample: unknown): sample is string => typeof sample === "string" && !isDecimal(sample);
const isDecimal = (sample: unknown): boolean => decimalText(sample) !== undefined;
const isInteger = (sample: unknown): boolean => typeof sample === "number" || typeof sample === "bigint";
const isNumber = (sample: unknown): boolean => isInteger(sample) || isDecimal(sample);
const sizeOf = (sample: unknown): number => Math.abs(Number(decimalText(sample) ?? sample));
const isMillis = (sample: unknown): boolean =>
  isInteger(sample) && sizeOf(sample) >= UNIT_BOUNDARY && sizeOf(sample) < 1e14;

const NO_FRACTION: Caveat = {
  applies: (sample) => isString(sample) && !sample.includes("."),
  note: "No sample has milliseconds. If the owner's class has a @JsonFormat pattern, use z.string() instead.",
};

function isText(pattern: string): Form["fits"] {
  const whole = new RegExp(`^${pattern}$`);
  return (sample) => isString(sample) && whole.test(sample);
}

function isSigned(bits: number): Form["fits"] {
  return (sample) => isInteger(sample) && BigInt.asIntN(bits, BigInt(sample as number)) === BigInt(sample as number);
}

function localTime(helper: HelperName, pattern: string, min: number, max: number): Form {
  const isIso = isText(pattern);
  const isParts = (sample: unknown): boolean =>
    Array.isArray(sample) && sample.length >= min && sample.length <= max && sample.every(isInteger);
  return { code: helper, helper, fits: (sample) => isIso(sample) || isParts(sample) };
}

function pointInTime(helper: HelperName, isCount: Form["fits"]): Form {
  const isIso = isText(String.raw`${DAY}T${TIME}(?:Z|[+-]\d\d:\d\d)`);
  return {
    code: helper,
    helper,
    isInstant: true,
    caveats: [NO_FRACTION],
    fits: (sample) => isIso(sample) || isCount(sample),
  };
}

const isDecimalString = isText(String.raw`-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?`);

const BOOLEAN: Form = { code: "z.boolean()", fits: (sample) => typeof sample === "boolean" };
const STRING: Form = { code: "z.string()", fits: isString };
const DOUBLE: Form = { code: "z.number()", besideDecimals: { code: "double", helper: "double" }, fits: isNumber };
const INT: Form = { code: "z.int32()", fits: isSigned(32) };
const LONG: Form = { code: "z.int64()", fits: isSigned(64) };
const ANY_NUMBER: Form = { code: "z.union([z.number(), z.bigint()])", mayBeDecimal: true, fits: isNumber };
const NON_FINITE: Form = {
  code: 'z.union([z.number(), z.enum(["NaN", "Infinity", "-Infinity"])])',
  besideDecimals: { code: 'z.union([double, z.enum(["NaN", "Infinity", "-Infinity"])])', helper: "double" },
  fits: (sample) => isNumber(sample) || isNonFinite(sample),
};
const NUMBER: Form = {
  code: "z.number()",
  mayBeDecimal: true,
  fits: (sample) => typeof sample === "number" || (isDecimal(sample) && !isRoundedDecimal(decimalText(sample) ?? "")),
};
const SHORT_DECIMAL: Form = {
  ...NUMBER,
  fits: (sample) => NUMBER.fits(sample) && significantDigits(decimalText(sample) ?? String(sample)) <= EXACT_DIGITS,
};
const LONG_DECIMAL: Form = {
  code: "decimal",
  helper: "decimal",
  mayBeDecimal: true,
  note: "Some samples have more digits than a number keeps.",
  // This definition's own messages have strings.
  fits: (sample) => isNumber(sample) || isDecimalString(sample),
};
const DECIMALS = [SHORT_DECIMAL, STRING, LONG_DECIMAL];
const UUID: Form = { code: "z.guid()", fits: isText(String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`) };
const BASE64: Form = {
  code: "z.base64()",
  fits: (sample) => isString(sample) && Buffer.from(sample, "base64").toString("base64") === sample,
};

const LOCAL_DATE = localTime("localDate", DAY, 3, 3);
const LOCAL_TIME = localTime("localTime", TIME, 2, 4);
const LOCAL_DATE_TIME = localTime("localDateTime", `${DAY}T${TIME}`, 5, 7);
const DATE = pointInTime("epochMillis", (sample) => isInteger(sample) && sizeOf(sample) < 1e15);
const INSTANTS: readonly Form[] = [
  {
    ...pointInTime(
      "instant",
      (sample) => isNumber(sample) && sizeOf(sample) < (isDecimal(sample) ? 1e12 : UNIT_BOUNDARY),
    ),
    caveats: [
      {
        applies: isInteger,
        isUnconfirmed: true,
        note: "The samples have whole seconds. Check that the owner reads ISO 8601.",
      },
      NO_FRACTION,
    ],
  },
  // No mapper does this by default, so the owner may have a deserializer that only reads numbers.
  { code: "z.int()", note: "Milliseconds since 1970.", isInstant: true, fits: isMillis },
];

/** Jackson's forms for the classes that a schema names. */
const BY_JAVA_CLASS: ReadonlyMap<string | undefined, readonly Form[]> = new Map([
  ["java.lang.Byte", [{ code: "z.int().min(-128).max(127)", fits: isSigned(8) }]],
  ["java.lang.Short", [{ code: "z.int().min(-32768).max(32767)", fits: isSigned(16) }]],
  ["java.lang.Character", [{ code: "z.string().length(1)", fits: isText("[^]") }]],
  ["[C", [STRING]],
  ["java.math.BigDecimal", DECIMALS],
  ["java.math.BigInteger", [{ code: "z.bigint()", fits: isInteger }]],
  ["java.util.Date", [DATE]],
  ["java.util.Calendar", [DATE]],
  ["java.sql.Timestamp", [DATE]],
  ["java.time.Instant", INSTANTS],
  ["java.time.OffsetDateTime", INSTANTS],
  ["java.time.ZonedDateTime", INSTANTS],
  ["java.time.LocalDate", [LOCAL_DATE]],
  ["java.time.LocalTime", [LOCAL_TIME]],
  ["java.time.LocalDateTime", [LOCAL_DATE_TIME]],
]);

/** Jackson's forms for the logical types, without their unit. */
const BY_LOGICAL_TYPE: ReadonlyMap<string, readonly Form[]> = new Map([
  ["decimal", DECIMALS],
  ["date", [LOCAL_DATE]],
  ["time", [LOCAL_TIME]],
  ["timestamp", INSTANTS],
  ["local-timestamp", [LOCAL_DATE_TIME]],
]);

/**
 * Returns the forms that a type may have, the likeliest first.
 *
 * @param client the one that registered the schema
 */
export function formsOf(schema: AvroSchema, client: Client): readonly Form[] {
  const { logicalType } = schema.type === "union" ? {} : schema.props;
  const logical = typeof logicalType === "string" ? logicalType : "";
  const converted = BY_LOGICAL_TYPE.get(logical.replace(/-(?:millis|micros|nanos)$/, ""));
  const plain = plainFormsOf(schema, client);
  const format = connectorFormatOf(schema, "JSON");
  if (format !== undefined) return [...plain.map((form) => ({ ...form, ...format })), ...(converted ?? [])];
  if (logical === "uuid") return [UUID, ...plain];
  const named = BY_JAVA_CLASS.get(javaClassOf(schema));
  if (converted === undefined) return named ?? plain;
  // Another client means the unit that its schema states.
  return client === "java"
    ? converted
    : [...plain.map((form) => ({ ...form, note: `Logical type: ${logical}.` })), ...converted];
}

function plainFormsOf(schema: AvroSchema, client: Client): readonly Form[] {
  switch (schema.type) {
    case "boolean":
      return [BOOLEAN];
    case "int":
      return [INT];
    case "long":
      return [LONG];
    case "float":
    case "double":
      // Any row of a table can get such a value, which would then block its ordered worker.
      return client === "connector" ? [NON_FINITE] : [DOUBLE, NON_FINITE];
    case "string":
      return [STRING];
    case "bytes":
    case "fixed":
      if (client === "connector") return [{ ...BASE64, note: "Bytes as Base64." }];
      // Python writes bytes as UTF-8 text.
      return [client === "java" ? BASE64 : STRING];
    case "enum":
      return enumFormsOf(schema, client);
    case "null":
    case "record":
    case "array":
    case "map":
    case "union":
      return [];
  }
}

function enumFormsOf(symbols: AvroEnum, client: Client): readonly Form[] {
  const names: Form = { code: "", symbols, fits: (sample) => symbols.symbols.includes(sample as string) };
  if (client === "java") return [names];
  const note = "Python writes the value of an enum's member, which the schema does not list. It also reads the name.";
  const values = (form: Form): Form => ({
    ...form,
    symbols,
    note,
    fits: (each) => names.fits(each) || form.fits(each),
  });
  return [...(client === "python" ? [] : [names]), values(INT), values(STRING)];
}

/** Returns the form of samples that no schema describes, if they are all single values of one kind. */
export function formOfSamples(samples: readonly unknown[]): Form | undefined {
  const forms = [BOOLEAN, STRING, ...(samples.some(isDecimal) ? [NUMBER, LONG_DECIMAL] : [ANY_NUMBER])];
  return samples.length === 0 ? undefined : forms.find((form) => samples.every(form.fits));
}

/** Whether samples show that they are times. A small whole number could count anything. */
export function showsTime(samples: readonly unknown[]): boolean {
  return samples.every(
    (sample) => !isNumber(sample) || isMillis(sample) || /^-?\d{6,}\.\d{9}$/.test(decimalText(sample) ?? ""),
  );
}

function significantDigits(text: string): number {
  return text.replace(/[eE].*|\D/g, "").replace(/^0+|0+$/g, "").length;
}
