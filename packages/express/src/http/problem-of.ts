import { PulsarError } from "@pulsewire/client";
import {
  type Problem,
  problemOfError,
  RETRY_LATER,
  SHUTDOWN_PROBLEM,
  UNAVAILABLE_PROBLEM,
} from "@pulsewire/client/internal";
import { isInvalidTenantId } from "@pulsewire/protocol/internal";
import { HttpProblem } from "./http-problem.ts";

/** Maps a client error to an HttpProblem. Returns undefined for unknown errors. */
export function problemOf(error: unknown, members?: Readonly<Record<string, unknown>>): HttpProblem | undefined {
  if (HttpProblem.isHttpProblem(error)) return error;
  if (isInvalidTenantId(error))
    return new HttpProblem(400, "INVALID_TOPIC_NAME", "Invalid tenant id.", { cause: error });
  const problem = PulsarError.isPulsarError(error) ? problemOfError(error) : undefined;
  return problem && toHttpProblem({ ...problem, members });
}

export function toHttpProblem({ status, code, detail, ...options }: Problem): HttpProblem {
  return new HttpProblem(status, code, detail, options);
}

/** No broker serves the request. Nothing was sent. */
export function unavailable(cause?: unknown): HttpProblem {
  return toHttpProblem({ ...UNAVAILABLE_PROBLEM, cause });
}

/** Nothing was sent. */
export function shuttingDown(): HttpProblem {
  return toHttpProblem(SHUTDOWN_PROBLEM);
}

/** One of this package's limits was exceeded. */
export function tooMany(status: 429 | 503, detail: string): HttpProblem {
  return new HttpProblem(status, "TOO_MANY_REQUESTS", detail, { headers: RETRY_LATER });
}
