// A shape says which JSON a validator writes and accepts, in the same way for every library. Avro cannot: it has no
// missing fields and no unknown values. Neither registers literals, ranges or formats.
import { StepBudget } from "@pulsewire/protocol/internal";

/**
 * The last two occur only in a shape that is read from Avro. `untyped` is any value, or one that a library could not
 * describe. `unsure null` is a null that Avro allows, but that may never be written.
 */
export const SCALARS = ["null", "boolean", "integer", "number", "string", "any", "untyped", "unsure null"] as const;
export type Scalar = (typeof SCALARS)[number];

/** A reader accepts a missing `default` or `optional` field. A writer may omit only an `optional` one. */
export const PRESENCES = ["required", "default", "optional"] as const;
export type Presence = (typeof PRESENCES)[number];

/** A union of scalars and containers. */
export interface Shape {
  readonly scalars: readonly Scalar[];
  readonly containers: readonly Container[];
  /** Accepted, but converted before they are written. */
  readonly converted: readonly Scalar[];
  /** Whether some library or version leaves this part untyped in Avro. It is not registered. */
  readonly mayBeUntyped?: boolean | undefined;
  /** Only set if the validator's library describes this part of its output. It is not registered. */
  readonly limits?: Limits | undefined;
}

export interface Limits {
  /** The range of the numbers. */
  readonly min: number;
  readonly max: number;
  readonly areWhole: boolean;
  /** Undefined if a string is not one of a list. */
  readonly strings: readonly string[] | undefined;
  /** Whether the objects have only their declared fields. */
  readonly isClosed: boolean;
}

export interface Container {
  readonly type: "object" | "array" | "map";
  /** An array or a map has one field, named {@link ITEMS}. Filled after creation, because shapes can be recursive. */
  readonly fields: Map<string, Field>;
}

export interface Field {
  readonly shape: Shape;
  readonly presence: Presence;
  /** Whether `whenMissing` fills it. It is not registered. */
  readonly isFilled?: boolean | undefined;
}

export const ITEMS = "*";

export const ANY: Shape = { scalars: ["any"], containers: [], converted: [] };

/** Sorts scalars, and removes those that another one includes. */
export function distinctScalars(scalars: readonly Scalar[]): Scalar[] {
  return SCALARS.filter((scalar) => scalars.includes(scalar) && !(scalar === "integer" && scalars.includes("number")));
}

/** Whether two containers have the same type and field names. */
export function hasSameFields(one: Container, other: Container): boolean {
  if (one.type !== other.type || one.fields.size !== other.fields.size) return false;
  return [...one.fields.keys()].every((name) => other.fields.has(name));
}

/** Returns the containers within some shapes, at any depth. */
export function containersIn(...roots: readonly Shape[]): Container[] {
  const found = new Set(roots.flatMap(({ containers }) => containers));
  for (const { fields } of found) {
    for (const { shape } of fields.values()) for (const container of shape.containers) found.add(container);
  }
  return [...found];
}

/** Numbers the containers within some shapes from 0. Those that describe the same values share a number. */
export function numberContainers(...roots: readonly Shape[]): ReadonlyMap<Container, number> {
  const containers = containersIn(...roots);
  const budget = new StepBudget();
  let numbers = new Map<Container, number>();
  // Containers can be recursive, so they start as one group, which is split until no group has differing members.
  for (let count = 0; ;) {
    budget.spend(containers.length);
    const groups = new Map<string, number>();
    const next = new Map<Container, number>();
    for (const container of containers) {
      const fields = Array.from(
        container.fields,
        ([name, { presence, shape }]) => `${name} ${presence} ${keyOf(shape, numbers)}`,
      );
      const key = `${container.type} ${fields.sort().join(";")}`;
      const number = groups.get(key) ?? groups.size;
      groups.set(key, number);
      next.set(container, number);
    }
    if (groups.size === count) return next;
    [count, numbers] = [groups.size, next];
  }
}

export function isSameShape(one: Shape, other: Shape): boolean {
  const numbers = numberContainers(one, other);
  return keyOf(one, numbers) === keyOf(other, numbers);
}

function keyOf({ scalars, containers, converted }: Shape, numbers: ReadonlyMap<Container, number>): string {
  // Equal containers stay apart, because each may be another kind of event.
  const groups = containers.map((container) => numbers.get(container) ?? 0);
  return [scalars.filter((scalar) => scalar !== "unsure null"), converted, groups.sort((a, b) => a - b)].join("|");
}
