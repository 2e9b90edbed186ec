// Visits only the parts of a value that can need work, and restores its plain dates and bigints. It leaves every other
// case to convert(), so it affects only speed.
import {
  type Container,
  definitionOf,
  type Fields,
  isArkType,
  isContainer,
  isUnknown,
  keysOf,
  mayAccept,
  mayLack,
  otherForm,
  type Part,
  type Place,
  PUBLISHER_JSON,
  placeAt,
  placeOf,
  placesWithin,
  type Source,
  STORED_JSON,
} from "@pulsewire/protocol/internal";
import { hasAll, indexOf } from "./union-index.ts";

// The kinds of work, as bits.
const SCALARS = 1;
const LONGS = 2;
const COERCED_NULLS = 4;
const OPTIONAL_NULLS = 8;
const MISSING_NULLS = 16;
/** Marks a union or a fallback, for which convert() also works behind a function. */
const HIDES = 32;

/** The result for a value that needs convert(). */
const UNDONE = Symbol();
/** @param isHidden whether convert() would work behind a function here */
type Visit = (value: unknown, isHidden: boolean) => unknown;

/** Returns whether a value is now fully converted. It changes only the JSON of a message or a publisher. */
type QuickWalk = (value: unknown, source: Source, json?: string, hasLong?: boolean) => boolean;

export function quickWalkOf(validator: object): QuickWalk {
  const root = placeOf(validator);
  const needs = needsWithin(root);
  const all = needs.get(root) ?? -1;
  const isArk = isArkType(validator);
  const visits: Visit[][] = [[], []];
  return (value, source, json, hasLong = true) => {
    const isJson = source >= PUBLISHER_JSON;
    const nulls = source === STORED_JSON ? COERCED_NULLS | OPTIONAL_NULLS : COERCED_NULLS;
    let work = source === STORED_JSON ? SCALARS | MISSING_NULLS : SCALARS;
    if (all & nulls && (json?.includes("null") ?? true)) work |= nulls;
    if (all & LONGS && isJson && hasLong) work |= LONGS;
    if (!(all & work)) return true;
    if (work & COERCED_NULLS && isUnknown(root)) return false;
    const known = visits[Number(isJson)] as Visit[];
    known[work] ??= compile(root, needs, work, isJson);
    return (known[work] as Visit)(value, isArk || !isJson) === value;
  };
}

/** Returns the kinds of work that each place needs, itself or within it. A place beyond the search has no entry. */
function needsWithin(root: Place): Map<Place, number> {
  const places = [...placesWithin(new Map([[root, 0]]))].reverse();
  const needs = new Map(places.map((place) => [place, ownNeeds(place)]));
  const grows = (place: Place): boolean => {
    const before = needs.get(place) ?? 0;
    let after = before;
    for (const container of place.containers)
      for (const part of container.all) after |= (needs.get(placeAt(part)) ?? -1) | fieldNeeds(container, part);
    return needs.set(place, after) && after !== before;
  };
  // Repeats until the needs have gone round each recursive type.
  while (places.filter(grows).length > 0);
  return needs;
}

function ownNeeds({ types, containers, coerces, isOpaque, hasFallback, isPlainUnion }: Place): number {
  const scalars = (types.has("date") || types.has("bigint") ? SCALARS : 0) | (types.has("number") ? LONGS : 0);
  return (
    scalars |
    (coerces || isOpaque ? COERCED_NULLS : 0) |
    (hasFallback || isPlainUnion || containers.length > 1 ? HIDES : 0)
  );
}

function fieldNeeds({ isArray }: Container, part: Part): number {
  if (isArray !== false) return 0;
  const { types, isOpaque } = placeAt(part);
  const isOptional = part.isRest || mayLack(part);
  if (isOptional) return isOpaque || !(types.has("null") || types.has("any")) ? OPTIONAL_NULLS : 0;
  return isOpaque || types.has("null") || types.has("any") ? MISSING_NULLS : 0;
}

