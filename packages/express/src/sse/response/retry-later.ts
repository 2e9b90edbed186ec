import type { Request, Response } from "express";
import type { HttpProblem } from "../../http/http-problem.ts";
import { formatComment } from "../events/event-text.ts";
import { followerOf } from "./followers.ts";

/** The broker has refused the server's own access, which an operator can restore. */
const ACCESS_CODES: readonly string[] = ["AUTHORIZATION", "AUTHENTICATION", "TLS"];

/**
 * Whether to ask the client to reconnect instead of sending an error status. EventSource stops retrying after any
 * status other than 200, including 503.
 */
export function shouldRetryLater(request: Request, response: Response, problem: HttpProblem): boolean {
  const isEventSource = request.headers.accept?.includes("text/event-stream") === true;
  if (!isEventSource || response.headersSent) return false;
  const hasBeenOpen = Boolean(request.headers["last-event-id"] ?? request.query["lastEventId"]);
  // `followEvents` retries these refusals itself, and can then report the error's code.
  return problem.status === 503 || (ACCESS_CODES.includes(problem.code) && hasBeenOpen && !followerOf(request));
}

/** Responds with an empty stream. The client keeps its last event id. */
export function respondRetryLater(request: Request, response: Response, problem: HttpProblem, retryMs: number): void {
  response.status(200).set({ "Content-Type": "text/event-stream", "Cache-Control": "no-cache, no-transform" });
  // Forces a new connection, which may reach another process.
  if (request.httpVersionMajor < 2) response.set("Connection", "close");
  response.end(`${formatComment(problem.message)}retry: ${retryMs}\n\n`);
}
