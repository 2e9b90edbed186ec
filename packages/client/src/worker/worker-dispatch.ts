import { AsyncLocalStorage } from "node:async_hooks";
import { type Clock, Deferred, type Logger, warnOnce } from "@pulsewire/protocol/internal";
import { failureReasonOf } from "../consumer/dead-letter/failure-reason.ts";
import { ReceivedMessage } from "../consumer/receiving/received-message.ts";
import { InvalidMessageError, TimeoutError } from "../errors.ts";
import type { Message } from "../message.ts";
import { type HandlerDiagnostics, handlerEnd, handlerStart } from "../monitoring/channels.ts";
import type { FlowControl } from "./flow-control.ts";
import type { Delivery, Dispatch, DispatchTools } from "./handler-consumer.ts";
import { MessageBatches } from "./message-batches.ts";
import { DONE, type Outcome, UNSETTLED } from "./outcome.ts";
import { type RunningCall, type RunningCalls, StoppingError } from "./running-calls.ts";
import type { WorkerPlan } from "./worker-options.ts";

type Messages = readonly [Message<unknown>, ...Message<unknown>[]];

/** A handler call, as seen from the code that it runs. */
export interface CurrentCall {
  readonly dispatch: WorkerDispatch;
  messages: number;
  readonly outcome: Promise<Outcome>;
  isRunning: boolean;
}

const current: AsyncLocalStorage<CurrentCall> = new AsyncLocalStorage();

const RUNNING: unique symbol = Symbol("running");

/** Shared, because a getter per context slows down every call. A private field would fail behind a Proxy. */
const SIGNAL: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: { readonly [RUNNING]: RunningCall }): AbortSignal {
    return this[RUNNING].signal;
  },
};

/** Adds the call's lazy `signal` as an own property, so that spreading the context keeps it. */
function withSignal(context: object, running: RunningCall): object {
  Object.defineProperty(context, RUNNING, { value: running });
  return Object.defineProperty(context, "signal", SIGNAL);
}

/** Calls a worker's handler and returns the outcome. Does not settle messages. */
export class WorkerDispatch implements Dispatch {
  readonly #plan: WorkerPlan;
  readonly #calls: RunningCalls;
  readonly #flow: FlowControl;
  readonly #logger: Logger;
  readonly #batches: MessageBatches<Delivery & { readonly message: Message<unknown> }, Outcome | "split"> | undefined;
  #checksKeys: boolean;

  constructor(plan: WorkerPlan, { calls, flow }: DispatchTools, clock: Clock, logger: Logger) {
    this.#logger = logger;
    this.#checksKeys = plan.options.ordering === "key";
    this.#plan = plan;
    this.#calls = calls;
    this.#flow = flow;
    if (plan.batch === undefined) return;
    this.#batches = new MessageBatches(plan.batch, clock, async ([{ message, attempt, maxAttempts }, ...others]) => {
      const outcome = await this.#run([message, ...others.map((other) => other.message)], attempt);
      // Only a message that has failed alone may become a dead letter.
      const isFinal = outcome.kind === "fatal" || (outcome.kind === "failed" && attempt >= maxAttempts);
      return isFinal && others.length > 0 ? "split" : outcome;
    });
  }

  /** The running call of this worker's handler that the caller is part of, if any. */
  get currentCall(): CurrentCall | undefined {
    const call = current.getStore();
    return call?.dispatch === this && call.isRunning ? call : undefined;
  }

  try(message: Message<unknown>, delivery: Delivery): Outcome | Promise<Outcome> {
    if (this.#checksKeys) this.#checkKey(message);
    try {
      if (message.value === null && message.isNull && !this.#plan.allowNull) {
        throw new InvalidMessageError("the value is null: set allowNull to handle it", { topic: message.topic });
      }
    } catch (error) {
      return { kind: "fatal", reason: failureReasonOf(error), error };
    }
    const { attempt } = delivery;
    const batched = this.#batches?.add({ ...delivery, message }, attempt);
    if (batched === undefined) return this.#run([message], attempt);
    return batched.then((outcome) => (outcome === "split" ? this.#run([message], attempt) : outcome));
  }

  flush(): void {
    this.#batches?.flush();
  }

  /** The broker routes a batch by a single key, so its other keys can be on two instances at once. */
  #checkKey(message: Message<unknown>): void {
    const metadata = ReceivedMessage.entryOf(message)?.metadata;
    if (metadata === undefined || message.orderingKey !== undefined) return;
    if (message.key === undefined || message.key === metadata.partitionKey) return;
    this.#checksKeys = false;
    const { label, options } = this.#plan;
    const text = `worker "${options.subscription}" on ${label} received a batch with several keys, which breaks their order across instances: set batchingType: "KeyBased" on the producer`;
    warnOnce(this.#logger, "PULSEWIRE_MIXED_KEYS", text);
  }

  #run(messages: Messages, attempt: number): Promise<Outcome> {
    return this.#flow.run(messages.length, () =>
      // After a reconnect, another instance may have the message, or already a later one of its key.
      messages.every((message) => ReceivedMessage.isSuperseded(message))
        ? Promise.resolve(UNSETTLED)
        : this.#call(messages, attempt),
    );
  }

  /** Ends when the call is aborted, even if the handler ignores its signal. */
  #call(messages: Messages, attempt: number): Promise<Outcome> {
    const { handler, batch, label: topic, options } = this.#plan;
    const running = this.#calls.begin(options.handlerTimeoutMs, TimeoutError);
    const diagnostics: HandlerDiagnostics = { topic, subscription: options.subscription, handler: undefined };
    const end = (outcome: Outcome): Outcome => {
      call.isRunning = false;
      this.#calls.end(running);
      const isFailure = "error" in outcome && !(outcome.error instanceof StoppingError);
      if (handlerEnd.hasSubscribers) {
        handlerEnd.publish(isFailure ? Object.assign(diagnostics, { error: outcome.error }) : diagnostics);
      }
      return outcome;
    };
    const context = withSignal(
      batch === undefined ? { message: messages[0], attempt } : { messages, attempt },
      running,
    );
    const value = batch === undefined ? messages[0].value : messages.map((message) => message.value);
    if (handlerStart.hasSubscribers) handlerStart.publish(diagnostics);
    const result = new Deferred<unknown>();
    const onError = (error: unknown): void => result.reject(error);
    running.onAbort = onError;
    const outcome = result.promise.then(
      () => end(DONE),
      (error: unknown) => end(this.#outcomeOf(error)),
    );
    const call: CurrentCall = { dispatch: this, messages: messages.length, outcome, isRunning: true };
    current.run(call, async () => handler(value, context)).then(() => result.resolve(undefined), onError);
    return outcome;
  }

  #outcomeOf(error: unknown): Outcome {
    const reason = failureReasonOf(error);
    const isFatal = this.#plan.options.nonRetriable.some((type) => error instanceof type);
    return isFatal ? { kind: "fatal", reason, error } : { kind: "failed", reason, error, delayMs: undefined };
  }
}
