// Expresses a shape in a validation library.
import { randomUUID } from "node:crypto";
import { inspect } from "node:util";
import { compileFunction } from "node:vm";
import type { StandardValidator } from "@pulsewire/protocol/internal";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { z } from "zod";
import { z as zod40 } from "zod-4.0";
import { z as zod42 } from "zod-4.2";
import { z as zod44 } from "zod-4.4";
import { arktype, valibot, zod } from "./dialects.ts";
import { candidatesOf, type Field, GENERATED_ID, type Shape } from "./shape.ts";

const optional = zod.fields.optional.filter((form) => !form.includes("exactOptional"));
const earlyZod = { ...zod, fields: { ...zod.fields, optional } };

export const LIBRARIES = {
  zod: { dialect: zod, imports: { z } },
  valibot: { dialect: valibot, imports: { v } },
  arktype: { dialect: arktype, imports: { type } },
  // Zod describes itself only since 4.2, so this one registers no schema.
  "zod-4.0": { dialect: earlyZod, imports: { z: zod40 } },
  "zod-4.2": { dialect: earlyZod, imports: { z: zod42 } },
  "zod-4.4": { dialect: zod, imports: { z: zod44 } },
};

export type Library = keyof typeof LIBRARIES;

/** One side of a change. */
export interface Version {
  readonly library: Library;
  readonly shape: Shape;
  /** The body of a function that returns the validator. */
  readonly source: string;
  /** The fields at every depth, each with its template from the dialect. */
  readonly fields: readonly (Field & { readonly template: string })[];
}

export function versionOf(library: Library, root: Shape): Version {
  const { scalars, types, reference, fields } = LIBRARIES[library].dialect;
  const constants = new Set<string>();
  const written: Version["fields"][number][] = [];

  const write = (shape: Shape): string => {
    if (shape.type === "scalar") return scalars[shape.name];
    const ID = "id" in shape ? shape.id : undefined;
    const source = fill(types[shape.type], { T: writeParts(shape).join(", "), ID });
    if (ID === undefined) return source;
    constants.add(`const ${ID} = ${source};`);
    return shape.type === "tree" ? ID : fill(reference, { ID });
  };

  const writeParts = (shape: Shape): string[] => {
    if ("fields" in shape) return shape.fields.map(writeField);
    if ("parts" in shape) return shape.parts.map(write);
    return ["of" in shape ? write(shape.of) : shape.name];
  };

  const writeField = ({ name, shape, presence, form }: Field): string => {
    const [value] = candidatesOf(shape);
    const T = write(shape);
    const V = show(value);
    const F = `() => (${V.replaceAll(`'${GENERATED_ID}'`, "randomUUID()")})`;
    const parts = {
      K: name,
      T,
      V,
      F,
      S: /^type\("([^"]+)"\)$/.exec(T)?.[1],
      P: typeof value === "object" ? undefined : V,
    };
    // A fallback would replace the stored form of a date or bigint, so the docs tell users to coerce those.
    const canCatch = fields.catch.length > 0 && !/"(date|bigint|coercedDate)"/.test(JSON.stringify(shape));
    const forms = fields[presence === "catch" && !canCatch ? "default" : presence].filter(
      (template) => !fill(template, parts).includes("$"),
    );
    const template = forms[form % forms.length] as string;
    written.push({ name, shape, presence, form, template });
    return fill(template, parts);
  };

  const result = `return ${write(root)};`;
  return { library, shape: root, source: [...constants, result].join(" "), fields: written };
}

/** Returns a new validator on each call, as a restarted process would have. */
export function validatorOf({ library, source }: Version): StandardValidator {
  const imports = { ...LIBRARIES[library].imports, randomUUID };
  // Early versions of Zod allow an id only once in a process.
  if ("z" in imports) imports.z.globalRegistry._idmap.clear();
  const validator = compileFunction(source, Object.keys(imports))(...Object.values(imports));
  return library === "valibot" ? toStandardJsonSchema(validator) : validator;
}

/** Returns a value as source code. */
export function show(value: unknown): string {
  const text = inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY, compact: true });
  return text.replace(/(?<!')\d{4}-[\d-]+T[\d:.]+Z/g, "new Date('$&')");
}

function fill(template: string, parts: Readonly<Record<string, string | undefined>>): string {
  return template.replace(/\$([A-Z]+)/g, (placeholder, name: string) => parts[name] ?? placeholder);
}
