import { KIND_REMEDY } from "../../connection/refusals.ts";
import type { Refusal } from "../schema-adapter.ts";
import type { Conflict } from "./find-conflict.ts";
import type { Shape } from "./shape.ts";

const STRATEGY = "set the schema compatibility strategy of the topic or its namespace to";
const CONSUMERS_FIRST = `deploy the consumers first, and ${STRATEGY} BACKWARD`;
const RENAME =
  "To rename a field, write both names for one deploy, and fill each from the other with the definition's whenMissing";

/** Explains why a validator cannot read the topic's messages. */
export function describeUnreadable(conflict: Conflict): Refusal {
  const problem = problemOf(conflict, "in the topic's messages, but this validator requires it");
  switch (conflict.kind) {
    case "renamed field":
      return { problem, remedy: RENAME };
    case "absent field":
      return {
        problem,
        remedy: `the topic's messages lack it. If it is new, give it a default or make it optional. ${RENAME}, because a default would hide the stored value`,
      };
    case "omitted field":
      return { problem, remedy: "give it a default, or keep it optional" };
    case "extra kind":
      return { problem, remedy: KIND_REMEDY };
    case "type":
      if (conflict.written === "null") return { problem, remedy: "keep accepting null there" };
      if (conflict.written === "any" || conflict.written === "untyped") {
        return {
          problem,
          remedy: `if every stored value has the new type, ${STRATEGY} ALWAYS_COMPATIBLE for this deploy`,
        };
      }
      return {
        problem,
        remedy: `keep its type. Add a field with the new type, and fill each from the other with the definition's whenMissing. To roll back a wider type, ${STRATEGY} ALWAYS_COMPATIBLE`,
      };
  }
}

/** Explains why the topic's consumers cannot read what a validator writes. */
export function describeUnwritable(conflict: Conflict): Refusal {
  const problem = problemOf(conflict, "with this validator, but the topic's schema requires it");
  if (conflict.kind === "omitted field") return { problem, remedy: `give it a default instead, or ${CONSUMERS_FIRST}` };
  if (conflict.kind !== "absent field")
    return { problem, remedy: conflict.kind === "extra kind" ? KIND_REMEDY : CONSUMERS_FIRST };
  return {
    problem,
    remedy: `the topic's schema requires it. To remove it, first deploy every producer and consumer with a default for it. If you have, ${STRATEGY} BACKWARD. ${RENAME}`,
  };
}

/** Explains what a registered Avro definition leaves open. */
export function describeDoubt(conflict: Conflict): string {
  const allowed = conflict.kind === "type" && conflict.written === "unsure null" ? "null" : "other types";
  return `the topic's schema allows ${allowed} for ${placeOf(conflict)}, which the validator would reject if a producer wrote that`;
}

function problemOf(conflict: Conflict, whereMissing: string): string {
  const place = placeOf(conflict);
  switch (conflict.kind) {
    case "absent field":
      return `${place} was added or removed without a default`;
    case "omitted field":
      return `${place} may be missing ${whereMissing}`;
    case "renamed field":
      return `${place} is missing from messages that have "${printable(conflict.oldName)}"; if you renamed it, fill it with the definition's whenMissing`;
    case "type":
      return `${place} changed its type: ${nameOf(conflict.written)} cannot be read as ${typesOf(conflict.expected)}`;
    case "extra kind": {
      const names = [...conflict.written.fields.keys()];
      return `${place} has a kind that was added or removed: { ${printable(names.slice(0, 8).join(", "))}${names.length > 8 ? ", ..." : ""} }`;
    }
  }
}

export function placeOf({ path }: Pick<Conflict, "path">): string {
  return path.length === 0 ? "the value" : `field "${printable(path.join("."))}"`;
}

function typesOf({ scalars, containers }: Shape): string {
  const types = [...scalars.filter((scalar) => scalar !== "unsure null"), ...containers.map(({ type }) => type)];
  return [...new Set(types)].join(" or ") || "a missing value";
}

function nameOf(type: string): string {
  return type === "any" || type === "untyped" ? "an untyped value" : type;
}

/** Any producer can choose the names in a topic's schema. */
function printable(text: string): string {
  return text.replace(/\p{Cc}/gu, "?");
}
