// Tells from the definitions that Zod 4 exposes to libraries whether a consumer reads an output back unchanged from
// JSON, so that a send needs only one validation. Zod's JSON Schema would not do, because it hides transforms.
import {
  type Fields,
  formatJson,
  isContainer,
  type StandardValidator,
  unlessThrown,
  validate,
} from "@pulsewire/protocol/internal";

interface ZodSchema extends StandardValidator {
  readonly _zod: {
    readonly def: Definition;
    readonly version: { readonly major: number };
    readonly traits: ReadonlySet<string>;
    /** The values of an enum or a literal. */
    readonly values: ReadonlySet<unknown>;
  };
}

/** A Zod schema's definition. Each type has only some of these fields. A format such as `z.email()` is also a check. */
interface Definition extends Readonly<Record<"innerType" | "element" | "keyType" | "valueType", ZodSchema>> {
  readonly type: string;
  readonly check?: string;
  readonly format?: string;
  readonly fn?: unknown;
  readonly checks?: readonly ZodSchema[];
  readonly shape: Readonly<Record<string, ZodSchema>>;
  readonly catchall?: ZodSchema;
  readonly mode?: string;
  readonly options: readonly ZodSchema[];
  readonly discriminator?: string;
  readonly unionFallback?: boolean;
}

/** Whether a consumer certainly reads an output back from its JSON. */
export type Survives = (output: unknown, input: unknown) => boolean;

/** The most schemas that one plan may visit. The limit ends the walk of a recursive schema, which is not pure. */
const MAX_SCHEMAS = 1000;
const PURE_CHECK = /^(?:(?:less|greater)_than|multiple_of|(?:min|max)_length|length_equals|\w+_format)$/;
const ALWAYS: Survives = () => true;

/** Returns undefined unless a validator is pure: it runs no user code but defaults, and accepts its own output. */
export function survivalOf(validator: StandardValidator): Survives | undefined {
  const root = validator as ZodSchema;
  let count = 0;

  /** @param isField whether JSON omits an undefined value here, instead of writing null */
  function visit({ _zod: { def, traits, values } }: ZodSchema, isField = false): Survives {
    requirePure(++count <= MAX_SCHEMAS && [def, ...(def.checks ?? []).map(definition)].every(isPureCheck));
    switch (def.type) {
      case "enum":
      case "literal":
        return requirePure([...values].every(isJsonLiteral));
      case "date":
        return dateSurvival();
      case "bigint":
        // Applications add `toJSON` because JSON.stringify throws on a bigint. The method may write any format.
        return () => !("toJSON" in BigInt.prototype);
      case "optional":
        // For a missing exactOptional() field, Zod 4.3 outputs what a coercion made of undefined, even an invalid date.
        requirePure(isField && !traits.has("$ZodExactOptional"));
        return visit(def.innerType, isField);
      case "nullable":
      case "readonly":
        return visit(def.innerType, isField);
      case "default":
        return defaultSurvival(visit(def.innerType, isField), def.innerType);
      case "array":
        return ofItems(visit(def.element));
      case "record":
        requirePure(def.mode !== "loose" && definition(def.keyType).type === "string" && visit(def.keyType));
        return ofItems(visit(def.valueType));
      case "object": {
        const { shape, catchall } = def;
        // JSON drops a symbol, and a missing field such as "constructor" is read from the prototype.
        requirePure(Reflect.ownKeys(shape).every((key) => typeof key === "string" && !(key in {})));
        requirePure(catchall === undefined || definition(catchall).type === "never");
        const all = Object.entries(shape).map(([key, field]) => [key, visit(field, true)] as const);
        const fields = all.filter(([, survives]) => survives !== ALWAYS);
        return ofParts(fields.length > 0, (output, input) =>
          fields.every(([key, each]) => each(output[key], input[key])),
        );
      }
      case "union": {
        // Without a discriminator, another branch may accept a value's JSON.
        const { discriminator = "", options, unionFallback } = def;
        const branches = new Map<unknown, Survives>();
        for (const option of options) {
          const tag = definition(option).shape[discriminator] as ZodSchema;
          requirePure(def.discriminator && !unionFallback && /^(?:literal|enum)$/.test(definition(tag).type));
          const survives = visit(option);
          if (survives !== ALWAYS) for (const value of tag._zod.values) branches.set(value, survives);
        }
        return ofParts(
          branches.size > 0,
          (output, input) => branches.get(output[discriminator])?.(output, input) ?? true,
        );
      }
      default:
        return requirePure(/^(?:string|number|boolean|null)$/.test(def.type));
    }
  }

  return unlessThrown(() => {
    // A wrapper may inherit or copy a definition, but validate differently.
    requirePure(Object.hasOwn(root, "_zod") && root._zod.version.major === 4 && root["~standard"].vendor === "zod");
    // Prototype.js gives arrays a toJSON method.
    requirePure(!("toJSON" in []));
    return visit(root);
  });
}

function requirePure(isPure: unknown): Survives {
  if (!isPure) throw new RangeError("the validator is not pure");
  return ALWAYS;
}

function definition(schema: ZodSchema): Definition {
  return schema._zod.def;
}

/** Whether a check runs no user code and leaves its value unchanged. The URL format rewrites its value. */
function isPureCheck({ check, format, fn }: Definition): boolean {
  return check === undefined || (PURE_CHECK.test(check) && format !== "url" && !fn);
}

function isJsonLiteral(value: unknown): boolean {
  return value === null || typeof value === "string" || typeof value === "boolean" || Number.isSafeInteger(value);
}

/** An application or a subclass may write dates in another format. */
function dateSurvival(): Survives {
  const { toJSON, toISOString }: Fields = Object(Date.prototype);
  requirePure(new Date(1).toJSON() === "1970-01-01T00:00:00.001Z");
  return (date) =>
    !isContainer(date) ||
    (date.constructor === Date && date["toJSON"] === toJSON && date["toISOString"] === toISOString);
}

/** Zod does not validate a default, and it may differ each time, so this validates each use of it. */
function defaultSurvival(survives: Survives, validator: StandardValidator): Survives {
  const isAccepted = (value: unknown): boolean => {
    // The value is the application's own default, so it needs no limit.
    const output = validate(validator, value, Number.POSITIVE_INFINITY);
    return (
      (output === value ? value !== undefined : formatJson(output) === formatJson(value)) && survives(output, value)
    );
  };
  return (output, input) => (input === undefined ? !!unlessThrown(() => isAccepted(output)) : survives(output, input));
}

function ofItems(survives: Survives): Survives {
  return ofParts(survives !== ALWAYS, (output, input) =>
    (Array.isArray(output) ? [...output.keys()] : Object.keys(output)).every((key) =>
      survives(output[key], input[key]),
    ),
  );
}

function ofParts(isNeeded: boolean, survive: (output: Fields, input: Fields) => boolean): Survives {
  return isNeeded ? (output, input) => !isContainer(output) || survive(output, Object(input)) : ALWAYS;
}
