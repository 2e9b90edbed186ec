import { randomUUID } from "node:crypto";
import type { Message, PulsarClient } from "@pulsewire/client";
import { Deferred, monotonicNow, systemClock } from "@pulsewire/protocol/internal";
import { Producers } from "../producers.ts";
import { GRACE_MS } from "../wire/heartbeats.ts";
import { encodePayload } from "../wire/payload.ts";
import { PROPERTIES } from "../wire/properties.ts";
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
 * The probe is a reply with an unknown id. Every release of `PulsarClientProxy` answers that with a cancellation, whose
 * publish time is the reading. A caller that does not answer is presumed gone.
 */
export class RequestDeadlines {
  readonly #control: ControlTopic;
  /** Caches nothing, so that the broker can delete a dead caller's reply topic. */
  readonly #producers: Producers;
  readonly #onUnanswered: (replyTopic: string) => void;
  /** By reply topic, least recently probed first. */
  readonly #callers: Map<string, Caller> = new Map();

  constructor(client: PulsarClient, control: ControlTopic, onUnanswered: (replyTopic: string) => void) {
    this.#control = control;
    this.#producers = new Producers(client, 0, () => ({ batchingEnabled: false }));
    this.#onUnanswered = onUnanswered;
  }

  /** Never rejects. */
  isExpired({ properties, publishTime }: Message<unknown>): boolean | Promise<boolean> {
    const deadline = Number(properties[PROPERTIES.deadline]);
    const replyTopic = properties[PROPERTIES.replyTo] ?? "";
    const known = this.#callers.get(replyTopic);
    const nowMs = timeOf(known);
    const isLate = nowMs > deadline;
    const isEarly = publishTime > nowMs + MAX_SKEW_MS && properties[PROPERTIES.timeout] !== undefined;
    if (replyTopic === "" || !(isLate || isEarly)) return isLate;
    const isRecent = known !== undefined && monotonicNow() - known.probedAtMs < MAX_READING_AGE_MS;
    const caller = isRecent ? known : this.#startProbe(replyTopic);
    return caller.probed.promise.then(() => timeOf(caller) > deadline);
  }

  close(): Promise<void> {
    for (const { probed } of this.#callers.values()) probed.resolve();
    return this.#producers.close();
  }

  #startProbe(replyTopic: string): Caller {
    const id = randomUUID();
    const caller: Caller = {
      offsetMs: this.#callers.get(replyTopic)?.offsetMs,
      probedAtMs: Number.POSITIVE_INFINITY,
      probed: new Deferred(),
      // Outlives the probe, because a late answer is still a valid reading.
      unlisten: this.#control.listen(id, ({ publishTime }) => {
        caller.offsetMs = publishTime - monotonicNow();
        caller.probed.resolve();
      }),
    };
    this.#forget(replyTopic);
    this.#callers.set(replyTopic, caller);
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

  #forget(replyTopic: string): void {
    this.#callers.get(replyTopic)?.unlisten();
    this.#callers.delete(replyTopic);
  }
}

function timeOf(caller: Caller | undefined): number {
  return caller?.offsetMs === undefined ? Date.now() : monotonicNow() + caller.offsetMs;
}
