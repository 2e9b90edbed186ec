import { Controller, Inject } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { type Measurement, type Summary, summaryRequest, telemetryTopic } from "@pulsewire/messages";
import { type PulsarContext, PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { Alerts } from "./alerts.ts";
import { AnomalyDetector } from "./anomaly-detector.ts";
import { subscription } from "./subscription.ts";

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

  /** Uses a plain name, because the definition would reject the invalid measurements that end up here. */
  @PulsarEvent(`${telemetryTopic.name}-${subscription}-DLQ`)
  async onDeadLetter(@Ctx() context: PulsarContext): Promise<void> {
    const reason = context.getProperty("pw-reason") ?? "too many failed attempts";
    await this.#alerts.raise({ host: "telemetry", text: `A message was dead-lettered: ${reason}`, at: Date.now() });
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
