import {
  type AvroRecord,
  type AvroSchema,
  type AvroUnion,
  avroTypeName,
  formatJson,
  InvalidValueError,
  StepBudget,
  shortened,
  type ValueIssue,
} from "@pulsewire/protocol/internal";
import { shown } from "../primitive/primitive-schema.ts";
import { explainStackOverflow } from "../stack-overflow.ts";
import { conversionOf } from "./avro-logical-types.ts";
import { branchName, type Encoding, type Fields, fieldOf, hasType, isWrapped, selectedBranch } from "./avro-values.ts";
import { defaultValue } from "./default-value.ts";

const MAX_ISSUES = 20;

/** Whether to accept a value whatever its type. */
type Exemption = (schema: AvroSchema, value: unknown, path: readonly (string | number)[]) => boolean;

/** @throws InvalidValueError that names the fields that do not match the definition */
export function checkValue(schema: AvroSchema, value: unknown, encoding: Encoding, isExempt?: Exemption): void {
  const checker = new Checker(encoding, isExempt);
  try {
    checker.check(schema, value);
  } catch (error) {
    throw explainStackOverflow(error);
  }
  if (checker.mismatches.length === 0) return;
  const texts: string[] = [];
  const issues = checker.mismatches.map(({ path, expected, found }) => {
    const message = `must be ${describe(expected, encoding)}`;
    texts.push(`${shortened(path.join(".")) || "the value"} ${message}, got ${shown(found)}`);
    return { message, path };
  });
  throw new InvalidValueError(texts.join("; "), issues);
}

interface Mismatch extends Pick<ValueIssue, "path"> {
  readonly expected: AvroSchema;
  readonly found: unknown;
}

class Checker {
  readonly mismatches: Mismatch[] = [];
  readonly #encoding: Encoding;
  readonly #isExempt: Exemption | undefined;
  readonly #path: (string | number)[] = [];
  /** Trying the records of nested unions can take exponential time. */
  readonly #budget = new StepBudget();
  #steps = 0;

  constructor(encoding: Encoding, isExempt: Exemption | undefined) {
    this.#encoding = encoding;
    this.#isExempt = isExempt;
  }

  check(schema: AvroSchema, value: unknown): void {
    if (this.#isExempt?.(schema, value, this.#path)) return;
    if (schema.type === "union") this.#union(schema, value);
    else if (!hasType(schema, value, this.#encoding)) this.#reject(schema, value);
    else if (schema.type === "record") this.#record(schema, value as Fields);
    else if (schema.type === "array") {
      for (const [index, item] of (value as unknown[]).entries()) this.#part(index, schema.items, item);
    } else if (schema.type === "map") {
      for (const [key, item] of Object.entries(value as Fields)) this.#part(key, schema.values, item);
    }
  }

  #record({ fields }: AvroRecord, record: Fields): void {
    const encoding = this.#encoding;
    for (const field of fields) {
      const value = fieldOf(record, field.name);
      // The Java client omits nulls in JSON.
      const isOmitted =
        value === undefined &&
        ((encoding === "json" && hasType(field.schema, null, encoding)) || defaultValue(field, encoding) !== undefined);
      if (!isOmitted) this.#part(field.name, field.schema, value);
    }
  }

  #union(union: AvroUnion, value: unknown): void {
    if (this.#encoding === "binary" && value !== null && isWrapped(union)) {
      const name = selectedBranch(value) ?? "";
      const branch = union.types.find((type) => branchName(type) === name);
      if (branch === undefined) this.#reject(union, value);
      else this.#part(name, branch, (value as Fields)[name]);
    } else this.#anyBranch(union, value);
  }

  /** If no branch matches, reports the mismatches of the closest one. */
  #anyBranch(union: AvroUnion, value: unknown): void {
    const before = this.mismatches.length;
    const steps = this.#steps;
    let fewest: Mismatch[] | undefined;
    for (const branch of union.types) {
      if (!hasType(branch, value, this.#encoding)) continue;
      // Only the steps of a failed attempt count.
      this.#budget.spend((this.#steps - steps) / 10);
      this.#steps = steps;
      this.check(branch, value);
      if (this.mismatches.length === before) return;
      const found = this.mismatches.splice(before);
      if (fewest === undefined || found.length < fewest.length) fewest = found;
    }
    if (fewest === undefined) this.#reject(union, value);
    else this.mismatches.push(...fewest);
  }

  #part(key: string | number, schema: AvroSchema, value: unknown): void {
    this.#steps++;
    if (this.mismatches.length >= MAX_ISSUES) return;
    this.#path.push(key);
    this.check(schema, value);
    this.#path.pop();
  }

  #reject(expected: AvroSchema, found: unknown): void {
    this.#steps += this.#path.length;
    this.mismatches.push({ path: [...this.#path], expected, found });
  }
}

function describe(schema: AvroSchema, encoding: Encoding): string {
  const isBinary = encoding === "binary";
  if (schema.type === "union") {
    const names = formatJson(schema.types.map(branchName));
    return isBinary && isWrapped(schema) ? `{ [type]: value } with a type from ${names}` : names;
  }
  if (schema.type === "enum") return `one of ${formatJson(schema.symbols)}`;
  if (isBinary && conversionOf(schema) !== undefined) {
    const { logicalType, precision, scale } = schema.props;
    return `${logicalType === "timestamp-millis" ? "a Date" : "a string"} that fits ${formatJson({ logicalType, precision, scale })}`;
  }
  if (isBinary && schema.type === "fixed") return `a Buffer of ${schema.size} bytes`;
  return isBinary && schema.type === "long" ? "a bigint (long) or a safe integer" : `"${avroTypeName(schema)}"`;
}
