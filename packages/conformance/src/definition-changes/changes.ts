// Generates pairs of validators. Each pair runs in both orders, so adding something also covers removing it.
import { Dice } from "../pages/dice.ts";
import { type Field, PRESENCES, SCALARS, type Scalar, type Shape } from "./shape.ts";
import { LIBRARIES, type Library, type Version, versionOf } from "./validators.ts";

export type Change = readonly [first: Version, second: Version];

/** Only the fields and kinds that change have these names. */
export const CHANGED_NAMES = ["amount", "total", "refunded"];

const CURRENT = ["zod", "valibot", "arktype"] as const;
const OLDER_ZOD = ["zod-4.0", "zod-4.2", "zod-4.2", "zod-4.4", "zod-4.4"] as const;
const SCALAR_NAMES = Object.keys(SCALARS) as Scalar[];

export const SUITES = {
  "a new field in each form": () => newFields(CURRENT, ["id"]),
  "generated changes": () => generated(0, 30, CURRENT),
  "a new field of each type": () => newFields(CURRENT, SCALAR_NAMES),
  "a field that changes its form": () => pairsOf(formsOf(CURRENT, "string")),
  "more generated changes": () => generated(1000, 600, CURRENT),
  "a new field with older Zod": () => newFields([...new Set(OLDER_ZOD)], ["id", "bigint"]),
  "generated changes with older Zod": () => generated(2000, 300, OLDER_ZOD),
};

export type Suite = keyof typeof SUITES;

/** Returns a suite's changes, each followed by its reverse. */
export function changesOf(suite: Suite): Change[] {
  return SUITES[suite]().flatMap(([first, second]): Change[] => [
    [first, second],
    [second, first],
  ]);
}

const scalar = (name: Scalar): Shape => ({ type: "scalar", name });
const required = (name: string, shape: Shape): Field => ({ name, shape, presence: "required", form: 0 });
const object = (...fields: Field[]): Shape => ({ type: "object", fields });
const union = (...parts: Shape[]): Shape => ({ type: "union", parts });
const kind = (name: string, ...fields: Field[]): Shape => object(required("event", { type: "tag", name }), ...fields);
const ID = required("id", scalar("string"));

function formsOf(libraries: readonly Library[], name: Scalar): Version[] {
  return libraries.flatMap((library) =>
    PRESENCES.flatMap((presence) =>
      LIBRARIES[library].dialect.fields[presence].map((_, form) =>
        versionOf(library, object(ID, { name: "amount", shape: scalar(name), presence, form })),
      ),
    ),
  );
}

function newFields(libraries: readonly Library[], names: readonly Scalar[]): Change[] {
  return names
    .flatMap((name) => formsOf(libraries, name))
    .map((added) => [versionOf(added.library, object(ID)), added]);
}

function pairsOf(versions: readonly Version[]): Change[] {
  return versions.flatMap((first, index) => versions.slice(index + 1).map((second): Change => [first, second]));
}

function generated(firstSeed: number, count: number, libraries: readonly Library[]): Change[] {
  return Array.from({ length: count }, (_, index) => {
    const dice = new Dice(firstSeed + index);
    const library = dice.pick(libraries);
    const other = dice.pick([library, "zod", ...CURRENT, library]);
    const [before, after] = new Shapes(dice).change();
    return [versionOf(library, before), versionOf(other, after)];
  });
}

type Pair = readonly [Shape, Shape];

class Shapes {
  readonly #dice: Dice;
  #names = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  /** Makes one change, and nests both sides in the same surroundings. */
  change(): Pair {
    let [before, after] = this.#difference();
    for (let depth = this.#dice.below(3); depth > 0; depth--) {
      const [holder, collection, field] = [this.#holder(), this.#collection(), this.#field(0)];
      const nest = (shape: Shape) => holder({ ...field, shape: collection(shape) });
      [before, after] = [nest(before), nest(after)];
    }
    return [before, after];
  }

  #difference(): Pair {
    const holder = this.#holder();
    const field = { ...this.#field(this.#dice.below(3)), name: "amount" };
    const changed = (part: Partial<Field>): Pair => [holder(field), holder({ ...field, ...part })];
    const { presence, form, shape } = this.#field(1);
    const kinds = [kind("placed", this.#field(0)), kind("cancelled", this.#field(0))];
    const differences: Record<string, () => Pair> = {
      none: () => changed({}),
      reorder: () => [holder(field), reversed(holder(field))],
      share: () => changed({ shape: { type: "shared", id: this.#name("Part"), of: field.shape } }),
      addField: () => [holder(), holder(field)],
      addDefault: () => [holder(), holder({ ...field, presence: "default" })],
      rename: () => changed({ name: "total" }),
      presence: () => changed({ presence, form }),
      type: () => changed({ shape }),
      addKind: () => {
        const wrap = this.#dice.oneIn(2) ? this.#envelope() : (events: Shape) => events;
        const more = kinds.toSpliced(this.#dice.below(3), 0, kind("refunded", field));
        return [wrap(union(...kinds)), wrap(union(...more))];
      },
    };
    return this.#dice.pick(Object.values(differences))();
  }

  #field(depth: number): Field {
    const inner = depth > 1 ? this.#holder()(this.#field(depth - 1)) : scalar(this.#dice.pick(SCALAR_NAMES));
    const field = required(this.#name("field"), depth > 0 ? this.#collection()(inner) : inner);
    return this.#dice.oneIn(2) ? field : { ...field, presence: this.#dice.pick(PRESENCES), form: this.#dice.below(60) };
  }

  /** Returns a function that puts fields into some type of object. */
  #holder(): (...fields: Field[]) => Shape {
    const [sibling, id, envelope] = [this.#field(0), this.#name("Tree"), this.#envelope()];
    const other = kind("cancelled", this.#field(0));
    const plain = (...fields: Field[]) => object(sibling, ...fields);
    const events = (...fields: Field[]) => union(kind("placed", sibling, ...fields), other);
    return this.#dice.pick<(...fields: Field[]) => Shape>([
      plain,
      plain,
      plain,
      events,
      (...fields) => envelope(events(...fields)),
      (...fields) => envelope(events(), ...fields),
      (...fields) => envelope(plain(...fields)),
      (...fields) => ({ type: "tree", id, fields: [sibling, ...fields] }),
    ]);
  }

  #envelope(): (body: Shape, ...fields: Field[]) => Shape {
    const [sibling, id, isShared] = [this.#field(0), this.#name("Envelope"), this.#dice.oneIn(3)];
    return (body, ...fields) => {
      const of = object(sibling, ...fields);
      return { type: "intersection", parts: [isShared ? { type: "shared", id, of } : of, body] };
    };
  }

  #collection(): (of: Shape) => Shape {
    const id = this.#name("Part");
    return this.#dice.pick<(of: Shape) => Shape>([
      (of) => of,
      (of) => of,
      (of) => ({ type: "array", of }),
      (of) => ({ type: "record", of }),
      (of) => ({ type: "tuple", parts: [scalar("boolean"), of] }),
      (of) => object(...["billing", "shipping"].map((name) => required(name, { type: "shared", id, of }))),
    ]);
  }

  #name(prefix: string): string {
    return `${prefix}${++this.#names}`;
  }
}

function reversed(shape: Shape): Shape {
  if ("of" in shape) return { ...shape, of: reversed(shape.of) };
  if ("parts" in shape && shape.type !== "tuple") return { ...shape, parts: shape.parts.map(reversed).reverse() };
  if (!("fields" in shape)) return shape;
  return { ...shape, fields: shape.fields.map((field) => ({ ...field, shape: reversed(field.shape) })).reverse() };
}
