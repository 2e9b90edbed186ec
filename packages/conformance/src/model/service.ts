import { ok } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type CallOptions, PulsarClient, type Transaction, type Worker } from "@pulsewire/client";
import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";
import { Aborted, inStages, type Limit } from "./calls.ts";
import { clientOptions } from "./client-options.ts";
import type { Context } from "./context.ts";
import type { ModelTransaction } from "./model.ts";
import type { StepOf } from "./program.ts";

export type CloseMethod = StepOf<"close">["how"];

interface Closable {
  close(options: CallOptions & { readonly drain?: boolean }): Promise<void>;
}

/** As in the Java client, each stage has the timeout: finding the partitions, attaching, and closing after a failure. */
export const CREATE_TIMEOUTS = 3;

/** How long a limited close may drain. */
const DRAIN_MS = 20;

/** A worker that stops draining still has this long to send its acknowledgements. */
const WORKER_DISCONNECT_MS = 1000;

/** One client, from its creation to its close. Checks what it holds on to. */
export class Service {
  readonly client: PulsarClient;
  /** Its open consumers, readers and table views. */
  readonly receivers: Set<{ readonly state: string }> = new Set();
  readonly #context: Context;
  readonly #serviceUrl: string;
  /** Each pending timer's delay, and whether it keeps the process alive. */
  readonly #timers = new Map<Timer | undefined, { readonly ms: number; readonly keepsProcess: boolean }>();

  constructor(context: Context, serviceUrl: string) {
    this.#context = context;
    this.#serviceUrl = serviceUrl;
    const clock: Clock = {
      ...systemClock,
      setTimeout: (fire, ms, keepsProcess = false) => {
        const timer = systemClock.setTimeout(
          () => {
            this.#timers.delete(timer);
            fire();
          },
          ms,
          keepsProcess,
        );
        this.#timers.set(timer, { ms, keepsProcess });
        return timer;
      },
      clearTimeout: (timer) => {
        this.#timers.delete(timer);
        systemClock.clearTimeout(timer);
      },
    };
    this.client = new PulsarClient(clientOptions(context, serviceUrl), { clock, random: context.environment.random });
  }

  get isOpen(): boolean {
    return this.client.state === "open";
  }

  /** Makes a call that must end within the operation timeout. */
  call<T>(name: string, call: (options: CallOptions) => Promise<T>, timeouts = 1): Promise<T> {
    const { calls, program } = this.#context;
    const { operationTimeoutMs } = program.client;
    return calls.run(this, name, inStages(operationTimeoutMs, timeouts * operationTimeoutMs), call);
  }

  /** Like {@link call}, but resolves with undefined if the call rejects for a reason that the model knows. */
  attempt<T>(name: string, call: (options: CallOptions) => Promise<T>, timeouts?: number): Promise<T | undefined> {
    return this.call(name, call, timeouts).catch((error: unknown) => {
      this.#context.log(`${name} failed: ${String(error)}`);
      this.#context.model.failures.ofCall(name, error);
      return undefined;
    });
  }

  /** Starts to track a transaction that the client has just created. */
  track({ id }: Transaction, calledAt: number): ModelTransaction {
    return this.#context.model.transactionBegan(`${id.mostSigBits}:${id.leastSigBits}`, calledAt);
  }

  /** Closes a producer, consumer or reader. Only a producer has `drain: false`, and none has a timeout. */
  async closePart(name: string, part: Closable, how: CloseMethod, limit: Limit): Promise<void> {
    const { calls, program } = this.#context;
    const { operationTimeoutMs } = program.client;
    this.#closing(name, how);
    if (how === "force" && name === "producer") {
      // The sends reject at once, but the call still waits for the response to CLOSE_PRODUCER.
      return await calls.watch(this, "forced close", operationTimeoutMs, part.close({ drain: false }));
    }
    if (how === "signal" || how === "timeout") {
      await calls
        .watch(
          this,
          `aborted close of a ${name}`,
          DRAIN_MS,
          part.close({ signal: abortSoon(this.#context.environment.random) }),
        )
        .catch((error: unknown) => {
          if (!(error instanceof Aborted)) throw error;
        });
    }
    await calls.watch(this, `closing a ${name}`, limit, part.close({}));
  }

  async closeWorker(worker: Worker, how: CloseMethod): Promise<void> {
    const { calls, program } = this.#context;
    const watch = (limitMs: number, closed: Promise<void>) =>
      calls.watch(this, `worker.close (${how})`, this.#closeLimit(limitMs, WORKER_DISCONNECT_MS), closed);
    this.#closing("worker", how);
    await closeAs(this.#context, how, worker, watch, 3 * program.client.operationTimeoutMs);
  }

  async close(how: CloseMethod): Promise<void> {
    const { calls, program, environment } = this.#context;
    const { client } = this;
    const { operationTimeoutMs, sendTimeoutMs } = program.client;
    const watch = (limitMs: number, closed: Promise<void>) =>
      calls.watch(this, `client.close (${how})`, this.#closeLimit(limitMs), closed);
    this.#closing("client", how);
    // Listeners, sends, acknowledgements, CLOSE commands and transactions can each take their timeout.
    await closeAs(this.#context, how, client, watch, sendTimeoutMs + 5 * operationTimeoutMs);
    await sleep(1);
    const left = [
      ...[...this.#timers.values()].map(({ ms }) => `a timer of ${ms} ms`),
      ...(environment.simulation?.countSocketsTo(this.#serviceUrl) ? ["a socket"] : []),
      ...(environment.simulation?.countJobs() ? ["a compression job"] : []),
      ...(await calls.stillPendingOn(this)),
    ];
    ok(left.length === 0, `left after close(): ${left.join(", ")}`);
  }

  /** Fails the program if Node would exit now, although a consumer or reader is open. */
  checkAlive(): void {
    if (!this.isOpen || this.#context.environment.simulation?.countSocketsTo(this.#serviceUrl) !== 0) return;
    for (const { keepsProcess } of this.#timers.values()) if (keepsProcess) return;
    for (const { state } of this.receivers) {
      if (state === "failed" || state === "closed" || state === "closing") continue;
      this.#context.fail(new Error(`the process would exit, although a consumer or reader is ${state}`));
    }
  }

  #closeLimit(totalMs: number, extraMs = 0): Limit {
    return inStages(Math.min(totalMs, this.#context.program.client.operationTimeoutMs) + extraMs, totalMs + extraMs);
  }

  #closing(name: string, how: CloseMethod): void {
    this.#context.log(`closing a ${name} (${how})`);
    this.#context.model.failures.closing();
  }
}

/** @param drainLimitMs the time limit of a close without options */
async function closeAs(
  { environment }: Context,
  how: CloseMethod,
  target: PulsarClient | Worker,
  watch: (limitMs: number, closed: Promise<void>) => Promise<void>,
  drainLimitMs: number,
): Promise<void> {
  if (how === "force") await watch(0, target.close({ drain: false }));
  else if (how === "timeout") await watch(DRAIN_MS, target.close({ timeoutMs: DRAIN_MS }));
  else if (how === "signal") await watch(DRAIN_MS, target.close({ signal: abortSoon(environment.random) }));
  else if (how === "drainThenForce") {
    await Promise.all([watch(DRAIN_MS, target.close()), sleep(DRAIN_MS).then(() => target.close({ drain: false }))]);
  } else await watch(drainLimitMs, target.close());
}

function abortSoon(random: () => number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new Aborted()), DRAIN_MS * random() ** 2);
  return controller.signal;
}
