import { randomUUID } from "node:crypto";
import type { Message, PulsarClient } from "@pulsewire/client";
import {
  callerIdOf,
  encodePayload,
  GRACE_MS,
  newRequestId,
  PROPERTIES,
  Producers,
  statusMessage,
} from "@pulsewire/client/internal";
import { Deferred, monotonicNow, systemClock } from "@pulsewire/protocol/internal";
import type { ControlTopic } from "./control-topic.ts";

/** Clocks can jump, so no request is skipped because of an older reading. */
const MAX_READING_AGE_MS = 10_000;
/** A request that was published this far in the future shows that the caller's clock is ahead. */
const MAX_SKEW_MS = 1000;
const MAX_CALLERS = 1000;

interface Caller {
  /** The caller's time minus this process's monotonic time. Delays lower it, so no request expires early. */
  offsetMs: number | undefined;
  /** When the last probe ended. Infinite while one is in flight. */
  probedAtMs: number;
  readonly probed: Deferred<void>;
  readonly unlisten: () => void;
}

/**
 * Decides whether a request has expired, by its caller's clock. The local clock only decides when to read that clock,
 * so requests that arrive in time need no round trip.
 *
 * The probe is a reply with an unknown id. The caller answers that with a cancellation, whose
 * publish time is the reading. A caller that does not answer is presumed gone.
 *
 * Without an answer in two seconds, the local clock decides, so an expired request can run if that clock is behind.
 */
export class RequestDeadlines {
  readonly #control: ControlTopic;
  /** Caches nothing, so that the broker can delete a dead caller's reply topic. */
  readonly #producers: Producers;
  readonly #onUnanswered: (replyTopic: string) => void;
  /** By {@link keyOf}, least recently probed first. */
  readonly #callers: Map<string, Caller> = new Map();

  constructor(
    client: Pick<PulsarClient, "createProducer">,
    control: ControlTopic,
    onUnanswered: (replyTopic: string) => void,
  ) {
    this.#control = control;
    this.#producers = new Producers(client, 0, () => ({ batchingEnabled: false }));
    this.#onUnanswered = onUnanswered;
  }

  /** Never rejects. */
  isExpired({ properties, publishTime }: Message<unknown>): boolean | Promise<boolean> {
    const deadline = Number(properties[PROPERTIES.deadline]);
    const replyTopic = properties[PROPERTIES.replyTo] ?? "";
    const callerId = callerIdOf(properties[PROPERTIES.id] ?? "");
    const known = this.#callerOf(properties);
    const nowMs = timeOf(known);
    const isLate = nowMs > deadline;
    const isEarly = publishTime > nowMs + MAX_SKEW_MS && properties[PROPERTIES.timeout] !== undefined;
    if (replyTopic === "" || !(isLate || isEarly)) return isLate;
    const isRecent = known !== undefined && monotonicNow() - known.probedAtMs < MAX_READING_AGE_MS;
    const caller = isRecent ? known : this.#startProbe(replyTopic, callerId);
    return caller.probed.promise.then(() => {
      const isExpired = timeOf(caller) > deadline;
      if (isExpired && PROPERTIES.stream in properties && PROPERTIES.acceptsStatus in properties)
        this.#reportExpired(replyTopic, properties[PROPERTIES.id] ?? "");
      return isExpired;
    });
  }

  /** Returns the time until the request's deadline, by the last reading of its caller's clock. */
  remainingMs({ properties }: Message<unknown>): number {
    const remainingMs = Number(properties[PROPERTIES.deadline]) - timeOf(this.#callerOf(properties));
    return Number.isNaN(remainingMs) ? Number.POSITIVE_INFINITY : remainingMs;
  }

  #callerOf(properties: Message<unknown>["properties"]): Caller | undefined {
    if (this.#callers.size === 0) return undefined;
    return this.#callers.get(keyOf(properties[PROPERTIES.replyTo] ?? "", callerIdOf(properties[PROPERTIES.id] ?? "")));
  }

  close(): Promise<void> {
    for (const { probed } of this.#callers.values()) probed.resolve();
    return this.#producers.close();
  }

  /** A stream outlives its request's deadline, so its caller may be waiting for this redelivery to continue it. */
  #reportExpired(topic: string, id: string): void {
    const status = statusMessage(id, randomUUID(), "expired");
    // Without the status, the caller times out.
    this.#producers.use({ topic }, (producer) => producer.send(status)).catch(() => {});
  }

  #startProbe(replyTopic: string, callerId: string): Caller {
    const id = newRequestId(callerId);
    const key = keyOf(replyTopic, callerId);
    const caller: Caller = {
      offsetMs: this.#callers.get(key)?.offsetMs,
      probedAtMs: Number.POSITIVE_INFINITY,
      probed: new Deferred(),
      // Outlives the probe, because a late answer is still a valid reading.
      unlisten: this.#control.listen(id, ({ publishTime }) => {
        caller.offsetMs = publishTime - monotonicNow();
        caller.probed.resolve();
      }),
    };
    this.#forget(key);
    this.#callers.set(key, caller);
    const [oldest = ""] = this.#callers.keys();
    if (this.#callers.size > MAX_CALLERS) this.#forget(oldest);
    void this.#probe(replyTopic, id, caller);
    return caller;
  }

  async #probe(replyTopic: string, id: string, caller: Caller): Promise<void> {
    const isSent = await this.#send(replyTopic, id).catch(() => false);
    const onTimeout = (): void => {
      caller.probed.resolve();
      if (caller.offsetMs === undefined) this.#onUnanswered(replyTopic);
    };
    const timer = systemClock.setTimeout(onTimeout, isSent ? GRACE_MS : 0);
    await caller.probed.promise;
    systemClock.clearTimeout(timer);
    caller.probedAtMs = monotonicNow();
  }

  async #send(replyTopic: string, id: string): Promise<boolean> {
    await this.#control.open();
    if (!this.#control.isReady) return false;
    const { value, properties } = encodePayload(undefined);
    const own = { [PROPERTIES.kind]: "rep", [PROPERTIES.id]: id, [PROPERTIES.cancelTo]: this.#control.topic };
    await this.#producers.use({ topic: replyTopic }, (producer) =>
      producer.send({ value, properties: { ...properties, ...own } }),
    );
    return true;
  }

  #forget(key: string): void {
    this.#callers.get(key)?.unlisten();
    this.#callers.delete(key);
  }
}

/** Replicas that share a reply topic have their own clocks. */
function keyOf(replyTopic: string, callerId: string): string {
  return `${callerId} ${replyTopic}`;
}

function timeOf(caller: Caller | undefined): number {
  return caller?.offsetMs === undefined ? Date.now() : monotonicNow() + caller.offsetMs;
}
