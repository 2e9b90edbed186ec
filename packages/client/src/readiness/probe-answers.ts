import { type Clock, systemClock } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
import type { OperatorLog } from "../faults/operator-log.ts";
import type { ReadinessReport } from "../monitoring/health-report.ts";

/** A reason why a probe fails. */
export interface Reason {
  /** For the answer. */
  readonly code: string;
  /** For the log. It may name topics, subscriptions and brokers. */
  readonly text: string;
}

/** Every instance passes through these, so only one that stays there is worth a line. */
const PASSING = ["UNCHECKED", "STARTING"];
const PASSING_MS = 5000;
/** The log's limit on repeats may have dropped the last line, and nothing else has the reasons. */
const REPEAT_MS = 60_000;
/** One fault can affect every topic of an instance. */
const MAX_LOGGED_REASONS = 20;

/** Answers one probe. Anyone may call it, so the answer has only codes, and the log gets the reasons. */
export class ProbeAnswers {
  readonly #failure: string;
  readonly #log: OperatorLog;
  readonly #clock: Clock;
  #printed: { readonly text: string; readonly untilMs: number } | undefined;
  #failingSinceMs: number | undefined;

  /** @param failure starts the line, such as "the instance is not ready" */
  constructor(failure: string, log: OperatorLog, clock: Clock = systemClock) {
    this.#failure = failure;
    this.#log = log;
    this.#clock = clock;
  }

  /** Returns each code once. */
  answer(reasons: readonly Reason[]): string[] {
    const codes = [...new Set(reasons.map(({ code }) => code))];
    if (codes.length === 0) {
      this.#printed = this.#failingSinceMs = undefined;
      return codes;
    }
    const nowMs = this.#clock.monotonicNow();
    this.#failingSinceMs ??= nowMs;
    const isPassing = codes.every((code) => PASSING.includes(code)) && nowMs < this.#failingSinceMs + PASSING_MS;
    const texts = [...new Set(reasons.map((reason) => reason.text))];
    const omitted = texts.splice(MAX_LOGGED_REASONS).length;
    const text = [...texts, ...(omitted > 0 ? [`and ${omitted} more`] : [])].join("; ");
    if (isPassing || (text === this.#printed?.text && nowMs < this.#printed.untilMs)) return codes;
    this.#printed = { text, untilMs: nowMs + REPEAT_MS };
    this.#log.failure("failed probe", "PULSEWIRE_NOT_READY", this.#failure, text, { level: "warn" });
    return codes;
  }
}

/** `clusterError` is not enumerable, so that a server can answer with the whole report. */
export function readinessReport(problems: readonly string[], clusterError?: PulsarError): ReadinessReport {
  const report = { isReady: problems.length === 0, problems, clusterError };
  return Object.defineProperty(report, "clusterError", { enumerable: false });
}
