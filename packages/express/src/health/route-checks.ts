import { setTimeout as sleep } from "node:timers/promises";
import type { PulsarClient, TopicDeclaration } from "@pulsewire/client";
import { startCheckOf } from "@pulsewire/client/internal";
import { problemOf } from "../http/problem-of.ts";
import type { RouteLog } from "../http/route-log.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";

const RETRY_MS = 1000;
/** A program that never asks for the checks may create a route for each request. */
const MAX_UNREQUESTED = 1000;

/** The broker gives these answers only after it has accepted the role, and they are no fault of the new instance. */
const PASSING_CODES: readonly string[] = [
  "PRODUCER_BUSY",
  "PRODUCER_FENCED",
  "CONSUMER_BUSY",
  "PRODUCER_BLOCKED_QUOTA_EXCEEDED",
];

/** Opens a route's topic as its requests would. */
export interface RouteCheck {
  /** Such as "the publish route for orders". */
  readonly name: string;
  readonly topic: string;
  open(): Promise<unknown>;
}

/** A route that has not passed its check. */
export interface RouteProblem {
  readonly topic: string;
  /** The code of the latest error, or `UNCHECKED`. */
  readonly code: string;
}

/** Checks each fixed route until it has passed once. A later refusal must not take every instance out of service. */
export class RouteChecks {
  readonly #lifecycle: Lifecycle;
  readonly #log: RouteLog;
  readonly #remaining: Map<RouteCheck, string> = new Map();
  readonly #client: PulsarClient;
  /** The lists of the routes that were created before {@link start}. */
  readonly #needs: (() => readonly TopicDeclaration[])[] = [];
  readonly #withdrawals: (() => void)[] = [];
  #state: "unrequested" | "idle" | "running" | "finished" = "unrequested";

  constructor(client: PulsarClient, lifecycle: Lifecycle, log: RouteLog) {
    this.#client = client;
    this.#lifecycle = lifecycle;
    this.#log = log;
  }

  get problems(): readonly RouteProblem[] {
    return [...this.#remaining].map(([{ topic }, code]) => ({ topic, code }));
  }

  add(check: RouteCheck): void {
    if (this.#state === "finished" || (this.#state === "unrequested" && this.#remaining.size >= MAX_UNREQUESTED))
      return;
    this.#remaining.set(check, "UNCHECKED");
    if (this.#state === "idle") void this.#run();
  }

  /** Passes a route's list to the client's start check, whose one warning names all that is missing. */
  addNeeds(list: () => readonly TopicDeclaration[]): void {
    if (this.#state === "finished") return;
    if (this.#state !== "unrequested") this.#withdrawals.push(startCheckOf(this.#client)?.add(list()) ?? (() => {}));
    else if (this.#needs.length < MAX_UNREQUESTED) this.#needs.push(list);
  }

  /** Checks the routes that exist, and those that are added until {@link finish}. */
  start(): void {
    if (this.#state === "unrequested") void this.#run();
    for (const list of this.#needs.splice(0)) this.addNeeds(list);
  }

  /** A client that the application has supplied stays open. */
  close(): void {
    for (const withdraw of this.#withdrawals.splice(0)) withdraw();
  }

  /** Call once the instance has reported that it is ready. */
  finish(): void {
    this.#state = "finished";
  }

  async #run(): Promise<void> {
    this.#state = "running";
    // Lets the program finish its setup, which may still throw.
    await sleep(0);
    while (this.#lifecycle.phase === "open") {
      // One at a time, because a reader without a schema would make the broker refuse one that has it.
      for (const check of this.#remaining.keys()) if (this.#lifecycle.phase === "open") await this.#check(check);
      if (this.#remaining.size === 0) break;
      await sleep(RETRY_MS, undefined, { ref: false });
    }
    if (this.#state === "running") this.#state = "idle";
  }

  async #check(check: RouteCheck): Promise<void> {
    try {
      await check.open();
    } catch (error) {
      if (this.#lifecycle.phase !== "open") return;
      const problem = problemOf(error);
      const code = problemOf(problem?.cause)?.code ?? problem?.code ?? "ERROR";
      if (!PASSING_CODES.includes(code)) {
        this.#remaining.set(check, code);
        this.#log.report({ name: `the instance is not ready: the check of ${check.name}` }, error);
        return;
      }
    }
    this.#remaining.delete(check);
  }
}
