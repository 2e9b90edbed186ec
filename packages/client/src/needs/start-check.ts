import { domainOf, reportEach, type Timer, waitFor, withoutDomain } from "@pulsewire/protocol/internal";
import { RECHECK_WAIT_MS } from "../core/callers.ts";
import type { ClientContext, Closable } from "../core/client-context.ts";
import { PulsarError } from "../errors.ts";
import { failureReasonOf } from "../faults/failure-reason.ts";
import { isOperatorFault, refusesCredentials } from "../faults/operator-faults.ts";
import { retry } from "../session/retry.ts";
import { Limiter } from "../util/limiter.ts";
import { inRootContext } from "../util/root-context.ts";
import { nextTurn } from "../util/sleep.ts";
import { Inspection, type Missing, withBothGrants } from "./inspection.ts";
import { isTopicNeed, type Need } from "./needs.ts";

/** A registered symbol, because the client may come from another copy of this package. */
export const START_CHECK: unique symbol = Symbol.for("pulsewire.client.startCheck");

/** The parts that start within this time of each other share one warning. */
const QUIET_MS = 1000;
/** How long a need is retried in one run, and the pause before the next run. */
const RETRY_MS = 5000;
const CONCURRENCY = 8;

const REMEDY = 'Run "pulsewire apply", or ask an administrator';

/** A reason why the instance is not ready. */
export interface StartProblem {
  readonly topic: string;
  /** The code of the error that it would cause, or `UNCHECKED`. */
  readonly code: string;
  readonly text: string;
}

export interface StartCheckSources {
  readonly context: ClientContext;
  readonly closing: AbortSignal;
  hasCredentials(): boolean;
  attachments(): readonly Closable[];
}

interface Entry {
  readonly need: Need;
  readonly isThorough: boolean;
  /** Undefined until the broker has answered. */
  missing: readonly Missing[] | undefined;
  error: unknown;
}

/**
 * Checks what a client's parts need, until each need has been met once. A later refusal would make every instance
 * unready at once.
 */
export class StartCheck {
  readonly #sources: StartCheckSources;
  readonly #unmet: Set<Entry> = new Set();
  readonly #reported: Set<string> = new Set();
  /** The latest part's own topic in each namespace. */
  readonly #consumed: Map<string, string> = new Map();
  #running: Promise<void> = Promise.resolve();
  #queued: Promise<void> | undefined;
  #timer: Timer | undefined;

