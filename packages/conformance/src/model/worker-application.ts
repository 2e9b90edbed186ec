import { ok } from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { type Message, type MessageId, RetryLaterError, type Worker, type WorkerContext } from "@pulsewire/client";
import { type Application, RESULT } from "./application.ts";
import { ACK_TIMEOUT_MS, MAX_ATTEMPTS, workerOptions } from "./client-options.ts";
import type { Context } from "./context.ts";
import { codeOf } from "./failures.ts";
import type { Tracked } from "./model.ts";
import { isDisruptive, misbehaves, retryModeOf } from "./program.ts";
import type { Sender } from "./sender.ts";
import { type CloseMethod, CREATE_TIMEOUTS, type Service } from "./service.ts";
import { misbehave, UserCodeError } from "./user-code.ts";

type Attempt = Pick<WorkerContext<unknown>, "attempt" | "signal">;

const handlerStore = new AsyncLocalStorage<true>();
/** The worker that last started each message. */
const latestWorkers = new WeakMap<Tracked, WorkerApplication>();

/** A worker and its handler. Checks the worker's own promises, and reports deliveries to the model. */
export class WorkerApplication implements Application {
  interruption: (() => Promise<void>) | undefined;
  readonly #context: Context;
  readonly #service: Service;
  readonly #results: () => Sender | undefined;
  /** An inline retry passes the same message again. */
  readonly #delivered = new WeakMap<Message<unknown>, Tracked>();
  /** The signals of the calls that have neither ended nor been aborted. */
  readonly #running = new Set<AbortSignal>();
  /** With ordering, the message that each key or partition waits for. */
  readonly #unfinished = new Map<string, Message<unknown>>();
  #worker!: Worker;
  #nextStartMs = 0;
  #isClosed = false;
  #isStuck = false;
  readonly #misbehavioursBefore: number;

  private constructor(context: Context, service: Service, results: () => Sender | undefined) {
    this.#context = context;
    this.#service = service;
    this.#results = results;
    this.#misbehavioursBefore = context.userCode.misbehaviours;
  }

  /** @param results returns the producer for the handler's results */
  static async open(
    context: Context,
    service: Service,
    results: () => Sender | undefined,
  ): Promise<Application | undefined> {
    const application = new WorkerApplication(context, service, results);
    const options = workerOptions(context);
    const worker = await service.attempt(
      "createWorker",
      (call) =>
        context.program.worker.hasBatches
          ? service.client.createWorker(
              {
                ...options,
                batch: { maxMessages: 3, maxWaitMs: context.program.consumer.batchWaitMs },
                handler: (_, attempt) => application.#handle(attempt.messages, attempt),
              },
              call,
            )
          : service.client.createWorker(
              { ...options, handler: (_, attempt) => application.#handle([attempt.message], attempt) },
              call,
            ),
      CREATE_TIMEOUTS,
    );
    if (worker === undefined) return undefined;
    application.#observe(worker);
    return application;
  }

  get isBroken(): boolean {
    return this.#isStuck || this.#mayHaveSkipped;
  }

  start(): void {
    this.#worker.resume();
  }

  pause(): void {
    this.#worker.pause();
  }

  async stop(): Promise<void> {
    this.pause();
  }

  async close(how: CloseMethod): Promise<void> {
    const { model, fail } = this.#context;
    this.#service.receivers.delete(this.#worker);
    model.closing(how);
    await this.#service.closeWorker(this.#worker, how);
    model.fault("close");
    if (how === "inHandler") return;
    this.#isClosed = true;
    if (this.#running.size > 0) fail(new Error("a handler outlasts close(), and its signal has not aborted"));
  }

  /** Without ordering, a message that cannot be decrypted stays on the subscription for the next worker. */
  get #mayHaveSkipped(): boolean {
    const { program, userCode } = this.#context;
    if (program.worker.isOrdered) return false;
    return misbehaves(program, "keyReader") && userCode.misbehaviours > this.#misbehavioursBefore;
  }

  #observe(worker: Worker): void {
    const { model, program, log, check } = this.#context;
    this.#worker = worker;
    this.#service.receivers.add(worker);
    worker.on("stateChange", ({ state, error }) => {
      if (state !== "failed") return;
      this.#isStuck = true;
      check(() => model.failures.ofCall("the worker", error));
    });
    const retried = new WeakSet<MessageId>();
    worker.on("failed", ({ messageId, attempt, error }) => {
      log(`attempt ${attempt} of ${messageId.toString()} failed: ${String(error)}`);
      // The wait for a missing schema uses no attempts, and comes before the failure.
      if (attempt < MAX_ATTEMPTS && codeOf(error) !== "SCHEMA_SERIALIZATION") retried.add(messageId);
      else retried.delete(messageId);
      if (codeOf(error) === "SCHEMA_SERIALIZATION") check(() => model.schemaFailed((error as Error).cause));
    });
    worker.on("deadLetter", ({ messageId }) => {
      const isEarly = retried.has(messageId) && !misbehaves(program, "schema");
      check(() => ok(!isEarly, `${messageId.toString()} is a dead letter before its last attempt`));
      for (const [order, message] of this.#unfinished) {
        if (message.messageId === messageId) this.#unfinished.delete(order);
      }
    });
  }

