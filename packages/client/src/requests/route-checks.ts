import type { CallerProblem } from "../core/callers.ts";
import { PulsarError } from "../errors.ts";
import { explainFault } from "../faults/operator-faults.ts";
import type { OperatorLog } from "../faults/operator-log.ts";
import { refusalOf } from "./refusals.ts";

/** Something that must work once before a new instance is ready. */
export interface Route {
  readonly topic: string;
  readonly check: () => Promise<unknown>;
}

interface Unchecked extends Route {
  code: string;
  reason: string;
  running: Promise<void> | undefined;
}

/** Repeats each route's check until it has passed. A later refusal would make every instance unready at once. */
export class RouteChecks {
  readonly #unchecked: Set<Unchecked>;
  readonly #log: OperatorLog;

  constructor(routes: readonly Route[], log: OperatorLog) {
    this.#unchecked = new Set(
      routes.map((route) => ({ ...route, code: "UNCHECKED", reason: "not checked yet", running: undefined })),
    );
    this.#log = log;
  }

  get problems(): CallerProblem[] {
    return [...this.#unchecked].map(({ topic, code, reason }) => ({ topic, code, text: `${topic}: ${reason}` }));
  }

  /** Never rejects. */
  run(): Promise<unknown> {
    return Promise.all([...this.#unchecked].map((route) => (route.running ??= this.#check(route))));
  }

  async #check(route: Unchecked): Promise<void> {
    try {
      await route.check();
      this.#unchecked.delete(route);
    } catch (error) {
      route.code = PulsarError.isPulsarError(error) ? (refusalOf(error) ?? error).code : "ERROR";
      route.reason = explainFault(error);
      const what = `cannot use ${route.topic}`;
      if (!this.#log.refusal(what, refusalOf(error)) && !isClosedError(error)) {
        this.#log.failure("failed route check", "PULSEWIRE_SEND_FAILED", what, error);
      }
    }
    route.running = undefined;
  }
}

function isClosedError(error: unknown): boolean {
  if (PulsarError.isPulsarError(error)) return error.code === "ALREADY_CLOSED";
  return error instanceof DOMException && error.name === "AbortError";
}
