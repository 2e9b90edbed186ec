import { inspect } from "node:util";
import { HttpException } from "@nestjs/common";
import { RpcException } from "@nestjs/microservices";

/** Describes any thrown value. Never throws, since that would leave the message unsettled. */
export function reasonOf(error: unknown): string {
  try {
    return textOf(error);
  } catch {
    return "unprintable error";
  }
}

function textOf(error: unknown): string {
  if (typeof error === "string" && error !== "") return error;
  if (typeof error !== "object" || error === null) return show(error);
  const details = detailsOf(error);
  if (details !== undefined) return details;
  if ("message" in error && typeof error.message === "string" && error.message !== "") return error.message;
  return error instanceof Error ? String(error) : show(error);
}

/** Some Nest exceptions, such as validation errors, have a generic message and keep details in an object or array. */
function detailsOf(error: object): string | undefined {
  const held = error instanceof HttpException ? error.getResponse() : undefined;
  const more = error instanceof RpcException ? error.getError() : held;
  if (typeof more !== "object" || more === error) return undefined;
  if (!("message" in more)) return show(more);
  return Array.isArray(more.message) ? more.message.map(reasonOf).join("; ") : undefined;
}

function show(value: unknown): string {
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY });
}
