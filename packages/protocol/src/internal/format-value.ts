// Owns the rule for writing a user's value as JSON: a part whose content would be lost is refused.
import { formatJson } from "./json.ts";

type Part = Readonly<Record<PropertyKey, unknown>>;

/** The reason for a refusal, followed by the path of the part from the inside out. */
type Loss = [kind: string, ...keys: (string | number)[]];

const { hasOwnProperty: isOwn, toString: tagOf } = Object.prototype;

/**
 * Serialises the value of a message, writing bigints as integers.
 *
 * @throws TypeError that names a part which JSON would store without its content, such as a Map, a promise or NaN
 */
export function formatValue(value: unknown): string {
  // Serialising comes first, because it rejects cycles.
  const json = formatJson(value);
  const loss = findLoss(value, "");
  if (loss === undefined) return json;
  const [kind, ...keys] = loss;
  const remedy = kind === "Promise" ? "await it" : "convert it to plain data";
  throw new TypeError(`JSON cannot store ${keys.reverse().join(".") || "the value"} (${kind}); ${remedy}`);
}

function findLoss(value: unknown, key: string | number): Loss | undefined {
  if (typeof value === "number") return Number.isFinite(value) ? undefined : [`${value}`];
  if (typeof value !== "object" || value === null) return undefined;
  const { toJSON } = value as Part;
  if (typeof toJSON !== "function") return findInside(value as Part);
  // Formatting a date again would be slow.
  if (value instanceof Date && !Number.isNaN(value.getTime())) return undefined;
  const stored: unknown = toJSON.call(value, `${key}`);
  // Moment, Day.js and Luxon mark an invalid date as Date does.
  if (stored === null && Number.isNaN(value.valueOf?.())) return ["Invalid Date"];
  return typeof stored === "object" && stored !== null ? findInside(stored as Part) : findLoss(stored, key);
}

function findInside(part: Part): Loss | undefined {
  if (Array.isArray(part)) {
    for (let index = 0; index < part.length; index++) {
      const item: unknown = part[index];
      // An object omits these, but an array stores null.
      if (typeof item === "function" || typeof item === "symbol") return [typeof item, index];
      const loss = findLoss(item, index);
      if (loss) return [...loss, index];
    }
    return undefined;
  }
  const kind = part.constructor === Object ? undefined : hiddenKind(part);
  if (kind) return [kind];
  for (const key in part) {
    const field = part[key];
    // Most fields end here, without a call.
    if (typeof field === "string" || typeof field === "boolean" || field === null || Number.isFinite(field)) continue;
    if (!isOwn.call(part, key)) continue;
    // Prisma's queries are plain objects.
    if (key === "then" && typeof field === "function") return ["Promise"];
    const loss = findLoss(field, key);
    if (loss) return [...loss, key];
  }
  return undefined;
}

/** Names an object whose content is not in its own fields. Uses tags, because `instanceof` fails across realms. */
function hiddenKind(part: Part): string | undefined {
  if (typeof part["then"] === "function") return "Promise";
  const tag = tagOf.call(part).slice(8, -1);
  if (tag === "Object") return undefined;
  const keys = Object.keys(part);
  if (tag === "Error") return keys.includes("message") ? undefined : tag;
  const isEmpty = keys.length === 0 && !/^(Number|String|Boolean)$|Array$/.test(tag);
  return isEmpty || tag === "Map" || tag === "Set" ? tag : undefined;
}
