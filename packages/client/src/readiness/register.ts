import { type Clock, resolvesWithin, type Timer } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import { explainFault } from "../faults/operator-faults.ts";
import type { OperatorLog } from "../faults/operator-log.ts";
import { refusalOf } from "../faults/refusal-of.ts";
import { inRootContext } from "../util/root-context.ts";

/** Within the second that Kubernetes gives a probe. A slower check continues, and a later probe gets its result. */
const PROBE_WAIT_MS = 500;
const RETRY_MS = 5000;

/** The broker gives these answers only after it has accepted the role, and they are no fault of a new instance. */
const HARMLESS = ["PRODUCER_BUSY", "PRODUCER_FENCED", "CONSUMER_BUSY", "PRODUCER_BLOCKED_QUOTA_EXCEEDED"];

/** Owns some checks. Each probe chooses the parts that count for it. */
export interface Part {
  readonly kind: "start" | "caller" | "proxy" | "routes";
}

/** A reason why the instance is not ready. */
export interface Problem {
  readonly topic: string;
  /** An error's code, or `UNCHECKED`. */
  readonly code: string;
  readonly text: string;
  /** Whether the check is repeated even without a probe. */
  readonly isRepeated?: boolean;
}

export interface Check {
  problems(): readonly Problem[];
  /** Tries again what has failed. Never rejects. */
  run(): Promise<unknown>;
}

/** A topic that an instance must be able to use. */
export interface Route {
  /** Such as "the publish route for orders". Default: the topic. */
  readonly name?: string;
  readonly topic: string;
  /** Opens the topic as its first use would. */
  open(): Promise<unknown>;
}

interface Entry {
  readonly part: Part;
  running: Promise<void>;
  queued?: Promise<void> | undefined;
  timer?: Timer;
}

/** Holds the checks that decide a client's readiness, and repeats those that fail. */
export class ReadinessRegister {
  /** Whether a route or caller has failed for lack of a broker. Express's plain probe then checks the cluster until it answers. */
  hasMissedBroker = false;
  readonly #entries: Map<Check, Entry> = new Map();
  readonly #clock: Clock;
  readonly #closing: AbortSignal | undefined;

  constructor(clock: Clock, closing?: AbortSignal) {
    this.#clock = clock;
    this.#closing = closing;
    closing?.addEventListener("abort", () => {
      for (const { timer } of this.#entries.values()) clock.clearTimeout(timer);
    });
  }

  /** Adds a check that counts until its part is removed. @param delayMs until its next run, unless a probe comes first */
  add(part: Part, check: Check, delayMs?: number): void {
    const entry = this.#entries.get(check) ?? { part, running: Promise.resolve() };
    this.#entries.set(check, entry);
    this.#clock.clearTimeout(entry.timer);
    if (delayMs === undefined || this.#closing?.aborted) return;
    entry.timer = inRootContext(() =>
      this.#clock.setTimeout(() => void this.#run(check, entry), delayMs, delayMs === 0),
    );
  }

  /** Checks a route until it has passed once. A later refusal would make every instance unready at once. */
  addRoute(part: Part, route: Route, log: OperatorLog): void {
    const { topic, name = topic } = route;
    const isHttp = part.kind === "routes";
    let problem: Problem = { topic, code: "UNCHECKED", text: `${topic}: not checked yet` };
    const pass = (): void => void this.#entries.delete(check);
    const fail = (error: unknown): void => {
      const refusal = refusalOf(error);
      const code = PulsarError.isPulsarError(error) ? (refusal ?? error).code : "ERROR";
      const isClosed = code === "ALREADY_CLOSED" || !this.#entries.has(check);
      // A caller's attempts take so long that repeating them would keep its process alive during an outage.
      problem = { topic, code, text: `${topic}: ${explainFault(error)}`, isRepeated: isHttp && !isClosed };
      // A limit of producers may outlast the old instance. An Express instance is ready anyway, and logs it.
      const isHarmless = HARMLESS.includes(code) && !refusal?.message.includes("max producers");
      if (isHarmless || (isHttp && code === "PRODUCER_BUSY")) pass();
      const what = `${this.#entries.has(check) ? "the instance is not ready: " : ""}cannot use ${name}`;
      if (isHarmless || isClosed || log.refusal(what, refusal)) return;
      if (isHttp) log.failure("failed route check", "PULSEWIRE_REQUEST_FAILED", what, error, { level: "warn" });
      else log.failure("failed route check", "PULSEWIRE_SEND_FAILED", what, error);
    };
    const check: Check = { problems: () => [problem], run: () => route.open().then(pass, fail) };
    // The delay lets the program finish its setup, which may still throw.
    this.add(part, check, 0);
  }

  remove(part: Part): void {
    for (const [check, entry] of this.#entries) {
      if (entry.part === part && this.#entries.delete(check)) this.#clock.clearTimeout(entry.timer);
    }
  }

  /** Repeats the failed checks, so that an instance recovers without traffic, and returns their problems. Never rejects. */
  async check(
    counts: (part: Part) => boolean,
    timeoutMs?: number,
    maxWaitMs: number = PROBE_WAIT_MS,
  ): Promise<Problem[]> {
    const failing = (): [Check, Entry][] =>
      [...this.#entries].filter(([check, { part }]) => counts(part) && check.problems().length > 0);
    const runs = failing().map(([check, entry]) => this.#run(check, entry));
    if (runs.length > 0)
      await resolvesWithin(Promise.all(runs), Math.min(timeoutMs ?? maxWaitMs, maxWaitMs), this.#clock);
    // One check speaks for each topic. The start check comes last, because a real attempt gives the more exact reason.
    const rankOf = ([, { part }]: [Check, Entry]): number => Number(part.kind === "start");
    const problems: Problem[] = [];
    for (const [check] of failing().sort((a, b) => rankOf(a) - rankOf(b))) {
      problems.push(...check.problems().filter(({ topic }) => !problems.some((other) => other.topic === topic)));
    }
    return problems;
  }

  /** A running check may not have seen the latest needs or grants, so another run follows it. */
  #run(check: Check, entry: Entry): Promise<void> {
    entry.queued ??= entry.running.then(async () => {
      entry.queued = undefined;
      this.#clock.clearTimeout(entry.timer);
      if (this.#entries.has(check)) await inRootContext(() => check.run());
      const isRepeated = this.#entries.has(check) && check.problems().some((problem) => problem.isRepeated);
      if (isRepeated) this.add(entry.part, check, RETRY_MS);
    });
    entry.running = entry.queued;
    return entry.queued;
  }
}
