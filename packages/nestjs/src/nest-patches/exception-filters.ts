import type { ArgumentsHost } from "@nestjs/common";
import { BaseRpcExceptionFilter, RpcException } from "@nestjs/microservices";
import { RpcExceptionsHandler } from "@nestjs/microservices/exceptions/rpc-exceptions-handler.js";
import { controlOf, isError } from "@pulsewire/client/internal";
import { catchError, from, isObservable, mergeMap, type Observable, of, throwError } from "rxjs";
import { filterOutsideTransaction } from "../context/handler-transaction.ts";
import { isPulsarContext } from "../context/is-pulsar-context.ts";
import { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import { PulsarContext } from "../context/pulsar-context.ts";
import { CaughtError, INTERNAL_ERROR, isInternal } from "../outcomes/caught-error.ts";
import { EventTrail } from "../outcomes/hidden-errors.ts";
import { FilteredError, replyOf } from "../outcomes/outcome.ts";
import { failureLogs } from "../outcomes/server-reports.ts";
import { reasonOf } from "../reason-of.ts";

let isInstalled = false;

/**
 * Makes Nest's pipeline fail with a {@link FilteredError}, for Pulsar messages only.
 *
 * Nest gives a transport only what the exception filters make of an error, and no public hook sees errors from guards,
 * so this wraps Nest's method.
 */
export function wrapExceptionFilters(): void {
  if (isInstalled) return;
  isInstalled = true;
  limitLoggedStacks();
  const prototype: ExceptionsHandler = RpcExceptionsHandler.prototype;
  const { handle, invokeCustomFilters } = prototype;
  prototype.invokeCustomFilters = function (exception, host) {
    const result = invokeCustomFilters.call(this, exception, host);
    const context = host.getArgByIndex<unknown>(1);
    if (!isPulsarContext(context) || !result) return result;
    // Nest 12.8 discards an Error that a filter returns, but keeps one that it emits.
    return Promise.resolve(result).then((value: unknown) => (isError(value) ? of(value) : value));
  };
  prototype.handle = function (exception, host, ...rest) {
    const runFilter = (): unknown => handle.call(this, exception, host, ...rest);
    const context = host.getArgByIndex<unknown>(1);
    if (!isPulsarContext(context)) return runFilter();
    // oxlint-disable-next-line promise/valid-params -- this is the default filter, not a promise
    const defaultFilter = (error: unknown): Observable<unknown> => this.catch(error, host);
    const trail = EventTrail.of(context);
    if (trail !== undefined) trail.filtered = { error: exception };
    return filterOutsideTransaction(context, () => filtered(exception, runFilter, defaultFilter));
  };
}

/**
 * Nest's default filter, and those that extend it, log every unknown error through one static logger. No public hook can
 * limit that, so this swaps the logger while the filter runs.
 */
function limitLoggedStacks(): void {
  const base = BaseRpcExceptionFilter as unknown as DefaultFilterClass;
  const { catch: filter } = base.prototype;
  base.prototype.catch = function (exception, host) {
    // An application's filter may call this without a host.
    const given = host?.getArgByIndex?.<unknown>(1);
    const context = given instanceof PulsarBatchContext ? given.getContexts()[0] : given;
    const failures = context instanceof PulsarContext ? failureLogs.get(context.getConsumer()) : undefined;
    if (failures === undefined) return filter.call(this, exception, host);
    const { logger } = base;
    // The engine logs a rate limit's pause, instead of each message.
    const isLogged = (): boolean =>
      controlOf(exception)?.kind !== "pause" && failures.record("exception", reasonOf(exception));
    base.logger = { error: (...args) => isLogged() && logger.error(...args) };
    try {
      return filter.call(this, exception, host);
    } finally {
      base.logger = logger;
    }
  };
}

/** Emits the filter's values, or fails. Synchronous and asynchronous filters have the same result. */
function filtered(
  exception: unknown,
  runFilter: () => unknown,
  defaultFilter: (error: unknown) => Observable<unknown>,
): Observable<unknown> {
  const caught = new CaughtError(exception);
  let thrown = exception;
  let returned: unknown;
  const noteControl = (error: unknown): void => {
    const control = controlOf(error);
    if (control !== undefined && control !== controlOf(thrown)) thrown = error;
  };
  const onFilterError = (error: unknown): Observable<unknown> => {
    noteControl(error);
    return defaultFilter(error);
  };
  return from(new Promise((resolve) => resolve(runFilter())).catch(onFilterError)).pipe(
    // Nest would take a promise of nothing for the handler's result.
    mergeMap((result) => (isObservable(result) ? result : result ? of(result) : defaultFilter(exception))),
    // Filters for GraphQL return the error instead of throwing it.
    mergeMap((value) => {
      if (!isFailure(value, exception)) return of(caught.redact(value));
      returned = value;
      return throwError(() => value);
    }),
    // A filter's Observable fails with the reply, unless it only passes an error on.
    catchError((error: unknown) => (isInternal(error) ? onFilterError(error) : throwError(() => error))),
    catchError((reply: unknown) => {
      noteControl(reply);
      // Nest 12 lets the Error in `new RpcException(error)` through.
      const safe = isInternal(reply) ? INTERNAL_ERROR : reply;
      return throwError(() => new FilteredError(thrown, caught.redact(withFieldsOf(returned, replyOf(safe), caught))));
    }),
  );
}

/** A caller may need the `status` or `code` of an error that a filter returns. */
function withFieldsOf(returned: unknown, reply: unknown, caught: CaughtError): unknown {
  // The reply to an RpcException is already its content.
  if (!isError(returned) || returned instanceof RpcException || controlOf(returned) !== undefined) return reply;
  return { ...Object(reply), ...Object.fromEntries(caught.replyFieldsOf(returned)) };
}

/** A thrown value need not be an Error: a failed request to another service throws a plain object. */
function isFailure(value: unknown, exception: unknown): boolean {
  return value === exception || isError(value) || controlOf(value) !== undefined;
}

interface ExceptionsHandler {
  handle: (this: ExceptionsHandler, exception: Error, host: ArgumentsHost, ...rest: never[]) => unknown;
  invokeCustomFilters: (this: ExceptionsHandler, exception: Error, host: ArgumentsHost) => unknown;
  /** The default filter. */
  readonly catch: (exception: unknown, host: ArgumentsHost) => Observable<unknown>;
}

interface DefaultFilterClass {
  logger: { error(...args: unknown[]): unknown };
  readonly prototype: { catch: (exception: unknown, host?: Partial<ArgumentsHost>) => unknown };
}
