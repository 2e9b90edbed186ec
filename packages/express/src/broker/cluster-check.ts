import { ConnectError, type PulsarClient, type PulsarError } from "@pulsewire/client";
import {
  clusterErrorOf,
  internalsOf,
  type ReadinessRegister,
  readinessOf,
  refusesCredentials,
} from "@pulsewire/client/internal";

/** Longer than callers wait, so that a slow refusal of the credentials is still seen. */
const CHECK_TIMEOUT_MS = 3000;

/** Returns an error that names the OAuth 2.0 issuer, if the client is waiting for a token. */
export function slowIssuerOf(client: PulsarClient): ConnectError | undefined {
  const cause = internalsOf(client)?.silentIssuer;
  return cause && new ConnectError(cause.message, { cause });
}

/** Asks whether the cluster answers, and remembers why it does not. */
export class ClusterCheck {
  /** The latest result. Undefined if the cluster answered, or has not been asked. */
  error: PulsarError | undefined;
  readonly #client: PulsarClient;
  readonly #readiness: ReadinessRegister;
  readonly #waitMs: number;
  #running: Promise<void> | undefined;
  #isConfirming = false;
  #slowIssuer: PulsarError | undefined;
  #wasAccepted = false;
  #isTrying = false;

  /** @param waitMs how long a cluster may take before it counts as unreachable */
  constructor(client: PulsarClient, waitMs: number) {
    this.#client = client;
    this.#readiness = readinessOf(client);
    this.#waitMs = waitMs;
  }

  /** Whether a route or caller has found no broker, and none has answered a probe since. */
  get hasMissedBroker(): boolean {
    return this.#readiness.hasMissedBroker;
  }

  /** Whether `error` only means that a token was still loading. The check is still running. */
  get isWaitingForIssuer(): boolean {
    return this.error !== undefined && this.error === this.#slowIssuer;
  }

  /** Updates `error` within `waitMs`, and at once if the client has a connection. Never rejects. */
  run(): Promise<void> {
    this.#running ??= new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.#slowIssuer = slowIssuerOf(this.#client);
        this.error ??= this.#slowIssuer ?? new ConnectError(`no broker has answered within ${this.#waitMs} ms`);
        resolve();
      }, this.#waitMs);
      void clusterErrorOf(this.#client, CHECK_TIMEOUT_MS).then((error) => {
        clearTimeout(timer);
        this.#running = undefined;
        this.error = error && !refusesCredentials(error) ? (slowIssuerOf(this.#client) ?? error) : error;
        resolve();
      });
    });
    return this.#running;
  }

  /**
   * Asks for a broker's answer in the background, and then forgets the missed broker. A connection is not enough for that,
   * because a frozen broker keeps it open, and a proxy without brokers accepts it. Silence does not set `error`, because
   * other brokers may still be serving.
   */
  confirm(): void {
    if (!this.hasMissedBroker || this.#isConfirming) return;
    this.#isConfirming = true;
    void clusterErrorOf(this.#client, CHECK_TIMEOUT_MS, true).then((error) => {
      this.#isConfirming = false;
      if (error === undefined) this.#readiness.hasMissedBroker = false;
    });
  }

  /** Call when a route fails for lack of a broker. */
  onMissedBroker(): void {
    this.#readiness.hasMissedBroker = true;
  }

  onAccepted(): void {
    this.#wasAccepted = true;
    this.error = undefined;
  }

  /** Returns why the credentials were refused. Unless they are known to work, it tries them in the background. */
  refusal(): PulsarError | undefined {
    const refusal = refusesCredentials(this.error) ? this.error : undefined;
    if (!this.#isTrying && (refusal !== undefined || !this.#wasAccepted)) void this.#tryCredentials();
    return refusal;
  }

  async #tryCredentials(): Promise<void> {
    this.#isTrying = true;
    try {
      await internalsOf(this.#client)?.tryCredentials(AbortSignal.timeout(CHECK_TIMEOUT_MS));
      this.onAccepted();
    } catch (error) {
      // The first request reports any other error.
      if (refusesCredentials(error)) this.error = error;
    }
    this.#isTrying = false;
  }
}
