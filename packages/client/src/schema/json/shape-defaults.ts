import type { AvroSchema } from "@pulsewire/protocol/internal";
import { PairMap } from "../shape/pair-map.ts";
import type { Container, Shape } from "../shape/shape.ts";
import { branchesOf, containerTypeOf, partsOf } from "../shape/shape-of-avro.ts";

/**
 * Adds the defaults that a validator's output does not show, such as ArkType's, to a newly parsed definition. They are
 * null, for `formatDefinition()` to replace with a placeholder.
 */
export function addDefaults(root: AvroSchema, shape: Shape): void {
  const visited = new PairMap<AvroSchema, Container, true>();
  /** A record can stand for several containers, and all must agree. */
  const mayBeMissing = new Map<object, boolean>();
  const visit = (union: AvroSchema, { containers }: Shape): void => {
    for (const type of branchesOf(union)) {
      const parts = partsOf(type);
      for (const container of containers) {
        const { fields } = container;
        const isCounterpart =
          container.type === containerTypeOf(type) &&
          fields.size === parts.length &&
          parts.every(({ name }) => fields.has(name));
        if (!isCounterpart || visited.get(type, container)) continue;
        visited.set(type, container, true);
        for (const part of parts) {
          const field = fields.get(part.name);
          if (field === undefined) continue;
          if (part.default === undefined)
            mayBeMissing.set(part, field.presence !== "required" && mayBeMissing.get(part) !== false);
          visit(part.schema, field.shape);
        }
      }
    }
  };
  visit(root, shape);
  for (const [field, hasDefault] of mayBeMissing) if (hasDefault) Object.assign(field, { default: null });
}