  constructor(sources: StartCheckSources) {
    this.#sources = sources;
    sources.closing.addEventListener("abort", () => sources.context.clock.clearTimeout(this.#timer));
  }

  /**
   * Checks the needs soon. Returns a function that withdraws them.
   *
   * @param isThorough also checks a cluster that looks open: one that creates topics for a client without credentials
   */
  add(needs: readonly Need[], isThorough = false): () => void {
    const entries = needs.map((need): Entry => ({ need, isThorough, missing: undefined, error: undefined }));
    for (const entry of entries) this.#unmet.add(entry);
    for (const { topic, actions } of needs.filter(isTopicNeed)) {
      const isRead = actions?.join() === "consume" && domainOf(topic) === "persistent";
      if (isRead) this.#consumed.set(withoutDomain(topic).split("/", 2).join("/"), topic);
    }
    if (entries.length > 0) this.#runAfter(QUIET_MS);
    return () => {
      for (const entry of entries) this.#unmet.delete(entry);
      if (this.#unmet.size === 0) this.#sources.context.clock.clearTimeout(this.#timer);
    };
  }

  /** Prints the warning at once if the error may be one of several, because a failed start often ends the process. */
  async explain(error: unknown): Promise<void> {
    if (!isOperatorFault(error) || refusesCredentials(error)) return;
    await this.check(RETRY_MS);
    // Node prints a process warning in a later tick.
    await nextTurn();
  }

  /** Checks again, and returns what is missing or unchecked. A slower check continues. Never rejects. */
  async check(timeoutMs: number = RECHECK_WAIT_MS): Promise<StartProblem[]> {
    if (this.#unmet.size === 0) return [];
    await waitFor(this.#run(), { clock: this.#sources.context.clock, timeoutMs, onTimeout: Error }).catch(() => {});
    return [...new Map([...this.#unmet].flatMap(problemsOf).map((problem) => [problem.text, problem])).values()];
  }

  #runAfter(delayMs: number): void {
    const { context, closing } = this.#sources;
    context.clock.clearTimeout(this.#timer);
    if (!closing.aborted) this.#timer = inRootContext(() => context.clock.setTimeout(() => void this.#run(), delayMs));
  }

  /** A running check may not have seen the latest needs or grants, so another follows it. */
  #run(): Promise<void> {
    this.#queued ??= this.#running.then(() => {
      this.#queued = undefined;
      return inRootContext(() => this.#inspectAll());
    });
    this.#running = this.#queued;
    return this.#queued;
  }

  async #inspectAll(): Promise<void> {
    const { context, closing } = this.#sources;
    context.clock.clearTimeout(this.#timer);
    const entries = [...this.#unmet];
    const inspection = new Inspection(context, closing, {
      isSubscribed: (partition, name) => this.#isSubscribed(partition, name),
      consumedIn: (namespace) => this.#consumed.get(namespace),
    });
    const limiter = new Limiter(CONCURRENCY);
    const inspect = async (entry: Entry): Promise<readonly Missing[] | undefined> => {
      await limiter.acquire(1);
      const options = { ...context, timeoutMs: RETRY_MS, signal: closing };
      try {
        return await retry(() => this.#inspect(entry, inspection), options);
      } catch (error) {
        entry.error = error;
        return undefined;
      } finally {
        limiter.release(1);
      }
    };
    const results = await Promise.all(entries.map(inspect));
    for (const [index, entry] of entries.entries()) {
      entry.missing = results[index] ?? entry.missing;
      if (entry.missing?.length === 0) this.#unmet.delete(entry);
    }
    if (closing.aborted) return;
    this.#warn();
    const isPending = ({ missing, error }: Entry): boolean => missing === undefined && !refusesCredentials(error);
    if (entries.some((entry) => this.#unmet.has(entry) && isPending(entry))) this.#runAfter(RETRY_MS);
  }

  async #inspect(entry: Entry, inspection: Inspection): Promise<readonly Missing[]> {
    if (!this.#unmet.has(entry)) return [];
    // One lookup spares the brokers of tests and development the other requests.
    const mayBeOpen = !entry.isThorough && !this.#sources.hasCredentials();
    return mayBeOpen && (await inspection.isCreatedOnUse(entry.need)) ? [] : await inspection.missingOf(entry.need);
  }

  #isSubscribed(partition: string, name: string): boolean {
    return this.#sources
      .attachments()
      .some(
        (each) => each.subscription === name && each.state === "ready" && each.statistics().partitions.has(partition),
      );
  }

  #warn(): void {
    const texts = [...new Set([...this.#unmet].flatMap(({ missing = [] }) => missing.map(({ text }) => text)))];
    if (texts.every((text) => this.#reported.has(text))) return;
    for (const text of texts) this.#reported.add(text);
    const message = `the cluster lacks what this service needs: ${withBothGrants(texts).join("; ")}. ${REMEDY}`;
    reportEach(this.#sources.context.logger, "warn", "PULSEWIRE_CLUSTER_NOT_PREPARED", message);
  }
}

function problemsOf({ need, missing, error }: Entry): StartProblem[] {
  if (missing !== undefined) return missing.map((each) => ({ ...each, text: `the cluster lacks ${each.text}` }));
  const topic = isTopicNeed(need) ? need.topic : need.namespace;
  // The same text for all needs, so that it is listed once.
  if (refusesCredentials(error))
    return [{ topic, code: "UNCHECKED", text: `nothing is checked yet: ${failureReasonOf(error)}` }];
  const reason = PulsarError.isPulsarError(error) ? `: ${failureReasonOf(error)}` : "";
  return [{ topic, code: "UNCHECKED", text: `${topic} is not checked yet${reason}` }];
}

/** Returns undefined for a mock, or a client of an older release. */
export function startCheckOf(client: object): StartCheck | undefined {
  return (client as { readonly [START_CHECK]?: StartCheck })[START_CHECK];
}
