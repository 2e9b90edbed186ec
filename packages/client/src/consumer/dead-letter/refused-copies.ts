import type { Clock } from "@pulsewire/protocol/internal";
import { fullName } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import { explainFault, isOperatorFault } from "../../faults/operator-faults.ts";
import type { Message } from "../../message.ts";
import { identityOf } from "../../message-identity.ts";

/** A message that is this late for its redelivery has gone to another instance, or was removed. */
const REDELIVERY_MARGIN_MS = 5000;
const MAX_RECORDS = 1000;

/** One attempt to store a message's retry or dead letter. */
export interface Copy {
  readonly kind: "retry" | "dead letter";
  readonly topic: string;
  /** The time until the message is redelivered, if the attempt fails. */
  readonly backoffMs: number;
  /** The delivery that is copied. */
  readonly delivery?: { readonly isLost: boolean };
}

interface Refusal {
  readonly copy: Copy;
  readonly error: PulsarError;
  readonly untilMs: number;
}

interface RefusedCopiesOptions {
  readonly clock: Clock;
  /** Returns the refusal that a topic's producer is still retrying. */
  readonly retriedRefusalOf: (topic: string) => PulsarError | undefined;
  /** Returns the messages that this instance is still working on, and that would need such a copy again. */
  readonly held?: (kind: Copy["kind"]) => readonly Message<unknown>[];
}

/**
 * Decides whether a consumer is stuck on a retry or dead letter that the broker refuses. It is, until the topic accepts
 * a copy, or the message is finished or no longer returns. An outage is no refusal.
 */
export class RefusedCopies {
  readonly #options: RefusedCopiesOptions;
  /** By message identity, which survives a trip through the retry topic. */
  readonly #refusals: Map<string, Refusal> = new Map();
  readonly #pending: Set<Copy> = new Set();
  #cleanUpAtMs = 0;

  constructor(options: RefusedCopiesOptions) {
    this.#options = options;
  }

  /** The reason and remedy, if the consumer is stuck. */
  get problem(): string | undefined {
    return this.problemOf(() => true);
  }

  /** Like {@link problem}, for the retry and dead letter topics that `counts` accepts. */
  problemOf(counts: (topic: string) => boolean): string | undefined {
    const { clock, retriedRefusalOf, held } = this.#options;
    // A producer that was attached before keeps reconnecting, so its send only fails when it times out.
    for (const copy of this.#pending) {
      const error = retriedRefusalOf(fullName(copy.topic));
      if (isOperatorFault(error) && counts(copy.topic)) return describe(copy, error);
    }
    if (this.#refusals.size === 0) return undefined;
    const nowMs = clock.monotonicNow();
    for (const { copy, error, untilMs } of this.#refusals.values()) {
      if (nowMs < untilMs && copy.delivery?.isLost !== true && counts(copy.topic)) return describe(copy, error);
    }
    for (const kind of ["dead letter", "retry"] as const) {
      for (const message of held?.(kind) ?? []) {
        const refusal = this.#refusals.get(identityOf(message));
        if (refusal?.copy.kind === kind && counts(refusal.copy.topic)) return describe(refusal.copy, refusal.error);
      }
    }
    return undefined;
  }

  /** Settles like `storing`. */
  async watch(message: Message<unknown>, copy: Copy, storing: Promise<void>): Promise<void> {
    this.#pending.add(copy);
    try {
      await storing;
    } catch (error) {
      this.#onFailed(message, copy, error);
      throw error;
    } finally {
      this.#pending.delete(copy);
    }
    for (const [id, refusal] of this.#refusals) if (refusal.copy.topic === copy.topic) this.#refusals.delete(id);
    if (copy.kind === "dead letter") this.onFinished(message);
  }

  /** Call once a message needs no copy any more. */
  onFinished(message: Message<unknown>): void {
    if (this.#refusals.size === 0) return;
    this.#refusals.delete(identityOf(message));
    // Identities are hashes, so records that no longer matter must not stay.
    const nowMs = this.#options.clock.monotonicNow();
    if (nowMs < this.#cleanUpAtMs) return;
    if (this.problem === undefined) this.#refusals.clear();
    this.#cleanUpAtMs = nowMs + REDELIVERY_MARGIN_MS;
  }

  #onFailed(message: Message<unknown>, copy: Copy, failure: unknown): void {
    const error = refusalIn(failure);
    if (error === undefined) return;
    const id = identityOf(message);
    const untilMs = this.#options.clock.monotonicNow() + copy.backoffMs + REDELIVERY_MARGIN_MS;
    this.#cleanUpAtMs = Math.max(this.#cleanUpAtMs, untilMs);
    this.#refusals.delete(id);
    this.#refusals.set(id, { copy, error, untilMs });
    if (this.#refusals.size > MAX_RECORDS) this.#refusals.delete(this.#refusals.keys().next().value ?? "");
  }
}

/** Returns the refusal behind a failed send. One that has timed out names it as its cause. */
export function refusalIn(failure: unknown): PulsarError | undefined {
  return [failure, (failure as Error | undefined)?.cause].find(isOperatorFault);
}

function describe({ kind, topic }: Copy, error: PulsarError): string {
  return `is stuck on a ${kind} that ${topic} refuses: ${explainFault(error)}`;
}
