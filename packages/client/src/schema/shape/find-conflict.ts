import { StepBudget } from "@pulsewire/protocol/internal";
import { PairMap } from "./pair-map.ts";
import { type Container, type Field, ITEMS, isSameShape, numberContainers, type Scalar, type Shape } from "./shape.ts";

/** The first place where a reader may reject what a writer writes. */
export type Conflict = { readonly path: readonly string[] } & (
  | { readonly kind: "absent field" | "omitted field" }
  | { readonly kind: "type"; readonly written: Scalar | Container["type"]; readonly expected: Shape }
  | { readonly kind: "renamed field"; readonly oldName: string }
  | { readonly kind: "extra kind"; readonly written: Container }
);

export interface ComparisonOptions {
  /** Also reports a new field that seems to replace a required one, since its default would hide the stored value. */
  readonly findsRenames?: boolean | undefined;
  /** Assumes the worst where an Avro definition is unclear. */
  readonly isStrict?: boolean | undefined;
  /** Requires the writer to have all of the reader's fields, even those with a default. */
  readonly needsAllFields?: boolean | undefined;
}

/** Deep enough to tell apart events that differ only inside an envelope. */
const COMPARED_DEPTH = 4;

/** @throws RangeError if the shapes are too large to compare */
export function findConflict(writer: Shape, reader: Shape, options: ComparisonOptions = {}): Conflict | undefined {
  return new Comparison(numberContainers(writer, reader), options).shapes(writer, reader);
}

class Comparison {
  readonly #numbers: ReadonlyMap<Container, number>;
  readonly #options: ComparisonOptions;
  readonly #budget = new StepBudget();
  readonly #results = new PairMap<Container, Container, { readonly conflict?: Conflict }>();
  /** The pairs that count as readable, including those that are still being compared. */
  readonly #assumed: [Container, Container][] = [];

  constructor(numbers: ReadonlyMap<Container, number>, options: ComparisonOptions) {
    this.#numbers = numbers;
    this.#options = options;
  }

  /** @param isOptional whether null counts as missing */
  shapes(writer: Shape, reader: Shape, isOptional = false): Conflict | undefined {
    this.#budget.spend();
    const accepted = new Set([...reader.scalars, ...reader.converted]);
    // The typed branches beside an untyped one are still compared.
    const acceptsAll = accepted.has("any") || accepted.has("untyped");
    const { isStrict } = this.#options;
    if (accepted.has("number")) accepted.add("integer");
    if (isOptional || accepted.has("unsure null")) accepted.add("null");
    if (accepted.has("null") || !isStrict) accepted.add("unsure null");
    if (reader.mayBeUntyped && !isStrict) accepted.add("untyped");
    const written = writer.scalars.find((scalar) => !acceptsAll && !accepted.has(scalar));
    if (written !== undefined) return { kind: "type", path: [], written, expected: reader };
    const counterparts = this.#pair(writer.containers, reader.containers);
    for (const [index, container] of writer.containers.entries()) {
      const counterpart = counterparts.get(index);
      if (counterpart === undefined && acceptsAll) continue;
      const conflict = counterpart ? this.#containers(container, counterpart) : this.#unpaired(container, reader);
      if (conflict !== undefined) return conflict;
    }
    return undefined;
  }

