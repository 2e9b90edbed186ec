import { monotonicNow } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";

const MIN_REPEAT_INTERVAL_MS = 5000;

/** Checks whether a reply topic accepts producers. A service that the broker refuses has no way to report that. */
export class ReplyTopicCheck {
  /** Whether services without a control topic can use the reply topic instead. */
  canPublish = false;
  /** The broker's error, if a service would get it too. */
  refusal: PulsarError | undefined;
  readonly #tryProducer: () => Promise<void>;
  /** Monotonic time before which {@link repeat} does nothing. */
  #nextAtMs = 0;

  constructor(tryProducer: () => Promise<void>) {
    this.#tryProducer = tryProducer;
  }

  /** Never rejects. */
  async run(): Promise<void> {
    try {
      await this.#tryProducer();
      this.canPublish = true;
      this.refusal = undefined;
    } catch (error) {
      if (!PulsarError.isPulsarError(error) || error.serverError === undefined) return;
      this.canPublish = false;
      // A caller only needs the permission to consume, and the broker logs each denial.
      if (error.code === "AUTHORIZATION") this.#nextAtMs = Number.POSITIVE_INFINITY;
      else this.refusal = error;
    }
  }

  /** Runs in the background, unless it did so recently. */
  repeat(): void {
    if (monotonicNow() < this.#nextAtMs) return;
    this.#nextAtMs = monotonicNow() + MIN_REPEAT_INTERVAL_MS;
    void this.run();
  }
}
