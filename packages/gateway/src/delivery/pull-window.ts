import type { DeliveryWindow } from "./delivery-window.ts";

/** Pull mode: delivers one message per permit granted by the client. */
export class PullWindow implements DeliveryWindow {
  #permits = 0;

  get isOpen(): boolean {
    return this.#permits > 0;
  }

  /** Unlike Apache Pulsar, ignores a permit for 0 or fewer messages. */
  permit(messages: number): void {
    if (messages > 0) this.#permits += messages;
  }

  onDelivered(): void {
    this.#permits -= 1;
  }
}
