import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, type Message, MessageId, type PulsarClient } from "@pulsewire/client";
import type { Model } from "./model.ts";
import { isScalable, type Program } from "./program.ts";

export interface ApplicationContext {
  readonly program: Program;
  readonly model: Model;
  readonly client: PulsarClient;
  log(event: string): void;
  fail(error: unknown): void;
}

/** One consumer's receive loop. It handles messages as the program says and reports them to the model. */
export class Application {
  readonly consumer: Consumer<unknown>;
  readonly #context: ApplicationContext;
  #running: { readonly stop: AbortController; readonly done: Promise<void> } | undefined;

  constructor(consumer: Consumer<unknown>, context: ApplicationContext) {
    this.consumer = consumer;
    this.#context = context;
    consumer.on("unreadableMessage", ({ error }) => context.fail(error));
    consumer.on("topicFailed", ({ error }) => context.fail(error));
    consumer.on("chunksDiscarded", ({ reason, messageIds, isAcknowledged }) => {
      context.log(`chunks ${reason}, ${isAcknowledged ? "acknowledged" : "released"}: ${messageIds.join()}`);
      if (!isAcknowledged) context.model.chunksReleased(messageIds);
    });
  }

  start(): void {
    this.consumer.resume();
    const stop = new AbortController();
    this.#running ??= {
      stop,
      done: this.#receive(stop.signal).catch((error: unknown) => {
        if (error !== stop.signal.reason) this.#context.fail(error);
      }),
    };
  }

  /** Resolves once the messages already received are handled. */
  async stop(): Promise<void> {
    this.#running?.stop.abort();
    await this.#running?.done;
    this.#running = undefined;
  }

  async #receive(signal: AbortSignal): Promise<void> {
    const { consumer } = this;
    const { program, model } = this.#context;
    const { ack, onFailure, workMs } = program.consumer;
    while (!signal.aborted) {
      const messages = ack === "list" ? await consumer.batchReceive({ signal }) : [await consumer.receive({ signal })];
      // On a loaded machine, any message can run into the timeout.
      if (onFailure === "ackTimeout") for (const { messageId } of messages) model.redeliveryRequested(messageId);
      const deliveries = messages.map((message) => {
        this.#context.log(`${consumer.name} received #${message.properties["n"]} as ${message.messageId.toString()}`);
        return { message, m: model.received(message) };
      });
      if (workMs > 0) await sleep(workMs);
      const succeeded: typeof deliveries = [];
      for (const { message, m } of deliveries) {
        if (m.spec.fails && onFailure !== "none" && (!m.hasFailed || onFailure === "deadLetter")) {
          m.hasFailed = true;
          await this.#reject(message).catch((error: unknown) => this.#recover([message], error));
        } else succeeded.push({ message, m });
      }
      const list = succeeded.map(({ message }) => message);
      const acknowledged = this.#acknowledge(list).catch((error: unknown) => this.#recover(list, error));
      if (ack === "transaction") await acknowledged;
      for (const { m } of succeeded) model.processed(m);
    }
  }

  async #acknowledge(messages: readonly Message<unknown>[]): Promise<void> {
    const { consumer } = this;
    const { client, program } = this.#context;
    const [message] = messages;
    if (message === undefined) return;
    switch (program.consumer.ack) {
      case "message":
        return await consumer.acknowledge(message);
      case "id":
        return await consumer.acknowledge(MessageId.fromBytes(message.messageId.toBytes()).withTopic(message.topic));
      case "list":
        return await consumer.acknowledge(messages);
      case "cumulative":
        return await consumer.acknowledgeCumulative(message);
      case "transaction":
        return await client.transaction((transaction) => consumer.acknowledge(message, { transaction }));
    }
  }

  async #reject(message: Message<unknown>): Promise<void> {
    const { consumer } = this;
    const { client, model, program } = this.#context;
    const { onFailure } = program.consumer;
    if (onFailure === "retry") return await consumer.reconsumeLater(message, 50);
    const isStream = isScalable(program) && program.consumer.type !== "Shared";
    if (onFailure === "deadLetter" && isStream) return await consumer.deadLetter(message);
    model.redeliveryRequested(onFailure === "redeliverAll" ? undefined : message.messageId);
    if (onFailure === "redeliverAll") consumer.redeliverUnacknowledgedMessages();
    else if (onFailure === "nack" || onFailure === "deadLetter") consumer.negativeAcknowledge(message);
    else if (onFailure === "abort") {
      // Leaving the block aborts the transaction.
      await using transaction = await client.newTransaction();
      await consumer.acknowledge(message, { transaction });
    }
  }

  #recover(messages: readonly Message<unknown>[], error: unknown): void {
    this.#context.log(`acknowledgement failed: ${String(error)}`);
    try {
      for (const message of messages) this.#context.model.acknowledgementFailed(message, error);
      this.consumer.negativeAcknowledge(messages);
    } catch (violation) {
      this.#context.fail(violation);
    }
  }
}
