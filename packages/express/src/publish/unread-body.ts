import { finished } from "node:stream";
import type { Request } from "express";
import { hasCallersStatus } from "../http/route-log.ts";
import { bodyNotRead, declaresBody, isUnparsed } from "./request-body.ts";

/**
 * Calls a route's `body` function.
 *
 * @throws HttpProblem 415 if it uses `request.body` although nothing has read the content, which would then be lost
 */
export function callBody(body: (request: Request) => unknown, request: Request): unknown {
  return isUnparsed(request) && mayHaveContent(request) && !isStreamRead(request)
    ? callWatched(body, request)
    : body(request);
}

async function callWatched(body: (request: Request) => unknown, request: Request): Promise<unknown> {
  const watch = watchBody(request);
  const requireRead = async (): Promise<void> => {
    watch.stop();
    if (watch.isUsed && !isStreamRead(request) && (await hasContent(request))) throw bodyNotRead();
  };
  try {
    const value = await body(request);
    await requireRead();
    return value;
  } catch (error) {
    // The missing body is the likely cause, unless the function has chosen its own refusal.
    if (!hasCallersStatus(error)) await requireRead();
    throw error;
  } finally {
    watch.stop();
  }
}

/** Records whether `request.body` is read before it is assigned. */
function watchBody(request: Request): { readonly isUsed: boolean; stop(): void } {
  const original = Object.getOwnPropertyDescriptor(request, "body");
  const value: unknown = request.body;
  let isWatching = true;
  const watch = {
    isUsed: false,
    stop(): void {
      if (!isWatching) return;
      isWatching = false;
      if (original === undefined) Reflect.deleteProperty(request, "body");
      else Reflect.defineProperty(request, "body", original);
    },
  };
  Reflect.defineProperty(request, "body", {
    configurable: true,
    enumerable: original?.enumerable ?? false,
    get: () => {
      watch.isUsed = true;
      return value;
    },
    set: (assigned: unknown) => {
      watch.stop();
      request.body = assigned;
    },
  });
  return watch;
}

function isStreamRead(request: Request): boolean {
  return request.readableDidRead || request.readableEnded || request.readableFlowing === true;
}

/** HTTP/2 needs no header to announce a body. */
function mayHaveContent(request: Request): boolean {
  return declaresBody(request) || (request.httpVersionMajor === 2 && request.headers["content-length"] === undefined);
}

/** A body without a length may turn out to be empty, and then nothing is lost. Finding that out discards the content. */
function hasContent(request: Request): boolean | Promise<boolean> {
  if (request.headers["content-length"] !== undefined) return true;
  return new Promise((resolve) => {
    finished(request.once("data", () => resolve(true)).resume(), (error) => resolve(error !== undefined));
  });
}
