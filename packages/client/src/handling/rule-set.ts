import type { ReceivedEntry } from "../consumer/receiving/received-message.ts";
import type { Message } from "../message.ts";
import type { Failure, Outcome, RateLimited } from "./calls/outcome.ts";
import type { Call, Job, Jobs } from "./jobs/job.ts";
import type { Phase, Rule } from "./rule.ts";

const PER_MESSAGE = [
  "mayTake",
  "screen",
  "keeps",
  "mayStart",
  "onAdvance",
  "onQueued",
  "onTaken",
  "onCallStarted",
  "onCallEnded",
  "onSettled",
  "onReleased",
] as const;

type RulesByMethod = { readonly [Method in (typeof PER_MESSAGE)[number]]: readonly Required<Pick<Rule, Method>>[] };

function byMethod(rules: readonly Rule[]): RulesByMethod {
  const awake = rules.filter(({ isDormant }) => isDormant !== true);
  const lists = PER_MESSAGE.map((method) => [method, awake.filter((rule) => rule[method] !== undefined)]);
  return Object.fromEntries(lists) as RulesByMethod;
}

/** Passes each question and event to a scheduler's rules, in their order. */
export class RuleSet implements Required<Omit<Rule, "isDormant">> {
  readonly #all: readonly Rule[];
  /** For each method in `PER_MESSAGE`, the rules that implement it. Asking every rule would slow down every message. */
  #with: RulesByMethod;

  constructor(rules: readonly Rule[]) {
    this.#all = rules;
    this.#with = byMethod(rules);
  }

  /** Returns the rules that come after the given one. */
  after(rule: Rule): RuleSet {
    return new RuleSet(this.#all.slice(this.#all.indexOf(rule) + 1));
  }

  mayTake(next: Message<unknown>): boolean {
    for (const rule of this.#with.mayTake) if (!rule.mayTake(next)) return false;
    return true;
  }

  givesUpOn(job: Job): boolean {
    return this.#all.some((rule) => rule.givesUpOn?.(job));
  }

  screen(job: Job): Outcome | undefined {
    let outcome: Outcome | undefined;
    for (const rule of this.#with.screen) outcome ??= rule.screen(job);
    return outcome;
  }

  keeps(job: Job): boolean {
    for (const rule of this.#with.keeps) if (rule.keeps(job)) return true;
    return false;
  }

  mayStart(jobs: Jobs): boolean {
    for (const rule of this.#with.mayStart) if (!rule.mayStart(jobs)) return false;
    return true;
  }

  judge(job: Job, failure: Failure): Failure | Promise<Failure> {
    let judged: Failure | Promise<Failure> | undefined;
    for (const rule of this.#all) judged ??= rule.judge?.(job, failure);
    return judged ?? failure;
  }

  async open(signal: AbortSignal): Promise<void> {
    for (const rule of this.#all) if (rule.open !== undefined) await rule.open(signal);
  }

  async close(): Promise<void> {
    for (const rule of this.#all) if (rule.close !== undefined) await rule.close();
  }

  onPhase(phase: Phase): void {
    for (const rule of this.#all) rule.onPhase?.(phase);
  }

  onAdvance(): void {
    for (const rule of this.#with.onAdvance) rule.onAdvance();
  }

  onQueued(entry: ReceivedEntry<unknown>): void {
    for (const rule of this.#with.onQueued) rule.onQueued(entry);
  }

  onQueueDropped(source: object): void {
    for (const rule of this.#all) rule.onQueueDropped?.(source);
  }

  onTaken(job: Job): void {
    for (const rule of this.#with.onTaken) rule.onTaken(job);
  }

  onRecalled(job: Job): void {
    for (const rule of this.#all) rule.onRecalled?.(job);
  }

  onCallStarted(call: Call): void {
    for (const rule of this.#with.onCallStarted) rule.onCallStarted(call);
  }

  onRateLimited(call: Call, outcome: RateLimited, nowMs: number): void {
    for (const rule of this.#all) rule.onRateLimited?.(call, outcome, nowMs);
    this.#with = byMethod(this.#all);
  }

  onCallEnded(call: Call, outcome: Outcome, nowMs: number): void {
    for (const rule of this.#with.onCallEnded) rule.onCallEnded(call, outcome, nowMs);
  }

  onFailed(settled: Promise<void> | undefined): void {
    for (const rule of this.#all) rule.onFailed?.(settled);
  }

  onSettled(job: Job): void {
    for (const rule of this.#with.onSettled) rule.onSettled(job);
  }

  onReleased(job: Job): void {
    for (const rule of this.#with.onReleased) rule.onReleased(job);
  }

  onShareFailed(): void {
    for (const rule of this.#all) rule.onShareFailed?.();
  }

  skipDelays(): void {
    for (const rule of this.#all) rule.skipDelays?.();
  }
}