  async #handle(messages: readonly Message<unknown>[], { attempt, signal }: Attempt): Promise<void> {
    const { model, program } = this.#context;
    const tracked = this.#begin(messages, attempt);
    const onFailed = (): void => {
      if (!this.#running.delete(signal)) return;
      for (const m of tracked) m.hasFailed = true;
      // A retry or dead letter that cannot be published also ends in a negative acknowledgement.
      const mayFailToCopy = program.client.memoryLimitBytes > 0 || program.steps.some(isDisruptive);
      if (retryModeOf(program) !== "nack" && !mayFailToCopy) return;
      for (const { messageId } of messages) model.redeliveries.requestLate(messageId);
    };
    this.#running.add(signal);
    signal.addEventListener("abort", () => {
      onFailed();
      if (codeOf(signal.reason) === "TIMEOUT") return;
      // The broker may give a lost message to another worker.
      for (const m of tracked) if (latestWorkers.get(m) === this) latestWorkers.delete(m);
    });
    const onOverdue = (): void => {
      for (const { messageId } of messages) model.redeliveries.requestLate(messageId);
    };
    const canBeOverdue = program.protections?.hasAckTimeout && !program.worker.isOrdered;
    const timer = canBeOverdue ? setTimeout(onOverdue, ACK_TIMEOUT_MS - 1) : undefined;
    try {
      await this.#work(messages, tracked);
    } catch (error) {
      onFailed();
      const delayMs = program.protections?.chosenDelayMs;
      throw delayMs === undefined ? error : new RetryLaterError(String(error), delayMs);
    } finally {
      clearTimeout(timer);
    }
    if (!this.#running.delete(signal)) return;
    // The worker asks for a message again if the receipt of its acknowledgement times out.
    const mayLoseReceipt = program.consumer.ackReceipt && program.steps.some(isDisruptive);
    for (const { messageId } of mayLoseReceipt ? messages : []) model.redeliveries.requestLate(messageId);
    for (const m of tracked) model.processed(m);
    for (const message of messages) this.#unfinished.delete(this.#orderOf(message));
  }

  async #work(messages: readonly Message<unknown>[], tracked: readonly Tracked[]): Promise<void> {
    const { program, userCode } = this.#context;
    const { workMs, forwards, onFailure } = program.consumer;
    if (workMs > 0) await sleep(workMs);
    const how = userCode.next("handler");
    this.#isStuck ||= how === "hangs" && program.worker.handlerTimeoutMs === 0;
    await misbehave(how);
    const { interruption } = this;
    this.interruption = undefined;
    await interruption?.();
    const failing = tracked.find((m) => m.spec.fails && (onFailure === "deadLetter" || !m.hasFailed));
    if (failing !== undefined && onFailure !== "none") throw new UserCodeError(`#${failing.n} failed`);
    for (const [index, m] of forwards ? tracked.entries() : []) {
      const results = this.#results();
      if (results === undefined) throw new UserCodeError("the producer for results is not open");
      await results.send(RESULT, undefined, { m, id: (messages[index] as Message<unknown>).messageId }, true);
    }
  }

  /** The worker would take a broken guarantee for an error of the handler, so this also fails the program. */
  #begin(messages: readonly Message<unknown>[], attempt: number): Tracked[] {
    const { model, program, environment, log, fail } = this.#context;
    const { maxMessagesPerSecond, isOrdered } = program.worker;
    const isByKey = program.consumer.type === "Key_Shared";
    try {
      ok(!this.#isClosed && !this.#worker.isPaused, "a handler was called while the worker is closed or paused");
      ok(this.#running.size < program.consumer.concurrency, "too many handlers are running");
      ok(attempt === 1 || messages.length === 1, "a retry does not run alone");
      ok(handlerStore.getStore() === undefined, "a handler inherits the async context of another");
      handlerStore.enterWith(true);
      const earlyMs = this.#nextStartMs - performance.now();
      ok(earlyMs <= environment.toleranceMs, `a handler starts ${earlyMs} ms before the rate limit allows it`);
      this.#nextStartMs = performance.now() + (1000 * messages.length) / (maxMessagesPerSecond ?? Infinity);
      if (this.#mayHaveSkipped) model.passedOver();
      return messages.map((message) => {
        log(`a worker got #${message.properties["n"]} as ${message.messageId.toString()}, attempt ${attempt}`);
        const blocker = this.#unfinished.get(this.#orderOf(message)) ?? message;
        // After a reconnect, the broker starts again with its oldest message.
        const isNext = !message.messageId.isAfter(blocker.messageId) || !this.#blocks(blocker, message);
        ok(isNext, `#${message.properties["n"]} overtakes the unfinished #${blocker.properties["n"]}`);
        if (isOrdered && (message.key !== undefined || !isByKey)) this.#unfinished.set(this.#orderOf(message), message);
        const m = this.#delivered.get(message) ?? model.received(message);
        this.#delivered.set(message, m);
        latestWorkers.set(m, this);
        return m;
      });
    } catch (violation) {
      fail(violation);
      throw violation;
    }
  }

  #blocks(message: Message<unknown>, later: Message<unknown>): boolean {
    const { program, model } = this.#context;
    const m = this.#delivered.get(message);
    if (m?.state !== "received") return false;
    const mayMoveAlone =
      program.consumer.type === "Key_Shared" && !model.areRoutedTogether(message.messageId, later.messageId);
    return !mayMoveAlone || latestWorkers.get(m) === this;
  }

  /** Names the sequence in which an ordered worker must finish the message. */
  #orderOf({ topic, key }: Message<unknown>): string {
    return this.#context.program.consumer.type === "Key_Shared" ? `${topic} ${key}` : topic;
  }
}
