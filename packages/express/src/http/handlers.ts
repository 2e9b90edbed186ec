import { bodyOfProblem, headersOfProblem } from "@pulsewire/client/internal";
import { toJsonText } from "@pulsewire/protocol/internal";
import type { ErrorRequestHandler, NextFunction, Request, RequestHandler, Response } from "express";
import type { HttpProblem } from "./http-problem.ts";
import { problemOf } from "./problem-of.ts";
import type { Origin, RouteLog } from "./route-log.ts";

/** Sends an RFC 9457 problem details response. */
export function sendProblem(request: Request, response: Response, problem: HttpProblem): void {
  const { status, code, message: detail, headers, members } = problem;
  const given = { status, code, detail, headers, members };
  for (const [name, value] of headersOfProblem(given, request.httpVersionMajor)) response.setHeader(name, value);
  response.status(status).send(toJsonText(bodyOfProblem(given)));
}

/**
 * Wraps an async handler, because Express 4 leaves the request hanging on a rejection. Known errors become problem
 * responses; the rest go to the application's error handlers.
 */
export function handle(
  run: (request: Request, response: Response) => Promise<void>,
  log: RouteLog,
  origin: Origin,
): RequestHandler {
  return async (request, response, next) => {
    try {
      await run(request, response);
    } catch (error) {
      // The request's own error means that the caller has cut its upload short.
      if (!error || error !== request.errored) log.report(origin, error);
      sendError(error, request, response, next);
    }
  };
}

/** Handles errors from the client and this package, and passes others to `next`. */
export function createErrorHandler(log: RouteLog): ErrorRequestHandler {
  return (error, request, response, next) => {
    if (problemOf(error) !== undefined) log.report({ name: "a request" }, error);
    sendError(error, request, response, next);
  };
}

function sendError(error: unknown, request: Request, response: Response, next: NextFunction): void {
  const problem = problemOf(error);
  if (problem === undefined || response.headersSent) {
    next(toExpressError(error));
    return;
  }
  try {
    sendProblem(request, response, problem);
  } catch (cause) {
    next(new TypeError("an HttpProblem has an invalid status, header or member", { cause }));
  }
}

/**
 * Express treats a falsy value, "route" and "router" as success, and runs the next handler. Its default error handler
 * ends the process on a value without `toString`.
 */
function toExpressError(thrown: unknown): unknown {
  const isUsable = thrown && thrown !== "route" && thrown !== "router" && typeof thrown.toString === "function";
  return isUsable ? thrown : new Error("a callback threw a value that is not an Error", { cause: thrown });
}
