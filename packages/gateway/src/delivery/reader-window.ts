import type { DeliveryWindow } from "./delivery-window.ts";

/** Limits a reader's unconfirmed messages. Confirmations are counted, not matched by id. */
export class ReaderWindow implements DeliveryWindow {
  readonly #size: number;
  #unconfirmed = 0;

  constructor(size: number) {
    this.#size = size;
  }

  get isOpen(): boolean {
    return this.#unconfirmed < this.#size;
  }

  onDelivered(): void {
    this.#unconfirmed += 1;
  }

  onConfirmed(): void {
    if (this.#unconfirmed > 0) this.#unconfirmed -= 1;
  }
}
