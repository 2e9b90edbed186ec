import type { CallHandler, ExecutionContext, NestInterceptor } from "@nestjs/common";
import { catchError, type Observable, throwError } from "rxjs";
import { recordFailure } from "./recorded-failure.ts";

/**
 * Records the original error from a handler or pipe for `nonRetriable`, before Nest's exception filters replace it.
 * `PulsarModule` installs it globally; otherwise pass it to `app.useGlobalInterceptors()`.
 */
export class PulsarFailureInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (context.getType() !== "rpc") return next.handle();
    return next.handle().pipe(
      catchError((error: unknown) => {
        recordFailure(context.switchToRpc().getContext<unknown>(), error);
        return throwError(() => error);
      }),
    );
  }
}
