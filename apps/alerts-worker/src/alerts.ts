import { Injectable } from "@nestjs/common";
import type { Producer } from "@pulsewire/client";
import { type Alert, alertsTopic } from "@pulsewire/messages";
import { InjectProducer } from "@pulsewire/nestjs";

/** Publishes alerts for the on-call team. */
@Injectable()
export class Alerts {
  readonly #producer: Producer<Alert>;
  #raised = 0;

  constructor(@InjectProducer(alertsTopic) producer: Producer<Alert>) {
    this.#producer = producer;
  }

  get raised(): number {
    return this.#raised;
  }

  /** Resolves once the broker has stored the alert. */
  async raise(alert: Alert): Promise<void> {
    await this.#producer.send({ value: alert, eventTime: alert.at });
    this.#raised += 1;
  }
}
