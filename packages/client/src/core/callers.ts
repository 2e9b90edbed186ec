import { type Clock, type Logger, waitFor } from "@pulsewire/protocol/internal";

/** A registered symbol, because the client may come from another copy of this package. */
export const CALLERS: unique symbol = Symbol.for("pulsewire.client.callers");

/** Within the second that Kubernetes gives a probe. A slower check continues, and a later probe gets its result. */
export const RECHECK_WAIT_MS = 500;

/** A reason why a caller's requests cannot work. */
export interface CallerProblem {
  readonly topic: string;
  /** The error's code, or `UNCHECKED`. */
  readonly code: string;
  readonly text: string;
}

interface CallerHealth {
  readonly problems: readonly CallerProblem[];
  /** Never rejects. */
  recheck(): Promise<unknown>;
}

/** The open callers of a client, which count for its readiness. */
export class Callers {
  readonly logger: Logger;
  readonly open: Set<CallerHealth> = new Set();
  readonly #clock: Clock;

  constructor(logger: Logger, clock: Clock) {
    this.logger = logger;
    this.#clock = clock;
  }

  /** Repeats the checks that have failed, so that an instance recovers without traffic. Never rejects. */
  async check(timeoutMs: number = RECHECK_WAIT_MS): Promise<CallerProblem[]> {
    if (this.open.size === 0) return [];
    const rechecked = Promise.all([...this.open].map((caller) => caller.recheck()));
    const limit = { clock: this.#clock, timeoutMs, onTimeout: Error };
    await waitFor(rechecked, limit).catch(() => {});
    return [...this.open].flatMap(({ problems }) => problems);
  }
}

/** Returns undefined for a mock, or a client of an older release. */
export function callersOf(client: object): Callers | undefined {
  return (client as { readonly [CALLERS]?: Callers })[CALLERS];
}
