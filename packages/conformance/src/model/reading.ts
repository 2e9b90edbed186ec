import { deepEqual, ok } from "node:assert/strict";
import { type Message, MessageId, type Reader, type TableView } from "@pulsewire/client";
import { inStages } from "./calls.ts";
import { readOptions } from "./client-options.ts";
import type { Context } from "./context.ts";
import { codeOf } from "./failures.ts";
import type { StepOf } from "./program.ts";
import { isOnMainTopic, ReaderModel, type Start } from "./reader-model.ts";
import { type CloseMethod, CREATE_TIMEOUTS, type Service } from "./service.ts";

type ReadStep = StepOf<"read">;

const READ_TIMEOUT_MS = 5000;
const ROLLBACK_MS = 1000;

/** One reader or table view of the main topic. */
export class Reading {
  readonly #context: Context;
  readonly #service: Service;
  readonly #handle: Reader<unknown> | TableView<unknown>;
  readonly #check: () => Promise<boolean>;
  #checking: Promise<boolean> | undefined;

  private constructor(
    context: Context,
    service: Service,
    handle: Reader<unknown> | TableView<unknown>,
    check: () => Promise<boolean>,
  ) {
    this.#context = context;
    this.#service = service;
    this.#handle = handle;
    this.#check = check;
    service.receivers.add(handle);
  }

  /** Resolves with undefined if a fault prevents it. */
  static open(context: Context, service: Service, step: ReadStep): Promise<Reading | undefined> {
    return step.how === "tableView"
      ? Reading.#openTable(context, service, step)
      : Reading.#openReader(context, service, step);
  }

  /** Reads on, and resolves with whether it has seen everything that was readable at the call. */
  async catchUp(): Promise<boolean> {
    while (this.#checking !== undefined) await this.#checking;
    if (!this.#isOpen) return true;
    this.#checking = this.#check()
      .catch((error: unknown) => {
        this.#context.log(`reading failed: ${String(error)}`);
        if ((error as { code?: string }).code === "ERR_ASSERTION") throw error;
        this.#context.model.failures.ofCall("reading", error);
        return false;
      })
      .finally(() => (this.#checking = undefined));
    return await this.#checking;
  }

  get isBusy(): boolean {
    return this.#checking !== undefined;
  }

  close(how: CloseMethod): Promise<void> {
    this.#service.receivers.delete(this.#handle);
    const { operationTimeoutMs } = this.#context.program.client;
    const limit = inStages(operationTimeoutMs, 2 * operationTimeoutMs);
    // The close of a table view takes no signal.
    return this.#service.closePart("reader", this.#handle, "refresh" in this.#handle ? "drain" : how, limit);
  }

  get #isOpen(): boolean {
    return this.#service.isOpen && this.#service.receivers.has(this.#handle) && !this.#hasFailed;
  }

  get #hasFailed(): boolean {
    const handle = this.#handle;
    return handle.state === "failed" || ("topics" in handle && [...handle.topics.values()].includes("failed"));
  }

  static async #openTable(context: Context, service: Service, { queueSize }: ReadStep): Promise<Reading | undefined> {
    const model = new ReaderModel(context.model, { kind: "earliest" });
    const options = {
      ...readOptions(context),
      topic: context.topic,
      receiverQueueSize: queueSize,
      requireCompaction: false,
      // Some messages are unreadable on purpose.
      cryptoFailureAction: "DISCARD" as const,
    };
    const initial = model.readable();
    // Their timeout starts again with each message.
    const table = await service.attempt(
      "createTableView",
      (call) => service.client.createTableView(options, call),
      PROGRESS_TIMEOUTS,
    );
    if (table === undefined) return undefined;
    model.checkTable(table, initial);
    const mirror = new Map<string, unknown>();
    table.forEachAndListen(({ key, value }) => (value === null ? mirror.delete(key) : mirror.set(key, value)));
    return new Reading(context, service, table, async () => {
      const readable = model.readable();
      await service.call("refresh", (call) => table.refresh(call), PROGRESS_TIMEOUTS);
      model.checkTable(table, readable);
      deepEqual(mirror, new Map(table), "a table view's listener has missed a change");
      return true;
    });
  }

  static async #openReader(context: Context, service: Service, step: ReadStep): Promise<Reading | undefined> {
    const { calls, log, fail } = context;
    const { start, options, target } = chooseStart(context, step);
    const model = new ReaderModel(context.model, start);
    const seeks = step.seeks && step.how !== "listener" && target !== undefined;
    const onMessage = (message: Message<unknown>): void => {
      log(`a reader saw #${message.properties["n"]} as ${message.messageId.toString()}`);
      try {
        model.read(message);
      } catch (violation) {
        fail(violation);
      }
    };
    const all = {
      ...readOptions(context),
      ...(seeks ? { startMessageId: MessageId.earliest } : options),
      ...(step.how === "listener" && { readerListener: onMessage }),
      // Some messages are unreadable on purpose.
      skipListener: () => {},
      topic: context.topic,
      receiverQueueSize: step.queueSize,
      properties: { queueSize: String(step.queueSize) },
      startMessageIdInclusive: step.isInclusive,
    };
    const reader: Reader<unknown> | undefined = await service.attempt(
      "createReader",
      (call) => service.client.createReader(all, call),
      CREATE_TIMEOUTS + 1,
    );
    if (reader === undefined) return undefined;
    const reading = new Reading(context, service, reader, async () => {
      if (step.how !== "poll") return model.findUnseen(model.readable()) === undefined;
      for (;;) {
        const readable = model.readable();
        // It has two stages: waiting for unread entries, and asking the broker for more.
        if (!(await service.call("hasMessageAvailable", (call) => reader.hasMessageAvailable(call), 2))) {
          const unseen = model.findUnseen(readable);
          ok(
            unseen === undefined || reading.#hasFailed,
            `hasMessageAvailable() is false, but the reader has not seen #${unseen?.n}`,
          );
          return true;
        }
        log("hasMessageAvailable() is true");
        ok(model.mayHaveUnseenEntry, "hasMessageAvailable() is true, but the reader has seen every entry");
        // After a fault, the entry may wait for its schema, or turn out to be unreadable.
        const timeoutMs =
          context.model.failures.isDisrupted || !context.environment.simulation ? READ_TIMEOUT_MS : undefined;
        const message = await calls
          .run(service, "readNext", timeoutMs ?? Number.POSITIVE_INFINITY, (call) =>
            reader.readNext({ ...call, timeoutMs }),
          )
          .catch((error: unknown) => (codeOf(error) === "TIMEOUT" ? undefined : Promise.reject(error)));
        if (message !== undefined) onMessage(message);
        const isExplained = context.model.ledger.passes({}, message !== undefined, {
          availableButDelayed: timeoutMs !== undefined,
        });
        ok(isExplained, "hasMessageAvailable() is true, but no message arrives");
      }
    });
    if (seeks && !(await service.attempt("seek of a reader", (call) => reader.seek(target, call).then(() => true)))) {
      await reading.close("drain");
      return undefined;
    }
    if (start.kind === "latest") start.toMs = Date.now();
    if (start.kind === "rollback") start.toMs = Date.now() - ROLLBACK_MS;
    if (step.how === "iterator") {
      void (async () => {
        for await (const message of reader) onMessage(message);
      })()
        .catch((error: unknown) => context.model.failures.ofCall("iterating a reader", error))
        .catch(fail);
    }
    return reading;
  }
}

