import { Inject, Injectable } from "@nestjs/common";
import { type Alert, alertsTopic } from "@pulsewire/messages";
import { PulsarClientProxy } from "@pulsewire/nestjs";

/** Publishes alerts for the on-call team. */
@Injectable()
export class Alerts {
  readonly #pulsar: PulsarClientProxy;
  #raised = 0;

  constructor(@Inject(PulsarClientProxy) pulsar: PulsarClientProxy) {
    this.#pulsar = pulsar;
  }

  get raised(): number {
    return this.#raised;
  }

  /** Resolves once the broker has stored the alert. */
  async raise(alert: Alert): Promise<void> {
    await this.#pulsar.publishTo(alertsTopic, alert, { eventTime: alert.at });
    this.#raised += 1;
  }
}
