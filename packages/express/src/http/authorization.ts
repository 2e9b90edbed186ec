import { HttpProblem } from "./http-problem.ts";

/** The reason a request was denied. */
export interface Denial {
  /** 401 if the caller is unauthenticated, 403 if they lack permission. */
  readonly status: 401 | 403;
  /** Shown to the caller. */
  readonly reason: string;
}

/** Only `true` allows the request. `false` responds with 403, and a denial with its own status and reason. */
export type Decision = boolean | Denial;

/** @throws HttpProblem unless the decision is `true` */
export function requireAllowed(decision: Decision): void {
  if (decision === true) return;
  const { status, reason } = decision || { status: 403, reason: "Access denied." };
  const headers = status === 401 ? { "WWW-Authenticate": "Bearer" } : undefined;
  throw new HttpProblem(status, status === 401 ? "UNAUTHENTICATED" : "FORBIDDEN", reason, { headers });
}
