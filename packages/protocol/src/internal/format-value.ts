// Owns the rule for writing a user's value as JSON: a part whose content would be lost is refused.
import { formatJson } from "./json.ts";

type Part = Readonly<Record<PropertyKey, unknown>>;

/** The reason for a refusal, followed by the path of the part from the inside out. */
type Loss = [kind: string, ...keys: (string | number)[]];

/**
 * Serialises the value of a message, writing bigints as integers.
 *
 * @throws TypeError that names a part which JSON would store without its content, such as a Map, a promise or NaN
 */
export function formatValue(value: unknown): string {
  // Serialising comes first, because it rejects cycles.
  const json = formatJson(value);
  checkContent(value);
  return json;
}

/** Throws like {@link formatValue}, for a value that is already serialised. */
export function checkContent(value: unknown): void {
  const loss = findLoss(value, "");
  if (loss === undefined) return;
  const [kind, ...keys] = loss;
  const remedy = kind === "Promise" ? "await it" : "convert it to plain data";
  throw new TypeError(`JSON cannot store ${keys.reverse().join(".") || "the value"} (${kind}); ${remedy}`);
}

/** @param key the argument of `toJSON` */
function findLoss(value: unknown, key: string | number): Loss | undefined {
  if (typeof value !== "object") return typeof value === "number" && !Number.isFinite(value) ? [`${value}`] : undefined;
  if (value === null) return undefined;
  return typeof (value as Part)["toJSON"] === "function" ? findInJson(value as Part, key) : findInside(value as Part);
}

function findInJson(part: Part, key: string | number): Loss | undefined {
  // Formatting a date again would be slow.
  if (part instanceof Date && !Number.isNaN(part.getTime())) return undefined;
  const stored = (part as { toJSON(key: string): unknown }).toJSON(`${key}`);
  // Moment, Day.js and Luxon mark an invalid date as Date does.
  if (stored === null) return Number.isNaN(part.valueOf?.()) ? ["Invalid Date"] : undefined;
  return typeof stored === "object" ? findInside(stored as Part) : findLoss(stored, key);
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
    if (typeof field === "string" || field === null || (typeof field === "number" && field - field === 0)) continue;
    // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 removes this form of the check from a for-in loop
    if (!Object.prototype.hasOwnProperty.call(part, key)) continue;
    // Prisma's queries are plain objects.
    if (typeof field === "function" && key === "then") return ["Promise"];
    const loss = findLoss(field, key);
    if (loss) return [...loss, key];
  }
  return undefined;
}

/** Names an object whose content is not in its own fields. Uses tags, because `instanceof` fails across realms. */
function hiddenKind(part: Part): string | undefined {
  if (typeof part["then"] === "function") return "Promise";
  const tag = Object.prototype.toString.call(part).slice(8, -1);
  const keys = Object.keys(part);
  if (tag === "Object") return keys.length === 0 && hasPrivateState(part) ? part.constructor.name : undefined;
  // An error may carry its message as a field, as Nest's HttpException does.
  if (tag === "Error") return keys.includes("message") ? undefined : tag;
  const isEmpty = keys.length === 0 && !/^(Number|String|Boolean)$|Array$/.test(tag);
  return isEmpty || tag === "Map" || tag === "Set" ? tag : undefined;
}

/** Whether an object without fields offers content through its class, which tells it from an empty DTO. */
function hasPrivateState(part: Part): boolean {
  const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(part) ?? {}));
  return Symbol.iterator in part || members.some(([name, member]) => "get" in member && name !== "__proto__");
}