  #unpaired(written: Container, reader: Shape): Conflict | undefined {
    const candidates = reader.containers.filter((other) => isComparable(written, other));
    if (candidates.some((other) => this.#containers(written, other) === undefined)) return undefined;
    if (candidates.length > 0 && written.type === "object") return { kind: "extra kind", path: [], written };
    return { kind: "type", path: [], written: written.type, expected: reader };
  }

  /**
   * Returns the counterparts by the writer's index. A shape has no literals to identify the kinds of a union by, so
   * unchanged kinds are paired first, and then the most similar ones.
   */
  #pair(writers: readonly Container[], readers: readonly Container[]): Map<number, Container> {
    const pairs = new Map<number, Container>();
    const free = new Map(readers.entries());
    for (const [index, writer] of writers.entries()) {
      const same = [...free].find(([, reader]) => this.#numbers.get(reader) === this.#numbers.get(writer));
      if (same !== undefined && free.delete(same[0])) pairs.set(index, same[1]);
    }
    const candidates = writers.flatMap((writer, index) =>
      pairs.has(index)
        ? []
        : [...free].flatMap(([slot, reader]) =>
            isComparable(writer, reader) ? { writer, index, reader, slot, score: 0 } : [],
          ),
    );
    if (candidates.length > 1) for (const pair of candidates) pair.score = this.#similarity(pair.writer, pair.reader);
    for (const { index, reader, slot } of candidates.sort((a, b) => b.score - a.score)) {
      if (!pairs.has(index) && free.delete(slot)) pairs.set(index, reader);
    }
    return pairs;
  }

  /** Returns the share of fields that two kinds have in common, plus 1 if each can read the other. */
  #similarity(one: Container, other: Container): number {
    const paths = [...fieldPaths(one), ...fieldPaths(other)];
    this.#budget.spend(paths.length / 20);
    const distinct = new Set(paths).size;
    const isCompatible = (this.#containers(one, other) ?? this.#containers(other, one)) === undefined;
    return (paths.length - distinct) / Math.max(1, distinct) + Number(isCompatible);
  }

  #containers(writer: Container, reader: Container): Conflict | undefined {
    const known = this.#results.get(writer, reader);
    if (known !== undefined) return known.conflict;
    // The fields may refer back to this pair.
    this.#results.set(writer, reader, {});
    const count = this.#assumed.push([writer, reader]);
    const conflict = this.#fields(writer, reader);
    if (conflict === undefined) return undefined;
    // The later results may rest on this pair.
    for (const pair of this.#assumed.splice(count - 1)) this.#results.delete(...pair);
    return this.#results.set(writer, reader, { conflict }).conflict;
  }

  #fields(writer: Container, reader: Container): Conflict | undefined {
    for (const name of (reader.type === "map" ? writer : reader).fields.keys()) {
      const conflict = this.#field(fieldOf(writer, name), fieldOf(reader, name));
      if (conflict !== undefined) return name === ITEMS ? conflict : { ...conflict, path: [name, ...conflict.path] };
    }
    return this.#options.findsRenames ? findRename(writer, reader) : undefined;
  }

  #field(written: Field | undefined, read: Field | undefined): Conflict | undefined {
    if (read === undefined) return undefined;
    const isRequired = read.presence === "required";
    if (written === undefined)
      return isRequired || this.#options.needsAllFields ? { kind: "absent field", path: [] } : undefined;
    // ArkType describes every untyped field as optional.
    const mayBeOmitted = written.presence === "optional" && !written.shape.scalars.includes("untyped");
    // Other clients read a missing field as null.
    if (isRequired && mayBeOmitted && !read.shape.scalars.includes("unsure null"))
      return { kind: "omitted field", path: [] };
    return this.shapes(written.shape, read.shape, read.presence === "optional");
  }
}

/** A consumer that ignores several fields probably needs only a part of the value. */
function findRename(writer: Container, reader: Container): Conflict | undefined {
  const added = [...reader.fields].filter(([name]) => !writer.fields.has(name));
  const removed = [...writer.fields].filter(([name]) => !reader.fields.has(name));
  if (writer.type !== reader.type || removed.length > added.length || added.some(([, field]) => field.isFilled))
    return undefined;
  for (const [oldName, old] of removed) {
    const [name] = added.find(([, { shape }]) => old.presence === "required" && isSameShape(shape, old.shape)) ?? [];
    if (name !== undefined) return { kind: "renamed field", path: [name], oldName };
  }
  return undefined;
}

/** Objects and maps have the same JSON. A typed map cannot read an object, which may keep unknown fields. */
function isComparable(writer: Container, reader: Container): boolean {
  if (writer.type === "array" || reader.type !== "map") return (writer.type === "array") === (reader.type === "array");
  return (
    writer.type === "map" ||
    reader.fields.get(ITEMS)?.shape.scalars.some((type) => type === "any" || type === "untyped") === true
  );
}

/** A map may have any field. */
function fieldOf({ type, fields }: Container, name: string): Field | undefined {
  const items = type === "map" && name !== ITEMS ? fields.get(ITEMS) : undefined;
  return items === undefined ? fields.get(name) : { shape: items.shape, presence: "optional" };
}

/** Lists each nested container once, since shared ones would multiply the paths. */
function fieldPaths(root: Container): Set<string> {
  const paths = new Set<string>();
  const found = new Map<Container, readonly string[]>([[root, []]]);
  for (const [{ fields }, path] of found) {
    for (const [name, { shape }] of path.length < COMPARED_DEPTH ? fields : []) {
      paths.add([...path, name].join("."));
      for (const container of shape.containers) if (!found.has(container)) found.set(container, [...path, name]);
    }
  }
  return paths;
}
