// Owns the rule for writing a user's value as JSON: a part whose content would be lost is refused.
import { isContainer } from "../validation/fields.ts";
import { formatJson } from "./json.ts";

type Part = Readonly<Record<PropertyKey, unknown>>;

/** The path of a part, followed by the reason to refuse it. */
type Loss = (string | number)[];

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
  if (!loss) return;
  const kind = loss.pop();
  const remedy = kind === "Promise" ? "await it" : "convert it to plain data";
  throw new TypeError(`JSON cannot store ${loss.join(".") || "the value"} (${kind}); ${remedy}`);
}

/** Most parts end at this test, which V8 inlines. */
function isKept(part: unknown): boolean {
  return typeof part === "number"
    ? part - part === 0
    : typeof part === "string" || typeof part === "boolean" || part === null || typeof part === "bigint";
}

/** Most objects end at this test, which saves looking for `toJSON`. */
function isFlat(part: unknown): boolean {
  if ((part as Part | undefined)?.constructor !== Object) return false;
  for (const key in part as Part) if (!isKept((part as Part)[key])) return false;
  return true;
}

/** @param name the argument of `toJSON` */
function findLoss(value: unknown, name: string | number): Loss | undefined {
  let part = value as Part;
  if (isContainer(value) && typeof value["toJSON"] === "function") {
    // Formatting a date again would be slow.
    if (value instanceof Date && !Number.isNaN(value.getTime())) return undefined;
    part = value["toJSON"](`${name}`);
    // Moment, Day.js and Luxon mark an invalid date as Date does.
    if (part === null && Number.isNaN(value.valueOf?.())) return ["Invalid Date"];
  }
  if (!isContainer(part)) return typeof part === "number" && !isKept(part) ? [part] : undefined;
  if (Array.isArray(part)) {
    for (let index = 0; index < part.length; index++) {
      const item: unknown = part[index];
      if (isKept(item) || isFlat(item)) continue;
      // An object omits these, but an array stores null.
      const loss = typeof item === "function" || typeof item === "symbol" ? [typeof item] : findLoss(item, index);
      if (loss) return [index, ...loss];
    }
    return undefined;
  }
  const kind = part.constructor !== Object && hiddenKind(part);
  if (kind) return [kind];
  for (const key in part) {
    const field = part[key];
    if (isKept(field)) continue;
    // Prisma's queries are plain objects.
    if (key === "then" && typeof field === "function") return ["Promise"];
    const loss = Object.hasOwn(part, key) && findLoss(field, key);
    if (loss) return [key, ...loss];
  }
  return undefined;
}

/** Names an object whose content is not in its own fields. Uses tags, because `instanceof` fails across realms. */
function hiddenKind(part: Part): string | false {
  if (typeof part["then"] === "function") return "Promise";
  const tag = Object.prototype.toString.call(part).slice(8, -1);
  const keys = Object.keys(part);
  // An error may carry its message as a field, as Nest's HttpException does.
  if (/^(Error|Map|Set)$/.test(tag)) return !keys.includes("message") && tag;
  if (keys.length > 0 || /^(Number|String|Boolean)$|Array$/.test(tag)) return false;
  if (tag !== "Object") return tag;
  // Unlike an empty DTO, an object with private state offers its content through its class.
  const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(part) ?? {}));
  const hasState = Symbol.iterator in part || members.some(([name, member]) => "get" in member && name !== "__proto__");
  return hasState && part.constructor.name;
}