function compile(root: Place, needs: Map<Place, number>, work: number, isInPlace: boolean): Visit {
  const visits = new Map<Place, Visit>();

  function visitOf(place: Place): Visit {
    const within = needs.get(place);
    if (within === undefined) return () => UNDONE;
    const known = visits.get(place);
    if (known) return known;
    const { types, containers, isOpaque } = place;
    const hides = (ownNeeds(place) & HIDES) !== 0;
    const mayCoerce = (ownNeeds(place) & COERCED_NULLS) !== 0 && !types.has("null");
    const isLeft = isOpaque && containers.every(({ isGuess }) => isGuess) && !(within & HIDES);
    const plainType = plainTypeOf(place);
    const isSure = !mayAccept(place, {});
    const branchOf = containers.length > 1 ? indexOf(containers) : () => containers[0];
    const branches = new Map<Container | undefined, Visit>();
    let only: Visit | undefined;
    const visit: Visit = (value, isHidden) => {
      if (value === null) return mayCoerce ? UNDONE : value;
      if (isLeft && !isHidden && !(work & COERCED_NULLS && isContainer(value))) return value;
      if (!isContainer(value)) {
        const other = typeof value === plainType ? value : otherForm(value, types);
        return other === value || (isInPlace && !mayAccept(place, value)) ? other : UNDONE;
      }
      if (containers.length === 0) return value;
      const visitBranch = isSure && (only ?? branches.get(branchOf(value)));
      return visitBranch ? visitBranch(value, isHidden || hides) : UNDONE;
    };
    visits.set(place, visit);
    for (const container of containers) branches.set(container, visitPartsOf(container));
    if (containers.length === 1) only = branches.get(containers[0]);
    return visit;
  }

  function visitPartsOf(container: Container): Visit {
    const { isArray, parts } = container;
    const steps = container.all.flatMap((part) => {
      const own = fieldNeeds(container, part) & work;
      const isNeeded = ((needs.get(placeAt(part)) ?? -1) & work) !== 0;
      if (!own && !isNeeded) return [];
      return { part, key: part.key, isRest: !!part.isRest, own, visit: isNeeded ? visitOf(placeAt(part)) : undefined };
    });
    // Most rows only need a look at their nullable fields.
    if (isArray === false && steps.every(({ own, visit, isRest }) => own === MISSING_NULLS && !visit && !isRest)) {
      const keys = steps.map(({ key }) => key);
      return (value) => (hasAll(value as Fields, keys) ? value : UNDONE);
    }
    type Step = (typeof steps)[number];
    const isDoneAt = (parent: Fields, key: string | number, { own, visit }: Step, isHidden: boolean): boolean => {
      const stored = parent[key];
      if (stored === undefined) return !(own & MISSING_NULLS);
      if (stored === null && own & OPTIONAL_NULLS) return false;
      const field = visit ? visit(stored, isHidden) : stored;
      if (field !== stored && field !== UNDONE) parent[key] = field;
      return field !== UNDONE;
    };
    const isDoneIn = (value: Fields, step: Step, isHidden: boolean): boolean => {
      if (isArray === undefined) return step.visit?.(value, isHidden) !== UNDONE;
      if (!isArray) return keysOf(container, step.part, value).every((key) => isDoneAt(value, key, step, isHidden));
      // This loop has its own property access, which then sees only arrays.
      const items = value as unknown as unknown[];
      for (let at = parts.length; step.visit && at < items.length; at++) {
        const item = step.visit(items[at], isHidden);
        if (item === UNDONE) return false;
        if (item !== items[at]) items[at] = item;
      }
      return true;
    };
    return (value, isHidden) => {
      if (isArray === !Array.isArray(value)) return value;
      for (const step of steps) {
        const isDone = step.isRest
          ? isDoneIn(value as Fields, step, isHidden)
          : isDoneAt(value as Fields, step.key, step, isHidden);
        if (!isDone) return UNDONE;
      }
      return value;
    };
  }

  return visitOf(root);
}

/**
 * Returns a type of which a place accepts every value, so that it need not be asked. A transform is a check only if it
 * takes a context, through which it can reject a value.
 */
function plainTypeOf({ schemas, types, isOpaque }: Place): string | undefined {
  const isChecked = (schema: Fields): unknown => {
    const { checks, check, pipe, effect, kind, type, morphs = [] } = Object(definitionOf(schema));
    const transforms = [
      effect?.transform,
      type === "pipe" && Object(schema)._zod?.def.out._zod.def.transform,
      // ArkType 3 has the input among the morphs.
      ...morphs.filter((each: unknown) => !isArkType(each)),
    ];
    const hasCheck =
      Array.isArray(pipe) && pipe.some((step: Fields) => step["kind"] !== "schema" && step["type"] !== "transform");
    return (
      checks?.length ||
      check ||
      hasCheck ||
      effect?.refinement ||
      kind === "intersection" ||
      transforms.some((each) => each?.length > 1)
    );
  };
  if (isOpaque || [...schemas].some(isChecked)) return undefined;
  return types.has("number") && types.has("bigint") ? "number" : types.has("string") ? "string" : undefined;
}
