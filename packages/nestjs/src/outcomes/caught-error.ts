import { HttpException } from "@nestjs/common";
import { RpcException } from "@nestjs/microservices";
import { controlOf, isError } from "@pulsewire/client/internal";

type Field = [name: string, value: unknown];

/** These classify an error, and a caller may need them. Other fields are its author's diagnostics. */
const PUBLIC_FIELDS = ["status", "statusCode", "code"];
/** An HttpException writes these for callers. */
const HTTP_FIELDS = ["name", "message", "response"];
/** Libraries put the failed statement in `query` or `sql`. PostgreSQL's errors have `routine`, and quote statements and rows. */
const DATABASE_FIELDS = ["query", "sql", "routine"];
const MAX_NESTED_ERRORS = 10_000;

export const INTERNAL_ERROR = { status: "error", message: "Internal server error" } as const;

/** The message of an HttpException is written for callers, unless the exception took it from a wrapped error. */
export function isInternal(error: unknown): boolean {
  return isError(error) && (!(error instanceof HttpException) || isError(error.getResponse()));
}

/** Remembers an error as a filter received it, to tell what the filter has built from what it only passes on. */
export class CaughtError {
  /** The private fields of the error, and of the errors that it holds. */
  readonly #fields: Map<unknown, ReadonlyMap<string, unknown>> = new Map();

  constructor(error: unknown) {
    const errors = new Set([error]);
    for (const each of errors) {
      if (!isError(each)) continue;
      const fields = new Map(fieldsOf(each));
      this.#fields.set(each, fields);
      const linked = ["cause", "errors"].map((name) => Object.getOwnPropertyDescriptor(each, name)?.value);
      for (const held of [...linked, ...fields.values()].flat())
        if (isError(held) && errors.size <= MAX_NESTED_ERRORS) errors.add(held);
      // An RpcException's content is written for callers, even if it repeats a field.
      if (each instanceof RpcException) {
        for (const name of ["error", "message", ...Object.keys(Object(each.getError()))]) fields.delete(name);
      }
      if (each instanceof HttpException) for (const name of HTTP_FIELDS) fields.delete(name);
    }
  }

  /** Returns the fields that the caller gets of an error that the filter has returned. */
  replyFieldsOf(error: Error): Field[] {
    // An HttpException repeats its cause in `options`.
    const hidden = ["message", "stack", "cause", ...(error instanceof HttpException ? ["options"] : [])];
    const fields = fieldsOf(error);
    const before = this.#fields.get(error);
    // The filter may have taken this one from an AggregateError, or from a query of its own.
    if (before === undefined && !(error instanceof HttpException) && fields.some(isDatabaseField))
      return fields.filter(isPublic);
    const isSetByFilter = ([name, value]: Field): boolean => !before?.has(name) || !Object.is(before.get(name), value);
    return fields.filter(
      (field) => !hidden.includes(field[0]) && (isPublic(field) || isSetByFilter(field)) && isSendable(field[1]),
    );
  }

  /** Removes the private fields of each error inside a reply, and of each copy of a database error. Never throws. */
  redact(reply: unknown): unknown {
    try {
      return this.#redact(reply, new Map());
    } catch {
      return INTERNAL_ERROR;
    }
  }

  /** Returns the same value if it has nothing to remove, because a reply's schema may need its class. */
  #redact(value: unknown, seen: Map<object, unknown>): unknown {
    if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
    if (seen.has(value)) return seen.get(value);
    if (!isError(value) && "toJSON" in value) return value;
    seen.set(value, value);
    const fields = Object.entries(value);
    const kept = this.#keptOf(value, fields).map(([name, held]): Field => [name, this.#redact(held, seen)]);
    const isSame = kept.length === fields.length && kept.every(([, held], at) => Object.is(held, fields[at]?.[1]));
    if (isSame && !isError(value)) return value;
    seen.set(value, Array.isArray(value) ? kept.map(([, held]) => held) : Object.fromEntries(kept));
    return seen.get(value);
  }

  #keptOf(value: object, fields: Field[]): Field[] {
    if (value instanceof HttpException) return this.replyFieldsOf(value);
    // An RpcException takes the message of an error that it wraps.
    const isForCallers = value instanceof RpcException && !isError(value.getError());
    if (isError(value) && !isForCallers && controlOf(value) === undefined) return fields.filter(isPublic);
    // An object with an error's query is a spread or a clone. One that picks other fields was built for the caller.
    const marks = fields.filter(isDatabaseField);
    const originals = [...this.#fields.values()].filter((original) =>
      marks.some(([name, held]) => original.get(name) === held),
    );
    const isCopied = ([name, held]: Field): boolean =>
      originals.some((original) => original.has(name) && (typeof held === "object" || original.get(name) === held));
    // A spread of an exception has the message of the error that it wraps.
    const isWrapped = ([name, held]: Field): boolean =>
      name === "message" && fields.some(([, other]) => isInternal(other) && Object(other).message === held);
    return fields.filter((field) => isPublic(field) || !(isCopied(field) || isWrapped(field)));
  }
}

function isPublic([name, value]: Field): boolean {
  return PUBLIC_FIELDS.includes(name) && (typeof value === "string" || typeof value === "number");
}

function isDatabaseField([name, value]: Field): boolean {
  return DATABASE_FIELDS.includes(name) && value !== undefined;
}

/** A getter may throw. */
function fieldsOf(error: object): Field[] {
  try {
    return Object.entries(error);
  } catch {
    return [];
  }
}

/** A circular field, such as an HTTP client's request, must not cost the caller the other fields. */
function isSendable(value: unknown): boolean {
  try {
    return JSON.stringify(value, (_, each) => (typeof each === "bigint" ? 0 : each)) !== undefined;
  } catch {
    return false;
  }
}
