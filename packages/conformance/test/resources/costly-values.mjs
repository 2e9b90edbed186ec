// Validators in each library, and values that would exhaust a small heap if the validator ran unchecked.
import { scope } from "arktype";
import * as v from "valibot";
import { z as zod } from "zod";
import { z as zod3 } from "zod/v3";
import { z as zod40 } from "zod-4.0";

function inZod(z) {
  const comment = z.object({
    id: z.string(),
    author: z.string(),
    text: z.string(),
    at: z.date().optional(),
    extra: z.unknown().optional(),
    replies: z.array(z.lazy(() => comment)),
  });
  const group = (op) => z.object({ op: z.literal(op), replies: z.array(z.lazy(() => filter)) });
  const filter = z.union([group("and"), group("or"), z.string()]);
  const row = z.object({ sku: z.string(), count: z.union([z.string(), z.boolean(), z.number()]), at: z.date() });
  return { comment, filter, table: z.record(z.string(), z.array(row)) };
}

function inValibot() {
  // This builds new schemas for each comment.
  const comment = v.lazy(() =>
    v.object({
      id: v.string(),
      author: v.string(),
      text: v.string(),
      at: v.optional(v.date()),
      extra: v.optional(v.unknown()),
      replies: v.array(comment),
    }),
  );
  const group = (op) => v.object({ op: v.literal(op), replies: v.array(v.lazy(() => filter)) });
  const filter = v.union([group("and"), group("or"), v.string()]);
  const row = v.object({ sku: v.string(), count: v.union([v.string(), v.boolean(), v.number()]), at: v.date() });
  return { comment, filter, table: v.record(v.string(), v.array(row)) };
}

function inArkType() {
  return scope({
    comment: {
      id: "string",
      author: "string",
      text: "string",
      "at?": "Date",
      "extra?": "unknown",
      replies: "comment[]",
    },
    and: { op: "'and'", replies: "filter[]" },
    or: { op: "'or'", replies: "filter[]" },
    filter: "and | or | string",
    row: { sku: "string", count: "string | boolean | number", at: "Date" },
    table: { "[string]": "row[]" },
  }).export();
}

export const LIBRARIES = {
  Zod: () => inZod(zod),
  "Zod 4.0": () => inZod(zod40),
  "Zod 3": () => inZod(zod3),
  Valibot: inValibot,
  ArkType: inArkType,
};

export const FIELDS = '"id":"1","author":"ada","text":"I agree",';
export const DATE = '"at":"2030-01-31T12:00:00.000Z"';

/** Returns the JSON of a chain of replies, with `count` items at its end. */
export function nested(depth, count = 0, fields = "", item = "{}") {
  return `{${fields}"replies":[`.repeat(depth) + `,${item}`.repeat(count).slice(1) + "]}".repeat(depth);
}
