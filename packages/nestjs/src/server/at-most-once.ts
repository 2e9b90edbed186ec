import { randomUUID } from "node:crypto";
import type { Producer } from "@pulsewire/client";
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
import { Deferred, monotonicNow, resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import type { ControlTopic } from "./control-topic.ts";
import type { Delivery } from "./delivery.ts";
import { onReplyTopicFailed } from "./handle-request.ts";
import { errorReply } from "./reply-writer.ts";
import { RequestControl } from "./request-control.ts";
import type { ServerReports } from "./server-reports.ts";

/** The answer travels on a non-persistent topic, so it can be lost. */
const MIN_REPEAT_MS = 250;
const MIN_RECONNECT_CHECK_MS = 10;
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
  readonly #silentCallers: Set<string> = new Set();
  /** The reply topics of the callers that cannot be asked, and the ids of their requests. */
  readonly #olderCallers: Set<string> = new Set();
  readonly #started: Set<string> = new Set();

  constructor(services: Services) {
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
    const isPermitted = await this.#waitForAnswer(delivery, producer, run);
    if (isPermitted) await slots.reacquire(call);
    if (call.reason === undefined) return isPermitted ? undefined : SKIPPED;
    // The server is closing, so it returns any permission that it has.
    await producer.send(statusMessage(id, run, "stopped"));
    return ABANDONED;
  }

  async #waitForAnswer({ attempt, call, slots }: Delivery, producer: Producer<unknown>, run: string): Promise<boolean> {
    const { properties, publishTime } = attempt.message;
    const id = requestIdOf(properties);
    const callerId = callerIdOf(id);
    const answer = new Deferred<boolean>();
    const control = new RequestControl(this.#services.controlTopic, properties, (message) => {
      this.#silentCallers.delete(callerId);
      if (PROPERTIES.request in message) answer.resolve(message[PROPERTIES.run] === run);
    });
    const onAbort = (): void => answer.resolve(false);
    call.onAbort = onAbort;
    const onFailed = (error: unknown): void => this.#services.reports.onReplyFailed(producer.topic, error);
    // Both times are from the caller's clock.
    const maxWaitMs = Number(properties[PROPERTIES.deadline] ?? publishTime + DEFAULT_WAIT_MS) - publishTime;
    const startMs = monotonicNow();
    try {
      for (let waitedMs = 0; waitedMs <= maxWaitMs && call.reason === undefined; waitedMs = monotonicNow() - startMs) {
        if (waitedMs >= SILENT_AFTER_MS) remember(this.#silentCallers, callerId);
        if (this.#silentCallers.has(callerId)) slots.release(call);
        const controlTopic = control.open();
        if (control.current.isRefused) return await this.#refuse(producer, id);
        const canAsk = controlTopic !== undefined;
        if (canAsk) producer.send(statusMessage(id, run, "asking", { controlTopic })).catch(onFailed);
        const pauseMs = Math.max(canAsk ? MIN_REPEAT_MS : MIN_RECONNECT_CHECK_MS, waitedMs / 4);
        if (await resolvesWithin(answer.promise, pauseMs, systemClock)) return await answer.promise;
      }
      return false;
    } finally {
      control.close();
    }
  }

  async #refuse(producer: Producer<unknown>, id: string): Promise<false> {
    const message = `atMostOnce needs the control topic ${this.#services.controlTopic.topic}, which the broker refuses`;
    await producer.send(errorReply(id, message));
    return false;
  }

  /** Resolves with undefined if the handler may run. */
  async #acknowledge({ attempt }: Delivery, replyTopic: string, id: string): Promise<Outcome | undefined> {
    if (remember(this.#olderCallers, replyTopic)) this.#services.reports.onCallerCannotConfirm(replyTopic);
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
