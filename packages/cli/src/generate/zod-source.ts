// Prints the types of a JSON topic as Zod validators.
import type { AvroEnum, AvroRecord } from "@pulsewire/protocol/internal";
import type { JsonField, JsonRecord } from "./json-fields.ts";
import type { Form } from "./json-scalars.ts";
import type { JsonType } from "./json-types.ts";
import type { SourceFile } from "./source-file.ts";
import { comment, docComment, indented, literal, propertyName } from "./source-text.ts";

const OPEN = "The samples have keys that the schema lacks. Any key that is not listed here is kept, but not checked.";

interface Expression {
  readonly code: string;
  /** The TypeScript type of the code. Only set if it refers to a record that is still being declared. */
  readonly recursiveType?: string | undefined;
}

/** Declares the records and enums within a type, and returns its validator. */
export function declareValidator(
  file: SourceFile,
  root: JsonType,
  records: ReadonlyMap<AvroRecord, JsonRecord>,
): string {
  const isExact =
    mayBeDecimal(root) ||
    [...records.values()].some(({ fields, isOpen }) => isOpen || fields.some(({ type }) => mayBeDecimal(type)));
  const { code } = new ZodPrinter(file, records, isExact).expressionOf(root);
  file.hasExactDecimals ||= isExact;
  return isExact ? `exactDecimals(${code})` : code;
}

/** Leaves out the fields of a record. */
function mayBeDecimal(type: JsonType): boolean {
  if ("inner" in type) return mayBeDecimal(type.inner);
  return type.kind === "unknown" || (type.kind === "scalar" && type.forms.some((form) => form.mayBeDecimal));
}

class ZodPrinter {
  readonly #file: SourceFile;
  readonly #records: ReadonlyMap<AvroRecord, JsonRecord>;
  readonly #isExact: boolean;
  readonly #names = new Map<AvroRecord | AvroEnum, string>();
  readonly #unfinished = new Set<AvroRecord>();

  constructor(file: SourceFile, records: ReadonlyMap<AvroRecord, JsonRecord>, isExact: boolean) {
    this.#isExact = isExact;
    this.#file = file;
    this.#records = records;
  }

  expressionOf(type: JsonType): Expression {
    switch (type.kind) {
      case "unknown":
        return { code: "z.unknown()" };
      case "scalar": {
        const codes = [...new Set(type.forms.flatMap((form) => this.#alternativesOf(form)))];
        return { code: codes.length === 1 ? codes.join() : `z.union([${codes.join(", ")}])` };
      }
      case "record": {
        if (type.helper !== undefined) this.#file.helpers.add(type.helper);
        const code = this.#names.get(type.record) ?? this.#declareRecord(type.record);
        return { code, recursiveType: this.#unfinished.has(type.record) ? `typeof ${code}` : undefined };
      }
      case "array":
        return wrap(this.expressionOf(type.inner), "z.array(", ")", "z.ZodArray<");
      case "map":
        return wrap(this.expressionOf(type.inner), "z.record(z.string(), ", ")", "z.ZodRecord<z.ZodString, ");
      case "nullable":
        return wrap(this.expressionOf(type.inner), "", ".nullable()", "z.ZodNullable<");
    }
  }

  #alternativesOf(form: Form): string[] {
    const { code, helper, symbols } = this.#isExact ? { ...form, ...form.besideDecimals } : form;
    if (helper !== undefined) this.#file.helpers.add(helper);
    return [symbols && (this.#names.get(symbols) ?? this.#declareEnum(symbols)), code].flatMap((each) => each || []);
  }

  #declareEnum(type: AvroEnum): string {
    const name = this.#file.names.ofType(type.name);
    this.#names.set(type, name);
    this.#declare(name, type.doc, literal(type.symbols, `export const ${name} = z.enum(`, ");"));
    return name;
  }

  #declareRecord(record: AvroRecord): string {
    const name = this.#file.names.ofType(record.name);
    this.#names.set(record, name);
    this.#unfinished.add(record);
    const { fields = [], isOpen } = this.#records.get(record) ?? {};
    const lines = [...(isOpen ? comment(OPEN) : []), ...fields.flatMap((field) => this.#linesOf(field))];
    this.#unfinished.delete(record);
    const start = `export const ${name} = z.${isOpen ? "looseObject" : "object"}({`;
    this.#declare(name, record.doc, [start, ...indented(lines), "});"]);
    return name;
  }

  #declare(name: string, doc: string | undefined, lines: readonly string[]): void {
    this.#file.declare([...docComment(doc), ...lines, `export type ${name} = z.infer<typeof ${name}>;`]);
  }

  #linesOf({ name, doc, note = "", type, isConfirmed, isOptional }: JsonField): string[] {
    const value = this.expressionOf(type);
    const expression = isOptional ? wrap(value, "", ".optional()", "z.ZodOptional<") : value;
    const { recursiveType } = expression;
    const code = expression.code.replace(/\.nullable\(\)\.optional\(\)$/, ".nullish()");
    const mark = isConfirmed ? "" : " // unconfirmed";
    if (!isConfirmed) this.#file.unconfirmed++;
    const property =
      recursiveType === undefined
        ? [`${propertyName(name)}: ${code},${mark}`]
        : [`get ${propertyName(name)}(): ${recursiveType} {`, `  return ${code};${mark}`, "},"];
    return [...comment(note), ...docComment(doc), ...property];
  }
}

function wrap({ code, recursiveType }: Expression, before: string, after: string, generic: string): Expression {
  return { code: `${before}${code}${after}`, recursiveType: recursiveType && `${generic}${recursiveType}>` };
}
