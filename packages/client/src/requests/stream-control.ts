import { type Clock, systemClock } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import { isTransient } from "../faults/encryption-refusal.ts";
import { explainFault } from "../faults/operator-faults.ts";
import { refusalOf } from "../faults/refusal-of.ts";
import type { Producer } from "../producer/producer.ts";
import type { CallerReports } from "./caller-reports.ts";
import { type Attacher, Producers } from "./producers.ts";
import { heartbeatTimeoutMs } from "./wire/heartbeats.ts";
import { PROPERTIES } from "./wire/properties.ts";

/** Control topics are non-persistent, so a heartbeat can be lost. */
const HEARTBEATS_PER_TIMEOUT = 4;

/** Sends heartbeats and cancellations for reply streams to the services' control topics. */
export class StreamControl {
  /** False once the broker has rejected a heartbeat, so that later requests do not promise any. */
  canSendHeartbeats = true;
  readonly #reports: CallerReports;
  readonly #clock: Clock;
  /** Caches nothing, so that the broker can delete the control topics of services that have exited. */
  readonly #producers: Producers;
  /** Requests with a cancellation in flight. */
  readonly #cancelling: Set<string> = new Set();

  constructor(client: Attacher, reports: CallerReports, clock: Clock = systemClock) {
    this.#reports = reports;
    this.#clock = clock;
    this.#producers = new Producers(client, 0, () => ({}));
  }

  /** Rejects unless the topic accepts a producer. */
  tryProducer(topic: string): Promise<void> {
    return this.#producers.check({ topic });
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

  close(): Promise<void> {
    return this.#producers.close();
  }
}

function send(producer: Producer<unknown>, property: string, id: string): Promise<unknown> {
  return producer.send({ value: new Uint8Array(), properties: { [property]: id } });
}
