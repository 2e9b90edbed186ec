import { ok } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, type Message, MessageId } from "@pulsewire/client";
import { type Application, RESULT } from "./application.ts";
import { inStages } from "./calls.ts";
import { BATCH_MESSAGES, consumerOptions } from "./client-options.ts";
import type { Context } from "./context.ts";
import { codeOf } from "./failures.ts";
import type { Tracked } from "./model.ts";
import { isScalable, misbehaves, pollIntervalMs } from "./program.ts";
import type { OpenTransaction, Sender } from "./sender.ts";
import { type CloseMethod, CREATE_TIMEOUTS, type Service } from "./service.ts";
import { inTransaction } from "./transactions.ts";
import { misbehave, UserCodeError } from "./user-code.ts";

interface Delivery {
  readonly message: Message<unknown>;
  readonly m: Tracked;
}

/** One consumer and its handler. It handles messages as the program says and reports them to the model. */
export class ConsumerApplication implements Application {
  consumer!: Consumer<unknown>;
  interruption: (() => Promise<void>) | undefined;
  isBroken = false;
  readonly #context: Context;
  readonly #service: Service;
  readonly #results: () => Sender | undefined;
  #running: { readonly stop: AbortController; readonly done: Promise<unknown> } | undefined;
  /** Holds listener calls back while the application is stopped. */
  #gate: { readonly opened: Promise<void>; readonly open: () => void } | undefined;
  /** The messages whose listener calls are running. */
  readonly #listening = new Set<Message<unknown>>();
  #failures = 0;
  #onHung: () => void = () => {};
  readonly #hung = new Promise<void>((resolve) => {
    this.#onHung = resolve;
  });

  private constructor(context: Context, service: Service, results: () => Sender | undefined) {
    this.#context = context;
    this.#service = service;
    this.#results = results;
  }

  /** @param results returns the producer for the handler's results */
  static async open(
    context: Context,
    service: Service,
    results: () => Sender | undefined,
    consumerName?: string,
  ): Promise<Application | undefined> {
    const { receiving, concurrency } = context.program.consumer;
    const application = new ConsumerApplication(context, service, results);
    const options = {
      ...consumerOptions(context),
      consumerName,
      ...(receiving === "listener" && {
        listenerConcurrency: concurrency,
        messageListener: (message: Message<unknown>, consumer: Consumer<unknown>) =>
          application.#listen(message, consumer),
      }),
    };
    const { misbehaviours } = context.userCode;
    const consumer = await service.attempt(
      "subscribe",
      (call) => service.client.subscribe(options, call),
      CREATE_TIMEOUTS,
    );
    if (consumer === undefined) return undefined;
    application.#observe(consumer);
    // A partition that attached early may have reported an unreadable message before there was an event listener.
    if (misbehaves(context.program, "keyReader") && context.userCode.misbehaviours > misbehaviours) {
      context.model.passedOver();
      application.isBroken = true;
    }
    application.start();
    return application;
  }

  start(): void {
    const { receiving, concurrency } = this.#context.program.consumer;
    if (!this.#isOpen) return;
    this.consumer.resume();
    this.openGate();
    if (receiving === "listener" || this.#running !== undefined) return;
    const stop = new AbortController();
    const loops = Array.from({ length: concurrency }, () => this.#receive(stop.signal));
    this.#running = { stop, done: Promise.all(loops).catch((error: unknown) => this.#context.fail(error)) };
  }

  pause(): void {
    this.consumer.pause();
  }

  /** Resolves once the messages already received are handled. A listener only stops at its next call. */
  async stop(): Promise<void> {
    if (this.#gate === undefined && this.#isOpen) {
      let open = (): void => {};
      const opened = new Promise<void>((resolve) => {
        open = resolve;
      });
      this.#gate = { opened, open };
    }
    const running = this.#running;
    running?.stop.abort();
    await Promise.race([running?.done, this.#hung]);
    if (this.#running === running) this.#running = undefined;
  }

  openGate(): void {
    this.#gate?.open();
    this.#gate = undefined;
  }

  async close(how: CloseMethod): Promise<void> {
    const { model, program } = this.#context;
    this.openGate();
    this.#service.receivers.delete(this.consumer);
    model.closing(how);
    // Listeners, acknowledgements and the CLOSE command can each take the operation timeout.
    const { operationTimeoutMs } = program.client;
    await this.#service.closePart("consumer", this.consumer, how, inStages(operationTimeoutMs, 3 * operationTimeoutMs));
    model.fault("close");
  }

  get #isOpen(): boolean {
    return this.#service.isOpen && this.#service.receivers.has(this.consumer) && this.consumer.state !== "failed";
  }

  #observe(consumer: Consumer<unknown>): void {
    const { model, program, log, fail } = this.#context;
    const onFailure = (name: string, error: unknown): void => {
      log(`${name}: ${String(error)}`);
      this.isBroken = true;
      this.#context.check(() => model.failures.ofCall(name, error));
    };
    this.consumer = consumer;
    this.#service.receivers.add(consumer);
    consumer.on("topicFailed", ({ error }) => onFailure("a topic of the consumer", error));
    consumer.on("stateChange", ({ state, error }) => state === "failed" && onFailure("the consumer", error));
    consumer.on("unreadableMessage", ({ messageId, error, isAcknowledged }) => {
      log(`${messageId.toString()} is unreadable: ${String(error)}`);
      if (program.producers.some(({ encryption }) => encryption === "unreadable")) return;
      if (isAcknowledged || !misbehaves(program, "keyReader")) return fail(error);
      // Only the next consumer asks the key reader again.
      model.passedOver();
      this.isBroken = true;
    });
    consumer.on("chunksDiscarded", ({ reason, messageIds, isAcknowledged }) => {
      log(`chunks ${reason}, ${isAcknowledged ? "acknowledged" : "released"}: ${messageIds.join()}`);
      if (!isAcknowledged) model.chunksReleased(messageIds);
    });
  }

  async #listen(message: Message<unknown>, consumer: Consumer<unknown>): Promise<void> {
    this.consumer = consumer;
    if (message.properties === undefined) {
      // An interceptor has replaced it with an unusable copy, so the client must redeliver the original.
      this.#context.model.passedOver();
      throw new UserCodeError("the message is incomplete");
    }
    try {
      const { concurrency, type } = this.#context.program.consumer;
      const isSameKey = ({ key, topic }: Message<unknown>) =>
        key !== undefined && key === message.key && topic === message.topic;
      ok(type !== "Key_Shared" || ![...this.#listening].some(isSameKey), "two listener calls have the same key");
      ok(this.#listening.add(message).size <= concurrency, "too many listener calls are running");
      const deliveries = this.#report([message]);
      await this.#gate?.opened;
      await this.#handle(deliveries);
    } catch (error) {
      // The client negatively acknowledges the message.
      if (error instanceof UserCodeError) throw error;
      this.#context.fail(error);
    } finally {
      this.#listening.delete(message);
    }
  }

  async #receive(signal: AbortSignal): Promise<void> {
    const { consumer } = this;
    const { program, model, calls } = this.#context;
    const { ack, receiving, batchWaitMs } = program.consumer;
    const iterator = receiving === "iterator" ? consumer.messages({ signal }) : undefined;
    const timeoutMs = receiving === "receiveWithTimeout" ? pollIntervalMs(program) : undefined;
    const next = async (): Promise<Message<unknown>[] | undefined> => {
      if (ack === "list") return await consumer.batchReceive({ signal });
      if (iterator === undefined) return [await consumer.receive({ signal, timeoutMs })];
      const { done, value } = await iterator.next();
      return done ? undefined : [value];
    };
    let pending: ReturnType<typeof next> | undefined;
    signal.addEventListener("abort", () => {
      if (pending !== undefined) calls.watch(this.#service, "aborted receive", 0, pending).catch(() => {});
    });
    for (let idleRounds = 0; !signal.aborted;) {
      let messages: Message<unknown>[] | undefined;
      const limitMs = ack === "list" ? batchWaitMs : (timeoutMs ?? Number.POSITIVE_INFINITY);
      const dueMs = performance.now() + limitMs;
      const isEarly = (): boolean => model.isUndisturbed && !signal.aborted && performance.now() < dueMs - 1;
      try {
        pending = calls.watch(this.#service, "receive", limitMs, next());
        messages = await pending;
      } catch (error) {
        ok(codeOf(error) !== "TIMEOUT" || !isEarly(), "receive() timed out early");
        if (timeoutMs !== undefined && codeOf(error) === "TIMEOUT" && this.#isOpen) continue;
        if (error !== signal.reason && codeOf(error) !== "TIMEOUT") model.failures.ofCall("receive", error);
      }
      if (messages === undefined) return;
      ok(messages.length <= BATCH_MESSAGES, `batchReceive() returned ${messages.length} messages`);
      const isFull = ack !== "list" || messages.length >= Math.min(BATCH_MESSAGES, program.consumer.queueSize);
      ok(isFull || !isEarly(), "batchReceive() returned before it was full or due");
      // An idle application polls less and less often, which keeps long waits cheap.
      idleRounds = messages.length === 0 ? idleRounds + 1 : 0;
      if (idleRounds > 2) await sleep(Math.min(2 ** idleRounds, 2 * pollIntervalMs(program)));
      await this.#handle(this.#report(messages)).catch((error: unknown) => {
        if (!(error instanceof UserCodeError)) throw error;
        consumer.negativeAcknowledge(messages);
      });
    }
  }

  #report(messages: readonly Message<unknown>[]): Delivery[] {
    const { program, model, log } = this.#context;
    // On a loaded machine, any message can run into the timeout.
    if (program.consumer.hasAckTimeout) for (const { messageId } of messages) model.redeliveries.request(messageId);
    return messages.map((message) => {
      log(`${this.consumer.name} received #${message.properties["n"]} as ${message.messageId.toString()}`);
      return { message, m: model.received(message) };
    });
  }

  async #handle(deliveries: readonly Delivery[]): Promise<void> {
    const { program, model, userCode } = this.#context;
    const { ack, onFailure, workMs, forwards } = program.consumer;
    if (deliveries.length === 0) return;
    if (workMs > 0) await sleep(workMs);
    const how = userCode.next("handler");
    if (how !== undefined) {
      for (const { message } of deliveries) model.redeliveries.requestLate(message.messageId);
      // A later cumulative acknowledgement covers a message whose handler threw or hangs.
      if (how !== "isSlow" && ack === "cumulative") for (const { m } of deliveries) model.processed(m);
      if (how === "hangs") {
        this.isBroken = true;
        this.#onHung();
      }
      await misbehave(how);
    }
    const { interruption } = this;
    this.interruption = undefined;
    if (interruption !== undefined) await interruption();
    const succeeded: Delivery[] = [];
    for (const { message, m } of deliveries) {
      if (m.spec.fails && onFailure !== "none" && (!m.hasFailed || onFailure === "deadLetter")) {
        m.hasFailed = true;
        await this.#reject(message).catch((error: unknown) => this.#recover([message], error));
      } else succeeded.push({ message, m });
    }
    const list = succeeded.map(({ message }) => message);
    const acknowledged = this.#acknowledge(succeeded).then(
      () => this.#context.check(() => succeeded.map(({ m }) => model.acknowledgementResolved(m))),
      (error: unknown) => this.#recover(list, error),
    );
    if (ack === "transaction" || forwards) await acknowledged;
    for (const { m } of succeeded) model.processed(m);
    // An abort redelivers at once, so a long fault would otherwise cause thousands of attempts.
    if (this.#failures > 3) await sleep(Math.min(this.#failures ** 2, 500));
  }

  async #acknowledge(deliveries: readonly Delivery[]): Promise<void> {
    const { consumer } = this;
    const { ack, forwards, workMs } = this.#context.program.consumer;
    const messages = deliveries.map(({ message }) => message);
    const [message] = messages;
    if (message === undefined) return;
    if (forwards && ack !== "transaction") await this.#forward(deliveries);
    switch (ack) {
      case "message":
        return await this.#watch("acknowledge", consumer.acknowledge(message));
      case "id": {
        const stored = MessageId.fromBytes(message.messageId.toBytes()).withTopic(message.topic);
        return await this.#watch("acknowledge", consumer.acknowledge(stored));
      }
      case "list":
        return await this.#watch("acknowledge", consumer.acknowledge(messages));
      case "cumulative":
        return await this.#watch("acknowledgeCumulative", consumer.acknowledgeCumulative(message));
      case "transaction": {
        const timer = this.#expectAbortAtTimeout(message);
        return await inTransaction(this.#context, this.#service, async (transaction) => {
          if (forwards) await this.#forward(deliveries, transaction);
          await this.#watch(
            "acknowledge in a transaction",
            consumer.acknowledge(message, { transaction: transaction.real }),
            2,
          );
          if (workMs > 0) await sleep(workMs);
        }).finally(() => clearTimeout(timer));
      }
    }
  }

  /** On a loaded machine, the broker can abort an overdue transaction and redeliver its message before the commit fails. */
  #expectAbortAtTimeout({ messageId }: Message<unknown>): NodeJS.Timeout | undefined {
    const { program, model } = this.#context;
    if (program.broker === "simulated") return undefined;
    return setTimeout(() => model.redeliveries.request(messageId), program.client.transactionTimeoutMs);
  }

  async #forward(deliveries: readonly Delivery[], transaction?: OpenTransaction): Promise<void> {
    // A listener that has closed the client itself is no longer waited for.
    const isAwaited = this.#context.program.consumer.receiving === "listener";
    for (const { m, message } of deliveries) {
      const results = this.#results();
      if (results === undefined) throw new UserCodeError("the producer for results is not open");
      await results.send(RESULT, transaction, { m, id: message.messageId }, isAwaited);
    }
  }

  async #reject(message: Message<unknown>): Promise<void> {
    const { consumer } = this;
    const { model, program } = this.#context;
    const { onFailure } = program.consumer;
    const copy = (name: string, call: Parameters<Service["call"]>[1]) =>
      this.#context.calls.run(this.#service, name, COPY_MS + 2 * program.client.operationTimeoutMs, call);
    if (onFailure === "retry")
      return void (await copy("reconsumeLater", (call) => consumer.reconsumeLater(message, 50, call)));
    const isStream = isScalable(program) && program.consumer.type !== "Shared";
    if (onFailure === "deadLetter" && isStream) return await consumer.deadLetter(message);
    model.redeliveries.request(onFailure === "redeliverAll" ? undefined : message.messageId);
    if (onFailure === "redeliverAll") consumer.redeliverUnacknowledgedMessages();
    else if (onFailure === "nack" || onFailure === "deadLetter") consumer.negativeAcknowledge(message);
    else if (onFailure === "abort") {
      const rollback = new Error("roll back");
      await inTransaction(this.#context, this.#service, async ({ real: transaction }) => {
        await consumer.acknowledge(message, { transaction });
        throw rollback;
      }).catch((error: unknown) => {
        if (error !== rollback || "abortError" in rollback)
          throw "abortError" in rollback ? rollback.abortError : error;
      });
    }
  }

  #watch<T>(name: string, called: Promise<T>, timeouts = 1): Promise<T> {
    const { calls, program } = this.#context;
    const limitMs = timeouts * program.client.operationTimeoutMs + program.consumer.ackGroupMs;
    return calls.watch(this.#service, name, limitMs, called);
  }

  #recover(messages: readonly Message<unknown>[], error: unknown): void {
    this.#failures += 1;
    this.#context.log(`acknowledgement failed: ${String(error)}`);
    this.#context.check(() => {
      for (const message of messages) this.#context.model.acknowledgementFailed(message, error);
      this.consumer.negativeAcknowledge(messages);
    });
  }
}

/** The send timeout of the producers for retries and dead letters. */
const COPY_MS = 30_000;
