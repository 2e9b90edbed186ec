import type { IncomingMessage, ServerResponse } from "node:http";
import { type ArgumentsHost, Catch, type ExceptionFilter } from "@nestjs/common";
import { PulsarError } from "@pulsewire/client";
import { bodyOfProblem, headersOfProblem, type Problem, problemOfError } from "@pulsewire/client/internal";
import { httpLog } from "./http-log.ts";

const INTERNAL: Problem = { status: 500, code: "INTERNAL_ERROR", detail: "Internal server error." };

/** Express's or Fastify's request. Middleware has no route. */
interface RoutedRequest extends IncomingMessage {
  readonly route?: { readonly path?: string };
  readonly routeOptions?: { readonly url?: string };
}

/** The methods that Express's response and Fastify's reply share. */
interface Reply {
  /** Set by Fastify's `hijack()`. */
  readonly sent?: boolean;
  status(code: number): unknown;
  header(name: string, value: string): unknown;
  send(body: string): unknown;
}

/**
 * Answers a `PulsarError` in an HTTP route with the status and body of Express's `errorHandler()`, and logs it. Put
 * `@UseFilters(PulsarExceptionFilter)` on your HTTP controllers.
 *
 * A timeout gives 504, also while the broker is down. An error without a status gives 500. The response never has the
 * error's message.
 *
 * In a microservice's handler, the filter leaves the error to Nest's default filter. So an event is still retried, and a
 * request's caller still gets an error. In a WebSocket gateway, it only logs the error.
 */
export class PulsarExceptionFilter implements ExceptionFilter<PulsarError> {
  catch(error: PulsarError, host: ArgumentsHost): void {
    const problem = problemOfError(error) ?? INTERNAL;
    // Nest skips its default filter there, whatever this one returns.
    if (host.getType() === "ws") log("a WebSocket handler failed", error, problem);
    if (host.getType() !== "http") return;
    const http = host.switchToHttp();
    const request = http.getRequest<RoutedRequest>();
    // The route's pattern, because a URL may hold a token.
    const path = request.routeOptions?.url ?? request.route?.path ?? "request";
    log(`${request.method} ${path} failed with ${problem.status}`, error, problem);
    respond(rawOf(request), http.getResponse(), problem);
  }
}

// Nest selects a filter with `instanceof`, which would miss the errors of another copy of the client.
Catch(
  Object.defineProperty(class {}, Symbol.hasInstance, { value: (error: unknown) => PulsarError.isPulsarError(error) }),
)(PulsarExceptionFilter);

/** Also logs a 422: the pipe has checked the body, so the controller has probably built an invalid value. */
function log(what: string, error: PulsarError, problem: Problem): void {
  if (httpLog.refusal(what, error)) return;
  // A programming error needs its stack, which Nest's default filter would print too.
  const entry = problem === INTERNAL ? { fields: { stack: error.stack } } : { level: "warn" as const };
  httpLog.failure(`${problem.status} response`, "PULSEWIRE_REQUEST_FAILED", what, error, entry);
}

function respond(request: IncomingMessage, response: ServerResponse & Partial<Reply>, problem: Problem): void {
  const raw = rawOf(response);
  if (raw.headersSent) {
    // An orderly end would make a partial response look complete.
    if (!raw.writableEnded) raw.destroy();
    return;
  }
  const headers = headersOfProblem(problem, request.httpVersionMajor);
  const body = JSON.stringify(bodyOfProblem(problem));
  if (!isReply(response)) return void raw.writeHead(problem.status, Object.fromEntries(headers)).end(body);
  response.status(problem.status);
  for (const [name, value] of headers) response.header(name, value);
  response.send(body);
}

/** On Fastify, only Node's response works in middleware, or after `hijack()`. */
function isReply(response: Partial<Reply>): response is Reply {
  return response.send !== undefined && response.sent !== true;
}

/** Fastify wraps Node's request and response, whereas Express extends them. */
function rawOf<T extends object>(wrapper: T & { readonly raw?: T }): T {
  return wrapper.raw ?? wrapper;
}
