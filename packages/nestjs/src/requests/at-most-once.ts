import { randomUUID } from "node:crypto";
import type { Message, Producer } from "@pulsewire/client";
import {
  ABANDONED,
  callerIdOf,
  type Outcome,
  PROPERTIES,
  type Producers,
  requestIdOf,
  SKIPPED,
  statusMessage,
} from "@pulsewire/client/internal";
import { type Clock, Deferred, resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import type { Delivery } from "../context/delivery.ts";
import type { ServerReports } from "../outcomes/server-reports.ts";
import type { ControlTopic } from "./control-topic.ts";
import { onReplyTopicFailed } from "./handle-request.ts";
import { errorReply } from "./reply-writer.ts";
import { RequestControl } from "./request-control.ts";

/** The answer travels on a non-persistent topic, so it can be lost. */
const REPEAT_MS = 250;
const MAX_ORDERED_WAIT_MS = 5000;
/** The longest default delay between a caller's attempts to reconnect. */
const RECONNECT_MS = 60_000;
/** A caller that takes longer to answer may have gone, so its requests wait without a slot. */
const SILENT_AFTER_MS = 1000;
/** The wait for a caller that states no deadline. */
const DEFAULT_WAIT_MS = 30_000;
const MAX_REMEMBERED = 10_000;

interface Services {
  readonly replies: Producers;
  readonly controlTopic: ControlTopic;
  readonly reports: ServerReports;
}

/**
 * Runs a handler at most once for each call. A broker can store a request twice, and can forget an acknowledgement. So
 * each copy asks the caller, which permits only the first.
 */
export class AtMostOnce {
  readonly #services: Services;
  readonly #clock: Clock;
  readonly #silentCallers: Set<string> = new Set();
  /** When each caller last failed to answer. A later request shows that it is back. */
  readonly #goneAtMs: Map<string, number> = new Map();
  readonly #keepsOrder: boolean;
  /** The reply topics of the callers that cannot be asked, and the ids of their requests. */
  readonly #unconfirmingCallers: Set<string> = new Set();
  readonly #started: Set<string> = new Set();
  #replyOutageAtMs = Number.NEGATIVE_INFINITY;

  constructor(services: Services, { ordering }: { readonly ordering: string }, clock: Clock = systemClock) {
    this.#clock = clock;
    this.#keepsOrder = ordering !== "none";
    this.#services = services;
  }

  async run(delivery: Delivery, handle: () => Promise<Outcome>): Promise<Outcome> {
    const { properties } = delivery.attempt.message;
    const { [PROPERTIES.id]: id, [PROPERTIES.replyTo]: topic } = properties;
    if (id === undefined || topic === undefined) return handle();
    const { replies, reports } = this.#services;
    const claim = (producer: Producer<unknown>): Promise<Outcome | undefined> =>
      PROPERTIES.acceptsStatus in properties
        ? this.#ask(delivery, producer, id)
        : this.#acknowledge(delivery, topic, id);
    const outcome = await replies
      .use({ topic }, claim)
      .catch((error: unknown) => onReplyTopicFailed(reports, topic, error));
    return outcome ?? handle();
  }

  /** Resolves with undefined if the handler may run. */
  async #ask(delivery: Delivery, producer: Producer<unknown>, id: string): Promise<Outcome | undefined> {
    const { call, slots } = delivery;
    const run = randomUUID();
    let outcome = await this.#waitForAnswer(delivery, producer, run);
    while (outcome === undefined) {
      const startMs = this.#clock.monotonicNow();
      await slots.reacquire(call);
      if (call.reason === undefined && this.#clock.monotonicNow() - startMs < SILENT_AFTER_MS) return undefined;
      // The call may have ended meanwhile.
      outcome = await this.#waitForAnswer(delivery, producer, run);
    }
    // The caller may have permitted this run, and must now permit another.
    if (outcome === ABANDONED) await producer.send(statusMessage(id, run, "stopped"));
    return outcome;
  }

  async #waitForAnswer(
    { attempt, call, slots }: Delivery,
    producer: Producer<unknown>,
    run: string,
  ): Promise<Outcome | undefined> {
    const { controlTopic: shared, reports } = this.#services;
    const { properties, publishTime } = attempt.message;
    const id = requestIdOf(properties);
    const callerId = callerIdOf(id);
    const answer = new Deferred<Outcome | undefined>();
    const control = new RequestControl(shared, properties, (message) => {
      this.#silentCallers.delete(callerId);
      this.#goneAtMs.delete(callerId);
      const isAnswer = PROPERTIES.request in message && !(PROPERTIES.ignored in message);
      if (isAnswer) answer.resolve(message[PROPERTIES.run] === run ? undefined : SKIPPED);
    });
    const onAbort = (): void => answer.resolve(ABANDONED);
    call.onAbort = onAbort;
    const onFailed = (error: unknown): void => reports.onReplyFailed(producer.topic, error);
    // Both times are from the caller's clock.
    const maxWaitMs = Number(properties[PROPERTIES.deadline] ?? publishTime + DEFAULT_WAIT_MS) - publishTime;
    const startMs = this.#clock.monotonicNow();
    let askAfterMs = 0;
    try {
      for (let waitedMs = 0; waitedMs <= maxWaitMs; waitedMs = this.#clock.monotonicNow() - startMs) {
        if (waitedMs >= SILENT_AFTER_MS) remember(this.#silentCallers, callerId);
        if (call.reason !== undefined || (waitedMs >= SILENT_AFTER_MS && slots.isDraining)) return ABANDONED;
        if (this.#blocksOthers(attempt.message, waitedMs, control.current, producer)) break;
        if (this.#silentCallers.has(callerId)) slots.release(call);
        const controlTopic = control.open();
        if (control.current.isRefused) return await this.#refuse(producer, id);
        if (controlTopic !== undefined && waitedMs >= askAfterMs) {
          askAfterMs = 1.25 * waitedMs;
          producer.send(statusMessage(id, run, "asking", { controlTopic })).catch(onFailed);
        }
        const pauseMs = controlTopic === undefined ? Math.min(REPEAT_MS, 10 + waitedMs) : REPEAT_MS;
        if (await resolvesWithin(answer.promise, pauseMs, this.#clock)) return await answer.promise;
      }
      reports.onRunNotConfirmed(producer.topic);
      return SKIPPED;
    } finally {
      control.close();
    }
  }

  /** With ordering, later requests wait for this one even if it has no slot. After an outage, silence proves nothing. */
  #blocksOthers(
    request: Message<unknown>,
    waitedMs: number,
    control: ControlTopic,
    producer: Producer<unknown>,
  ): boolean {
    const nowMs = this.#clock.monotonicNow();
    if (producer.state !== "ready") this.#replyOutageAtMs = nowMs;
    if (!this.#keepsOrder || !control.isReady) return false;
    if (nowMs - Math.max(control.changedAtMs, this.#replyOutageAtMs) < RECONNECT_MS) return false;
    const callerId = callerIdOf(requestIdOf(request.properties));
    if (waitedMs < MAX_ORDERED_WAIT_MS)
      return waitedMs >= REPEAT_MS && request.publishTime < (this.#goneAtMs.get(callerId) ?? 0);
    if (this.#goneAtMs.size >= MAX_REMEMBERED) this.#goneAtMs.clear();
    this.#goneAtMs.set(callerId, this.#clock.now());
    return true;
  }

  async #refuse(producer: Producer<unknown>, id: string): Promise<Outcome> {
    const message = `atMostOnce needs the control topic ${this.#services.controlTopic.topic}, which the broker refuses`;
    await producer.send(errorReply(id, message));
    return SKIPPED;
  }

  /** Resolves with undefined if the handler may run. */
  async #acknowledge({ attempt }: Delivery, replyTopic: string, id: string): Promise<Outcome | undefined> {
    if (remember(this.#unconfirmingCallers, replyTopic)) this.#services.reports.onCallerCannotConfirm(replyTopic);
    if (attempt.isLost) return ABANDONED;
    const isConfirmed = await attempt.ack().then(
      () => true,
      () => false,
    );
    return isConfirmed && !attempt.isLost && remember(this.#started, `${id} ${replyTopic}`) ? undefined : SKIPPED;
  }
}

/** Adds to a bounded set. Returns whether the value is new. */
function remember(values: Set<string>, value: string): boolean {
  if (values.has(value)) return false;
  if (values.add(value).size > MAX_REMEMBERED) values.delete(values.values().next().value ?? "");
  return true;
}
