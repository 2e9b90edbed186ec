// Reads one level of an ArkType validator.
import { addAny, addContainer, addLiteral, addPipe, listParts, NEVER, type Place } from "./structure.ts";

export function isArkType(schema: unknown): schema is object {
  return Array.isArray(Object(schema).branches);
}

export function addArkType(place: Place, root: object): void {
  const add = (inner: object): void => addArkType(place, inner);
  for (const node of Object(root).branches) {
    const { kind, inner, structure } = node;
    place.schemas.add(node);
    if (kind === "alias") add(node.resolution);
    // ArkType 3 has the input among the morphs.
    else if (kind === "morph") addPipe(place, [inner.in ?? [], node.morphs].flat(), isArkType, add);
    else if (kind === "unit") addLiteral(place, inner.unit);
    else if (structure?.sequence) {
      const { prefix = [], defaultables = [], optionals = [], variadic, postfix } = structure.sequence;
      const items = [...prefix, ...defaultables.map(([item]: unknown[]) => item), ...optionals];
      // The position of the last items depends on the array's length.
      place.isOpaque ||= !!postfix;
      addContainer(place, true, listParts(items), listParts([variadic]));
    } else if (structure) {
      const parts = structure.props.map((prop: { key: string; value: unknown; optional: boolean; inner: object }) => ({
        key: prop.key,
        schema: prop.value,
        isOptional: prop.optional,
        hasDefault: "default" in prop.inner,
      }));
      const rests = (structure.index ?? []).map(
        (index: { value: unknown; signature: { allows(key: string): boolean } }) => ({
          key: "",
          schema: index.value,
          hasKey: (key: string) => index.signature.allows(key),
        }),
      );
      // An index signature also applies to the declared keys.
      place.isOpaque ||= rests.length * parts.length > 0;
      if (structure.undeclared === "reject" && rests.length === 0) rests.push({ key: "", schema: NEVER });
      addContainer(place, false, parts, rests, structure.undeclared !== "delete");
    } else {
      const { proto, domain, predicate } = inner;
      const type = (proto?.proto ?? proto) === Date ? "date" : proto ? "object" : (domain?.domain ?? domain);
      if (type) place.types.add(type);
      else addAny(place, predicate ?? false);
    }
  }
}
