import { Controller, Inject } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { Schema } from "@pulsewire/client";
import {
  deadTelemetryTopic,
  type Measurement,
  type Summary,
  summaryRequest,
  telemetryTopic,
} from "@pulsewire/messages";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { Alerts } from "./alerts.ts";
import { AnomalyDetector } from "./anomaly-detector.ts";

@Controller()
export class TelemetryController {
  readonly #alerts: Alerts;
  readonly #detector: AnomalyDetector = new AnomalyDetector();
  readonly #hosts: Set<string> = new Set();
  #measurements = 0;
  #deadLetters = 0;

  constructor(@Inject(Alerts) alerts: Alerts) {
    this.#alerts = alerts;
  }

  /** `ordering: "key"` spreads metrics across workers and keeps each metric's values in order. */
  @PulsarEvent(telemetryTopic, { ordering: "key", maxCrashes: 3, retry: { maxAttempts: 5, minDelayMs: 200 } })
  async onMeasurement(@Payload() measurement: Measurement): Promise<void> {
    const { host, at } = measurement;
    const anomaly = this.#detector.check(measurement);
    // If publishing the alert fails, the measurement is retried, so update the baseline only afterwards.
    if (anomaly !== undefined) await this.#alerts.raise({ host, text: anomaly, at });
    this.#detector.learn(measurement);
    this.#hosts.add(host);
    this.#measurements += 1;
  }

  @PulsarEvent(deadTelemetryTopic, {
    // A dead letter may not be JSON, which is the default.
    schema: Schema.bytes,
    // The worker's subscription keeps the dead letters for a replay, so don't acknowledge them there.
    subscription: "dead-letter-count",
  })
  onDeadLetter(): void {
    this.#deadLetters += 1;
  }

  @PulsarRequest(summaryRequest)
  summary(): Summary {
    return {
      hosts: [...this.#hosts],
      measurements: this.#measurements,
      alerts: this.#alerts.raised,
      deadLetters: this.#deadLetters,
    };
  }
}
