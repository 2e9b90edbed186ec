import type { Message, PulsarClient } from "@pulsewire/client";
import {
  type Attempts,
  asStored,
  controlOf,
  currentCall,
  type Dispatch,
  DONE,
  decodePayload,
  decodeValue,
  EmittedEvents,
  type HandlerStatistics,
  internalsOf,
  isFinal,
  isRateLimited,
  type MessageStatistics,
  newScope,
  type Outcome,
  PROPERTIES,
  type Producers,
  type RunningCall,
  rateLimited,
  readProperty,
  SKIPPED,
  type Slots,
  UNSETTLED,
} from "@pulsewire/client/internal";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { Delivery } from "../context/delivery.ts";
import { collectEvents } from "../context/handler-events.ts";
import { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import { PulsarContext } from "../context/pulsar-context.ts";
import { missingMethodAdvice, requestErrorAdvice } from "../migration/contexts.ts";
import { innerValueOf, replyAdvice } from "../migration/records.ts";
import type { ConsumerPlan, EventRegistration } from "../options/plan-consumers.ts";
import { EventTrail } from "../outcomes/hidden-errors.ts";
import { failureOf, longestPauseOf, outcomeOf, thrownOf, worstOf } from "../outcomes/outcome.ts";
import type { ServerReports } from "../outcomes/server-reports.ts";
import { decodeReasonOf } from "../reason-of.ts";
import { AtMostOnce } from "../requests/at-most-once.ts";
import type { ControlTopic } from "../requests/control-topic.ts";
import { failDropped } from "../requests/fail-dropped.ts";
import { handleRequest } from "../requests/handle-request.ts";
import type { RequestDeadlines } from "../requests/request-deadlines.ts";
import { retryWindowOf } from "../requests/retry-window.ts";
import { StreamSlots } from "../requests/stream-slots.ts";
import { CompletedHandlers } from "./completed-handlers.ts";
import { EventBatches } from "./event-batches.ts";
import { type HandlerTransactions, readOnlySettlement } from "./handler-transactions.ts";
import { measureCall } from "./measure-call.ts";
import { runHandler } from "./run-handler.ts";

export interface DispatchServices {
  readonly client: PulsarClient;
  readonly replies: Producers;
  /** Maximum replies per request awaiting a receipt. */
  readonly maxPendingReplies: number;
  readonly controlTopic: ControlTopic;
  readonly deadlines: RequestDeadlines;
  readonly reports: ServerReports;
  /** Aborts when shutdown stops waiting for handlers. */
  readonly aborted: AbortSignal;
  /** Nest's instrumentation hooks. `onStart` runs the call, and `onEnd` never throws. */
  readonly onStart: (context: PulsarContext, call: () => Promise<void>) => unknown;
  readonly onEnd: (context: PulsarContext) => void;
}

/** The result for the events of a failed batch that must each be handled alone. */
const SPLIT: Outcome = { kind: "unsettled" };
/** The result for the events of a batch that has not started, because a topic was paused while it filled. */
const PAUSED: Outcome = rateLimited("the topic is paused", 0);
/** The handler has thrown a skip exception. */
const DROPPED: Outcome = { kind: "done" };

const STORED_REQUEST = "got a request that the broker has stored; set storeRequests to false in its caller too";
const ONLY_EVENTS =
  "got a request, but only handles events; use emit() instead of send(), and give a producer context.getMetadata() instead of a request's getProperties()";

interface BatchedEvent {
  readonly data: unknown;
  readonly context: PulsarContext;
  readonly call: RunningCall;
  readonly delivery: Delivery;
}

/** A retry shows the facts of the first publish, so only its stored copy says whether another cluster has made it. */
function otherClusterOf(message: Message<unknown>): string | undefined {
  return message.replicatedFrom ?? asStored(message).replicatedFrom;
}

const ignoreValue = (): boolean => true;

function isRequest(message: Message<unknown>): boolean {
  return readProperty(message, PROPERTIES.kind) === "req";
}

/** Routes messages to their handlers and returns the outcome. Does not settle messages. */
export class MessageDispatch implements Dispatch {
  readonly #transactions: HandlerTransactions;
  readonly #plan: ConsumerPlan;
  readonly #services: DispatchServices;
  readonly #messages: MessageStatistics;
  readonly #completed: CompletedHandlers;
  readonly #events: readonly EventRegistration[];
  readonly #hasFilters: boolean;
  readonly #statistics: Map<EventRegistration, HandlerStatistics>;
  readonly #batches: Map<EventRegistration, EventBatches<BatchedEvent>> = new Map();
  readonly #streams: StreamSlots;
  readonly #once: AtMostOnce | undefined;
  #hasWarned = false;

  constructor(
    plan: ConsumerPlan,
    services: DispatchServices,
    messages: MessageStatistics,
    transactions: HandlerTransactions,
  ) {
    this.#plan = plan;
    this.#services = services;
    this.#messages = messages;
    this.#streams = new StreamSlots(services.reports, plan.hasDefaultConcurrency);
    this.#once = plan.options.atMostOnce ? new AtMostOnce(services, plan.options) : undefined;
    this.#transactions = transactions;
    this.#completed = new CompletedHandlers(plan.options.ordering !== "none");
    const handlers = plan.request === undefined ? plan.events : [...plan.events, plan.request];
    this.#statistics = new Map(handlers.map((handler) => [handler, messages.addHandler(handler.name)]));
    // As on Nest's own transports, a request handler also takes events if they have no handler of their own.
    const fallback = plan.events.length === 0 ? plan.request : undefined;
    this.#events = fallback === undefined ? plan.events : [fallback];
    this.#hasFilters = this.#events.some(({ filter }) => filter !== undefined);
    for (const event of plan.events) {
      if (event.batch === undefined) continue;
      const rate = plan.options.maxMessagesPerSecond;
      this.#batches.set(
        event,
        new EventBatches(event.callback, event.batch, rate, (batch) => this.#callBatch(event, batch)),
      );
    }
  }

  /** Calls every matching handler that has not completed the message. */
  call([attempt]: Attempts, call: RunningCall, slots: Slots): Outcome | Promise<Outcome> {
    const { message } = attempt;
    const delivery = { attempt, call, slots };
    if (isRequest(message)) {
      const outcome = this.#handleRequest(message, delivery);
      return this.#once !== undefined && this.#plan.storage === "unstored"
        ? this.#failIfAbandoned(message, outcome)
        : outcome;
    }
    const handlers = this.#hasFilters ? this.#handlersOf(message) : this.#events;
    if (handlers.length === 0) return this.#unhandled(message);
    let payloads: unknown[];
    try {
      // Each handler gets its own copy, because a pipe or handler may change it.
      payloads = handlers.map((_, index) => {
        if (index > 0) attempt.resetValue();
        return this.decode(message);
      });
    } catch (error) {
      const { deadLetter, unhandled } = this.#plan.options;
      const reason = decodeReasonOf(error);
      // Retrying cannot help, so without a dead letter topic the `unhandled` policy applies.
      if (deadLetter === false && unhandled === "ack") this.#services.reports.onUnhandled(message, reason);
      return deadLetter === false && unhandled === "ack" ? SKIPPED : { kind: "fatal", reason };
    }
    // A request handler never settles messages itself.
    const isManual = this.#plan.options.ackMode === "manual" && this.#plan.events.length > 0;
    if (isManual) return this.#handleManually(handlers, delivery, payloads);
    if (handlers.length > 1) return this.#handleShared(handlers, delivery, payloads);
    return this.#handleEvent(handlers[0] as EventRegistration, message, delivery, payloads[0]);
  }

  #handlersOf({ properties }: Message<unknown>): EventRegistration[] {
    return this.#events.filter(({ filter }) => filter === undefined || properties[filter.property] === filter.equals);
  }

  /** Skips the requests of other regions, and keeps expired ones from using up the rate limit. */
  screen(message: Message<unknown>): Outcome | Promise<Outcome | undefined> | undefined {
    if (this.#isForOtherRegion(message)) {
      this.#services.reports.onReplicatedRequest(otherClusterOf(message));
      return SKIPPED;
    }
    const { request, options } = this.#plan;
    if (request === undefined || options.maxMessagesPerSecond === undefined) return undefined;
    const expired = isRequest(message) && this.#services.deadlines.isExpired(message);
    return expired === false ? undefined : Promise.resolve(expired).then((isExpired) => this.#skipIf(isExpired));
  }

  /** The service decides this, because a caller cannot know whether a service runs in its own region. */
  #isForOtherRegion(message: Message<unknown>): boolean {
    if (otherClusterOf(message) === undefined || !isRequest(message)) return false;
    const hasRegions = internalsOf(this.#services.client)?.geoReplication !== undefined;
    return !(this.#plan.options.acceptReplicatedRequests ?? !hasRegions);
  }

  /** Shutdown can interrupt the check, and the request must then stay in the backlog. */
  #skipIf(isExpired: boolean): Outcome | undefined {
    if (!isExpired || this.#services.aborted.aborted) return undefined;
    this.#messages.expired += 1;
    return SKIPPED;
  }

  #timeoutMsOf({ transactional }: EventRegistration): number {
    return (transactional ? this.#transactions : this.#plan.options).handlerTimeoutMs;
  }

  onDropped(messages: readonly Message<unknown>[]): Promise<unknown> {
    return failDropped(
      messages.filter((message) => !this.#isForOtherRegion(message)),
      this.#services,
    );
  }

  flush(isUrgent: boolean): void {
    for (const batches of this.#batches.values()) batches.flush(isUrgent);
  }

  #maxAttemptsOf(message: Message<unknown>): number {
    return this.#once !== undefined && isRequest(message) ? 1 : this.#plan.options.retry.maxAttempts;
  }

  #withContext(
    handler: EventRegistration,
    message: Message<unknown>,
    delivery: Delivery,
    handle: (context: PulsarContext, call: RunningCall) => Promise<Outcome>,
    hasTimeToRetry?: () => boolean,
  ): Promise<Outcome> {
    const { transactional } = handler;
    // The wait for a batch to fill does not count.
    const call = delivery.call.fork(handler.batch === undefined ? this.#timeoutMsOf(handler) : 0);
    const { attempt } = delivery;
    const context = new PulsarContext(message, {
      consumer: attempt.consumer,
      settlement: transactional ? readOnlySettlement(attempt) : attempt,
      attempt: attempt.number,
      maxAttempts: this.#maxAttemptsOf(message),
      hasTimeToRetry,
      call,
      original: attempt.original,
      namespace: this.#plan.namespace,
      isUnstored: this.#plan.storage === "unstored",
    });
    return new Promise((resolve, reject) => {
      let running: Promise<void> | undefined;
      const run = async (): Promise<void> => {
        try {
          resolve(await handle(context, call));
        } catch (error) {
          reject(error as Error);
        }
        call.end();
        this.#services.onEnd(context);
      };
      const onHookFailed = (error: unknown): void => {
        if (running === undefined) call.end();
        reject(error as Error);
      };
      try {
        // Keeps what this call sets with `enterWith` from the message's other handlers and its next attempt.
        newScope().runInAsyncScope(() => {
          const hooked = this.#services.onStart(context, () => (running = run()));
          // Nest's default hook returns the promise of `run`, which never rejects.
          if (hooked !== running) Promise.resolve(hooked).catch(onHookFailed);
        });
      } catch (error) {
        onHookFailed(error);
      }
    });
  }

  /** A shutdown can end the wait for the caller's permission, and no other instance has the request. */
  async #failIfAbandoned(message: Message<unknown>, outcome: Outcome | Promise<Outcome>): Promise<Outcome> {
    if ((await outcome).kind === "abandoned") await this.onDropped([message]);
    return outcome;
  }

  #handleRequest(message: Message<unknown>, delivery: Delivery): Outcome | Promise<Outcome> {
    const { request } = this.#plan;
    if (request === undefined) {
      this.#advise(ONLY_EVENTS);
      return this.#unhandled(message);
    }
    if (this.#plan.storage === "fallback") this.#advise(STORED_REQUEST);
    delivery.call.isInterruptible = this.#once === undefined && !isNonPersistent(message.topic);
    const expired = this.#services.deadlines.isExpired(message);
    const run = (): Promise<Outcome> => this.#answer(request, message, delivery);
    const answer = (isExpired: boolean): Outcome | Promise<Outcome> =>
      this.#skipIf(isExpired) ?? this.#once?.run(delivery, run) ?? run();
    return typeof expired === "boolean" ? answer(expired) : expired.then(answer);
  }

  /** The error becomes the reply. Replies are not encrypted, so it must not quote an encrypted request. */
  #decodeRequest(message: Message<unknown>): unknown {
    try {
      return this.decode(message);
    } catch (cause) {
      if (message.encryptionContext === undefined) throw cause;
      this.#services.reports.onUnhandled(message, decodeReasonOf(cause));
      throw new Error("the encrypted request is invalid, and the reason is only in the service's log", { cause });
    }
  }

  #answer(request: EventRegistration, message: Message<unknown>, delivery: Delivery): Promise<Outcome> {
    const { replies, reports, maxPendingReplies, controlTopic, deadlines } = this.#services;
    const { attempt } = delivery;
    const hasTimeToRetry = retryWindowOf(deadlines, attempt, this.#plan.options.retry.mode);
    const answer = (context: PulsarContext, running: RunningCall): Promise<Outcome> =>
      handleRequest({
        context,
        replies,
        replySchema: this.#plan.definition?.reply,
        maxPendingReplies,
        controlTopic,
        running,
        slot: this.#streams.slotOf(delivery.call, delivery.slots),
        cancelWhenAbandoned: this.#plan.request?.cancelWhenAbandoned === true,
        mayRepeat: delivery.call.isInterruptible,
        mayPause: (delayMs) => this.#once === undefined && hasTimeToRetry(delayMs),
        mayRetry: (delayMs) => attempt.number < this.#maxAttemptsOf(message) && hasTimeToRetry(delayMs),
        handle: async (onValue, onOpen) => {
          const end = measureCall(this.#statistics.get(request), context);
          try {
            const onReply = (value: unknown): boolean => {
              if (this.#plan.definition === undefined) this.#checkReply(value);
              return onValue(value);
            };
            await runHandler(request.callback, this.#decodeRequest(message), context, running, onReply, onOpen);
            end();
          } catch (error) {
            end(failureOf(error));
            this.#advise(requestErrorAdvice(thrownOf(error)));
            throw error;
          }
        },
        reports,
      });
    return this.#withContext(request, message, delivery, answer, hasTimeToRetry);
  }

  #handleEvent(
    handler: EventRegistration,
    message: Message<unknown>,
    delivery: Delivery,
    data: unknown,
  ): Promise<Outcome> {
    const batches = this.#batches.get(handler);
    if (batches !== undefined) return this.#addToBatch(handler, batches, message, delivery, data);
    return this.#withContext(handler, message, delivery, (context, call) => {
      call.events = new EmittedEvents();
      // An only handler is found through the engine's call, which saves each message a second async context.
      // A start hook may have left that call's context.
      if (this.#events.length === 1 && currentCall() === delivery.call) delivery.call.events = call.events;
      else collectEvents(call.events);
      return this.#call(handler, data, context, call, call.events);
    });
  }

  async #handleShared(
    handlers: readonly EventRegistration[],
    delivery: Delivery,
    payloads: unknown[],
  ): Promise<Outcome> {
    const { attempt } = delivery;
    const { deadLetter, retry } = this.#plan.options;
    const completed = this.#completed.of(attempt);
    const handle = async (handler: EventRegistration, index: number): Promise<Outcome> => {
      const outcome = completed.has(handler)
        ? DONE
        : await this.#handleEvent(handler, attempt.message, delivery, payloads[index]);
      // If a retry is planned, this handler may be the one that asked for it.
      if (outcome.kind === "done" && !attempt.isSuperseded) completed.add(handler);
      return outcome;
    };
    const outcome = worstOf(await Promise.all(handlers.map(handle)));
    if (outcome.kind === "done") completed.clear();
    // The replay of a dead letter has the same id, and reaches every handler.
    const isDead = deadLetter !== false && isFinal(outcome, attempt.number, retry.maxAttempts);
    this.#completed.onAttemptEnded(attempt, outcome.kind === "done" || isDead);
    return outcome;
  }

  async #handleManually(
    handlers: readonly EventRegistration[],
    delivery: Delivery,
    payloads: unknown[],
  ): Promise<Outcome> {
    const { attempt } = delivery;
    const { reports } = this.#services;
    const handle = async (handler: EventRegistration, index: number): Promise<Outcome> => {
      const outcome = await this.#handleEvent(handler, attempt.message, delivery, payloads[index]);
      if (isRateLimited(outcome)) return outcome;
      if ("reason" in outcome) reports.onFailed(attempt.message, outcome, attempt.number, this.#plan.options);
      return UNSETTLED;
    };
    // A rate limit also applies here. The engine runs the message again, unless a handler has settled it.
    const limited = longestPauseOf(await Promise.all(handlers.map(handle)));
    if (limited !== undefined) return limited;
    if (attempt.isSettled || this.#hasWarned || this.#services.aborted.aborted) return UNSETTLED;
    this.#hasWarned = true;
    reports.onUnsettled(attempt.message);
    return UNSETTLED;
  }

  async #addToBatch(
    handler: EventRegistration,
    batches: EventBatches<BatchedEvent>,
    message: Message<unknown>,
    delivery: Delivery,
    data: unknown,
  ): Promise<Outcome> {
    const add = async (event: BatchedEvent, isAlone: boolean): Promise<Outcome> => {
      const outcome = await batches.add(event, isAlone);
      // With a pattern, the batch may have been stopped by another topic's pause.
      return outcome === PAUSED && !delivery.call.isTopicPaused
        ? add(event, isAlone || delivery.slots.isDraining)
        : outcome;
    };
    const outcome = await this.#withContext(handler, message, delivery, (context, call) =>
      add({ data, context, call, delivery }, delivery.attempt.runsAlone),
    );
    if (outcome !== SPLIT) return outcome;
    if (delivery.attempt.isSettled) return DONE;
    // A new call has its own timeout. A pipe may have changed the payload, so it is decoded again.
    delivery.attempt.resetValue();
    return this.#withContext(handler, message, delivery, (context, call) =>
      add({ data: this.decode(message), context, call, delivery }, true),
    );
  }

  async #callBatch(handler: EventRegistration, events: readonly [BatchedEvent, ...BatchedEvent[]]): Promise<Outcome> {
    if (events.some(({ delivery }) => delivery.call.isTopicPaused)) return PAUSED;
    const [first, ...others] = events;
    const context = new PulsarBatchContext([first.context, ...others.map((other) => other.context)]);
    const payloads = events.map(({ data }) => data);
    for (const { call } of events) call.abortAfter(this.#timeoutMsOf(handler));
    const emitted = new EmittedEvents();
    for (const { call } of events) call.events = emitted;
    collectEvents(emitted);
    const outcome = await this.#call(handler, payloads, context, first.call, emitted);
    if (isRateLimited(outcome)) return outcome;
    // Only an event that has failed alone may be dropped, or become a dead letter.
    const isLast =
      outcome === DROPPED || outcome.kind === "fatal" || (outcome.kind === "failed" && first.context.isLastAttempt());
    return isLast && others.length > 0 && this.#plan.options.ackMode === "auto" ? SPLIT : outcome;
  }

  /** Never rejects. */
  async #call(
    handler: EventRegistration,
    data: unknown,
    context: PulsarContext | PulsarBatchContext,
    running: RunningCall,
    events: EmittedEvents,
  ): Promise<Outcome> {
    const end = measureCall(this.#statistics.get(handler), context);
    const run = (): Promise<void> => runHandler(handler.callback, data, context, running, ignoreValue);
    const trail = new EventTrail(context);
    let outcome = DONE;
    try {
      try {
        if (handler.transactional) {
          await this.#transactions.run(context, running, async () => {
            await run();
            trail.throwHiddenError();
            // The commit acknowledges, so it waits for the events that cannot join the transaction.
            events.close();
            await events.stored(running);
          });
        } else {
          await run();
          trail.throwHiddenError();
        }
      } catch (error) {
        if (controlOf(thrownOf(error))?.kind !== "skip") throw error;
        outcome = DROPPED;
      } finally {
        events.close();
      }
      const stored = events.stored(running);
      if (stored !== undefined) await stored;
      end();
      return outcome;
    } catch (error) {
      end(running.isInterrupted ? undefined : failureOf(error));
      const advice = missingMethodAdvice(thrownOf(error));
      // A retry would repeat the handler's work, and then fail at the same call.
      if (advice !== undefined) return { kind: "fatal", reason: advice };
      return outcomeOf(error, this.#plan.options);
    }
  }

  #checkReply(reply: unknown): void {
    this.#advise(replyAdvice(reply));
    this.#services.reports.jsonStrings.check(`reply of the handler for ${this.#plan.topic}`, innerValueOf(reply));
  }

  #advise(text: string | undefined): void {
    if (text !== undefined) this.#services.reports.advice.warn(`handler for ${this.#plan.topic}`, text);
  }

  #unhandled(message: Message<unknown>): Outcome {
    const reason = "no handler matches this message";
    this.#services.reports.onUnhandled(message, reason);
    switch (this.#plan.options.unhandled) {
      case "ack":
        return SKIPPED;
      case "nack":
        return { kind: "failed", reason, delayMs: undefined };
      case "deadLetter":
        return { kind: "fatal", reason };
    }
  }

  decode(message: Message<unknown>): unknown {
    const { definition, options } = this.#plan;
    if (definition !== undefined) return decodeValue(message, definition);
    return options.schema === undefined ? decodePayload(message) : message.value;
  }
}
