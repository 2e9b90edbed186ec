import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
import type { ConsumerState } from "./consumer.ts";

/** A topic that moves to another broker is normally back sooner. */
const WARN_AFTER_MS = 5000;

/** @param text continues a sentence that starts with the consumer's name */
type Warn = (code: "PULSEWIRE_DISCONNECTED" | "PULSEWIRE_RECONNECTED", text: string) => void;

/** Warns once if a consumer stays disconnected, and again when it is back. */
export class OutageWatch {
  readonly #clock: Clock;
  readonly #cause: () => PulsarError | undefined;
  readonly #warn: Warn;
  #timer: Timer | undefined;
  #hasWarned = false;

  constructor(clock: Clock, cause: () => PulsarError | undefined, warn: Warn) {
    this.#clock = clock;
    this.#cause = cause;
    this.#warn = warn;
  }

  onStateChange(state: ConsumerState): void {
    this.#clock.clearTimeout(this.#timer);
    if (state === "reconnecting") this.#timer = this.#clock.setTimeout(() => this.#onOutage(), WARN_AFTER_MS);
    if (state === "ready" && this.#hasWarned) this.#warn("PULSEWIRE_RECONNECTED", "has reconnected");
    this.#hasWarned = false;
  }

  #onOutage(): void {
    this.#hasWarned = true;
    const cause = this.#cause();
    const reason = cause === undefined ? "" : `: ${cause.message}`;
    const text = `has been disconnected for ${WARN_AFTER_MS / 1000} s and keeps trying to reconnect${reason}`;
    this.#warn("PULSEWIRE_DISCONNECTED", text);
  }
}
