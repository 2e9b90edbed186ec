import { type Clock, resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import { isTransient } from "../faults/encryption-refusal.ts";
import { explainFault } from "../faults/operator-faults.ts";
import { refusalOf } from "../faults/refusal-of.ts";
import type { Producer } from "../producer/producer.ts";
import type { CallerReports } from "./caller-reports.ts";
import { type Attacher, Producers } from "./producers.ts";
import { heartbeatTimeoutMs } from "./wire/heartbeats.ts";
import { PROPERTIES } from "./wire/properties.ts";
import { withoutProbes } from "./without-probes.ts";

/** Control topics are non-persistent, so a heartbeat can be lost. */
const HEARTBEATS_PER_TIMEOUT = 4;
const MAX_ANSWER_PRODUCERS = 1000;
const ANSWER_PRODUCER_IDLE_MS = 60_000;
/** A service also notices a closed caller by its missing heartbeats, so a close does not wait long to tell it. */
const MAX_CLOSE_MS = 500;

/** Sends answers, heartbeats and cancellations to the services' control topics. */
export class StreamControl {
  /**
   * False once the broker has rejected a heartbeat, so that later requests do not promise any. The caller's running
   * streams fail then.
   */
  canSendHeartbeats = true;
  readonly #reports: CallerReports;
  readonly #clock: Clock;
  /** Caches nothing, so that the broker can delete the control topics of services that have exited. */
  readonly #producers: Producers;
  /** Stays open between requests, because a handler with `atMostOnce` waits for each answer. */
  readonly #answerProducers: Producers;
  readonly #answering: Set<Promise<unknown>> = new Set();
  /** Requests with a cancellation in flight. */
  readonly #cancelling: Set<string> = new Set();

  constructor(client: Attacher, reports: CallerReports, clock: Clock = systemClock) {
    this.#reports = reports;
    this.#clock = clock;
    const settings = { blockIfQueueFull: true, batchingMaxPublishDelayMs: 0 };
    this.#producers = new Producers(client, 0, () => settings);
    this.#answerProducers = new Producers(
      withoutProbes(client),
      MAX_ANSWER_PRODUCERS,
      () => settings,
      ANSWER_PRODUCER_IDLE_MS,
    );
  }

  /** Rejects unless the topic accepts a producer. */
  tryProducer(topic: string): Promise<void> {
    return this.#producers.check({ topic });
  }

  /**
   * Resolves with the broker's refusal, if any. After any other failure, the service asks again.
   *
   * @param run the permitted run, or undefined if the call has ended
   */
  answer(topic: string, id: string, run?: string): Promise<PulsarError | undefined> {
    return this.#answer(topic, { [PROPERTIES.request]: id, ...(run !== undefined && { [PROPERTIES.run]: run }) });
  }

  /** Ends a run whose replies are of no use. The stream's heartbeats would keep it running. */
  dismiss(topic: string, id: string, run: string): Promise<unknown> {
    return this.#answer(topic, { [PROPERTIES.request]: id, [PROPERTIES.run]: run, [PROPERTIES.ignored]: "1" });
  }

  async #answer(topic: string, properties: Readonly<Record<string, string>>): Promise<PulsarError | undefined> {
    const message = { value: new Uint8Array(), properties };
    // A closing client creates no producer, and is about to close that of the heartbeats.
    const sent =
      this.#producers.peek({ topic })?.send(message) ??
      this.#answerProducers.use({ topic }, (producer) => producer.send(message));
    this.#answering.add(sent);
    const refusal = await sent.then(() => undefined, refusalOf);
    this.#answering.delete(sent);
    this.#reports.log.refusal(`cannot answer a service through ${topic}`, refusal);
    return refusal;
  }

  /** Never rejects: the next reply triggers another attempt. */
  async cancel(topic: string, id: string): Promise<void> {
    if (this.#cancelling.has(id)) return;
    this.#cancelling.add(id);
    await this.#producers
      .use({ topic }, (producer) => send(producer, PROPERTIES.id, id))
      .catch((error: unknown) =>
        this.#reports.log.refusal(`cannot cancel a reply stream through ${topic}`, refusalOf(error)),
      );
    this.#cancelling.delete(id);
  }

  /** Sends heartbeats while the request is pending. Never rejects. */
  async keepAlive(topic: string, id: string, requestTimeoutMs: number, isPending: () => boolean): Promise<void> {
    const intervalMs = heartbeatTimeoutMs(requestTimeoutMs) / HEARTBEATS_PER_TIMEOUT;
    const pause = (): Promise<void> => new Promise((resolve) => this.#clock.setTimeout(resolve, intervalMs));
    const sendHeartbeats = async (producer: Producer<unknown>): Promise<void> => {
      while (isPending()) await Promise.all([send(producer, PROPERTIES.heartbeat, id), pause()]);
    };
    while (isPending()) {
      try {
        await this.#producers.use({ topic }, sendHeartbeats);
      } catch (error) {
        if (isPending() && this.canSendHeartbeats && PulsarError.isPulsarError(error) && !isTransient(error)) {
          this.canSendHeartbeats = false;
          this.#reports.warn(`cannot send reply stream heartbeats to ${topic}: ${explainFault(error)}`);
        }
        await pause();
      }
    }
  }

  async close(): Promise<void> {
    if (this.#answering.size > 0)
      await resolvesWithin(Promise.allSettled(this.#answering), MAX_CLOSE_MS, this.#clock, true);
    await Promise.all([this.#producers.close(), this.#answerProducers.close()]);
  }
}

function send(producer: Producer<unknown>, property: string, id: string): Promise<unknown> {
  return producer.send({ value: new Uint8Array(), properties: { [property]: id } });
}
