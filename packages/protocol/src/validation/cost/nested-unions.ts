// A plain union (one without a discriminator) of Zod or Valibot runs every branch to its end. So nested unions multiply
// the issues of even a tiny value.
import { partsIn, placeOf, placesWithin } from "../conversion/places.ts";
import type { Place } from "../conversion/structure.ts";

/** With fewer object branches per union, or fewer nested unions, the issues of a small value fit into any heap. */
const MIN_BRANCHES = 3;
const MIN_UNIONS = 3;

/** Whether a validator has plain unions of objects within each other, as a recursive union does. */
export function hasNestedUnions(validator: object): boolean {
  const root = placeOf(validator);
  if (root.hasNestedUnions === undefined) {
    let places = [root];
    for (let level = 0; level < MIN_UNIONS; level++) {
      const found = new Map(places.map((place) => [place, 0]));
      places = [...placesWithin(found, isWide)].filter(isWide).flatMap(partsIn);
    }
    root.hasNestedUnions = places.length > 0;
  }
  return root.hasNestedUnions;
}

function isWide({ isPlainUnion, containers }: Place): unknown {
  return isPlainUnion && containers.length >= MIN_BRANCHES;
}