const PROGRESS_TIMEOUTS = 10;

/** Returns the start for the model, for `createReader()`, and for `seek()` if that can express it. */
function chooseStart({ model, program }: Context, { start: kind, index, isInclusive }: ReadStep) {
  const now = Date.now();
  const delivered = model.messages.filter((m) => isOnMainTopic(m) && m.id !== undefined);
  const m = delivered[index % delivered.length];
  const result = (start: Start, options: object, target?: Parameters<Reader<unknown>["seek"]>[0]) => ({
    start,
    options,
    target,
  });
  if (kind === "message" && m?.id !== undefined) {
    const { id } = m;
    const position = program.partitions === 0 ? id : (topic: string) => (topic === id.topic ? id : MessageId.earliest);
    return result({ kind, m, id, isInclusive }, { startMessageId: position }, position);
  }
  if (kind === "latest") {
    return result({ kind, fromMs: now, toMs: Number.POSITIVE_INFINITY, isInclusive }, { startMessageId: kind }, kind);
  }
  if (kind === "timestamp") {
    const timestamp = index % 2 === 0 ? now : (model.messages[index % model.messages.length]?.sentAt ?? now);
    const start = { kind, fromMs: timestamp, toMs: timestamp - 1, isInclusive } as const;
    return result(start, { startTimestamp: timestamp }, { timestamp });
  }
  if (kind === "rollback") {
    const start = { kind, fromMs: now - ROLLBACK_MS, toMs: Number.POSITIVE_INFINITY, isInclusive } as const;
    return result(start, { startMessageFromRollbackDurationMs: ROLLBACK_MS });
  }
  return result({ kind: "earliest" }, { startMessageId: "earliest" }, "earliest");
}
