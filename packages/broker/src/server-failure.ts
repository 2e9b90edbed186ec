import type { ServerError } from "@pulsewire/protocol";

export type ServerErrorCode = (typeof ServerError)[keyof typeof ServerError];

/**
 * An error to report to the client. Handlers convert it to the matching response (ERROR, SEND_ERROR and so on) and the
 * admin API converts it to an HTTP status. Lower layers use it for all expected failures.
 */
export class ServerFailure extends Error {
  readonly serverError: ServerErrorCode;
  /** Overrides the default HTTP status for `serverError`. */
  readonly httpStatus: number | undefined;

  constructor(serverError: ServerErrorCode, message: string, httpStatus?: number) {
    super(message);
    this.name = "ServerFailure";
    this.serverError = serverError;
    this.httpStatus = httpStatus;
  }
}
