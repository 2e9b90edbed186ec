import { PulsarError } from "@pulsewire/client";
import type { OperatorLog } from "@pulsewire/client/internal";
import { explain } from "../reason-of.ts";
import { refusalOf } from "../refusals.ts";

/** Something that must work once before a new instance is ready. */
export interface Route {
  readonly topic: string;
  readonly check: () => Promise<unknown>;
}

interface Unchecked extends Route {
  reason: string;
  running: Promise<void> | undefined;
}

/** Repeats each route's check until it has passed. A later refusal would make every instance unready at once. */
export class RouteChecks {
  readonly #unchecked: Set<Unchecked>;
  readonly #log: OperatorLog;

  constructor(routes: readonly Route[], log: OperatorLog) {
    this.#unchecked = new Set(routes.map((route) => ({ ...route, reason: "not checked yet", running: undefined })));
    this.#log = log;
  }

  get problems(): string[] {
    return [...this.#unchecked].map(({ topic, reason }) => `${topic}: ${reason}`);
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
      route.reason = explain(error);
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
