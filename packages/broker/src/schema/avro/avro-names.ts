import { AVRO_PRIMITIVES, type AvroEnum, type AvroFixed, type AvroRecord, AvroSchemaError } from "./avro-schema.ts";

/** For all full names of a definition together: a namespace is copied into every name, alias and reference in it. */
const MAX_CHARACTERS = 10_000_000;

/** A name taken apart. */
export interface AvroName {
  readonly name: string;
  /** Undefined: the null namespace. */
  readonly space: string | undefined;
  readonly full: string;
}

/** Reads a name that may have its namespace in front; without one it belongs to `space`. @throws AvroSchemaError */
function toAvroName(text: string, space: string | undefined): AvroName {
  const dot = text.lastIndexOf(".");
  const name = checkedName(text.slice(dot + 1));
  const ownSpace = (dot < 0 ? space : text.slice(0, dot)) || undefined;
  return { name, space: ownSpace, full: ownSpace === undefined ? name : `${ownSpace}.${name}` };
}

/** @throws AvroSchemaError where a text cannot be the name of a type, field or symbol */
export function checkedName(text: string): string {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(text)) return text;
  if (text === "") throw new AvroSchemaError("Empty name");
  if (!/^[\p{L}_]/u.test(text)) throw new AvroSchemaError(`Illegal initial character: ${text}`);
  if (!/^[\p{L}\p{Nd}_]*$/u.test(text)) throw new AvroSchemaError(`Illegal character in: ${text}`);
  return text;
}

/** The names that a definition has given so far, and the namespace it is in. */
export class AvroNames {
  space: string | undefined;
  #characters = 0;
  readonly #schemas = new Map<string, AvroFixed | AvroEnum | AvroRecord>();

  /** Like {@link toAvroName}, but counts the name against the limit of the definition. */
  qualify(text: string, space: string | undefined): AvroName {
    const name = toAvroName(text, space);
    this.#characters += name.full.length;
    if (this.#characters > MAX_CHARACTERS)
      throw new AvroSchemaError(`Names exceed ${MAX_CHARACTERS} characters in total`, false);
    return name;
  }

  add(schema: AvroFixed | AvroEnum | AvroRecord): void {
    if ((AVRO_PRIMITIVES as readonly string[]).includes(schema.fullName)) {
      throw new AvroSchemaError(`Schemas may not be named after primitives: ${schema.fullName}`, false);
    }
    if (this.#schemas.has(schema.fullName)) throw new AvroSchemaError(`Can't redefine: ${schema.fullName}`);
    this.#schemas.set(schema.fullName, schema);
  }

  /** A name by itself may also mean one without namespace. */
  find(text: string): AvroFixed | AvroEnum | AvroRecord | undefined {
    return this.#schemas.get(this.qualify(text, this.space).full) ?? this.#schemas.get(toAvroName(text, "").full);
  }

  /** As the type of an object, a name means exactly the one in its namespace. */
  findExact(text: string): AvroFixed | AvroEnum | AvroRecord | undefined {
    return this.#schemas.get(this.qualify(text, this.space).full);
  }
}
