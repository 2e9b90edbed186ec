import { AlreadyClosedError, type PulsarError, type ReadinessReport } from "@pulsewire/client";
import { findingsOf, type OperatorLog, readinessReport } from "@pulsewire/client/internal";
import type { ClientPool } from "./clients/client-pool.ts";
import type { Credentials } from "./clients/credentials.ts";
import { usesOwnCredentials } from "./clients/own-credentials.ts";
import type { GatewayOptions } from "./options/gateway-options.ts";

const ANONYMOUS: Credentials = { authorization: undefined };
const FACTORY_TIMEOUT_MS = 1000;

/** Decides whether a gateway should get new sessions. The producers and consumers of its sessions do not count. */
export class Readiness {
  readonly #clients: ClientPool;
  readonly #hasOwnCredentials: boolean;
  readonly #log: OperatorLog;
  readonly #ending: AbortSignal;
  #checking: Promise<PulsarError | undefined> | undefined;
  #printedCode: string | undefined;

  constructor(given: GatewayOptions["client"], clients: ClientPool, log: OperatorLog, ending: AbortSignal) {
    this.#clients = clients;
    this.#hasOwnCredentials = usesOwnCredentials(given, ANONYMOUS);
    this.#log = log;
    this.#ending = ending;
  }

  async check(): Promise<ReadinessReport> {
    // Anyone may call a probe, so concurrent calls share one connection attempt.
    if (!this.#ending.aborted) {
      this.#checking ??= this.#findClusterError().finally(() => {
        this.#checking = undefined;
      });
    }
    const found = this.#ending.aborted ? undefined : await this.#checking;
    if (this.#ending.aborted) return reportOf(new AlreadyClosedError("the gateway is shutting down"));
    if (found !== undefined && found.code !== this.#printedCode) {
      this.#log.failure("readiness failure", "PULSEWIRE_NOT_READY", "the WebSocket gateway is not ready", found);
    }
    this.#printedCode = found?.code;
    return reportOf(found);
  }

  async #findClusterError(): Promise<PulsarError | undefined> {
    // An application's factory may refuse a caller without credentials, which says nothing about the cluster.
    const lease = await this.#clients
      .lease(ANONYMOUS, () => {}, AbortSignal.timeout(FACTORY_TIMEOUT_MS))
      .catch(() => undefined);
    try {
      const error = lease && (await findingsOf(lease.client)).clusterError;
      // A broker that demands credentials has answered, and the callers bring theirs.
      return error?.code === "AUTHENTICATION" && !this.#hasOwnCredentials ? undefined : error;
    } finally {
      lease?.release({ linger: true });
    }
  }
}

function reportOf(clusterError: PulsarError | undefined): ReadinessReport {
  return readinessReport(clusterError === undefined ? [] : [clusterError.code], clusterError);
}
