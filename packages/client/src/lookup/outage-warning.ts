import { type Clock, formatServiceHost, type Logger, warnOnce } from "@pulsewire/protocol/internal";
import type { HostPort } from "../connection/broker-address.ts";
import { isUnreachable, reportsOutage } from "../connection/outage.ts";
import type { PulsarError } from "../errors.ts";

const WARN_AFTER_MS = 2000;
const ADVICE = "The address responds, but no broker is ready. If it is a proxy, check the brokers behind it.";

/** Warns once if the first lookups keep reporting an outage, which is otherwise silent until the operation timeout. */
export class OutageWarning {
  readonly #clock: Clock;
  readonly #logger: Logger;
  #sinceMs: number | undefined;
  #isStopped = false;

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  onFailure(host: HostPort, error: PulsarError): void {
    if (!isUnreachable(error)) this.stop();
    if (this.#isStopped || !reportsOutage(error)) return;
    const now = this.#clock.monotonicNow();
    this.#sinceMs ??= now;
    if (now - this.#sinceMs < WARN_AFTER_MS) return;
    this.stop();
    const address = formatServiceHost(host);
    const message = `cannot reach a broker at ${address} (${error.serverMessage}). ${ADVICE}`;
    warnOnce(this.#logger, "PULSEWIRE_BROKER_UNREACHABLE", message, { address });
  }

  stop(): void {
    this.#isStopped = true;
  }
}
