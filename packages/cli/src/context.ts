import { constants } from "node:os";
import { PulsarAdmin } from "@pulsewire/admin";
import { type Logger, PulsarClient } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { CommandError, EXIT, messageOf, Stopped } from "./errors.ts";
import { isSameCluster } from "./same-cluster.ts";
import {
  clientOptionsFor,
  type GlobalFlags,
  optionsFor,
  resolveSettings,
  SET_ADMIN_URL,
  type Settings,
  type UrlName,
} from "./settings.ts";
import { Terminal } from "./terminal/terminal.ts";
import type { Row } from "./terminal/text.ts";

/** How long a stopped command may wait for a slow broker or a full pipe. */
const GRACE_MS = 5000;

/** Owns what one run of a command needs: its settings, terminal, connections and cancellation. */
export class Context {
  readonly flags: GlobalFlags;
  settings: Settings;
  readonly terminal: Terminal;
  /** Aborts on Ctrl-C, and when no broker listens. */
  readonly signal: AbortSignal;
  readonly #controller = new AbortController();
  #client: PulsarClient | undefined;
  #admin: PulsarAdmin | undefined;

  constructor(flags: GlobalFlags) {
    this.flags = flags;
    this.settings = resolveSettings(flags, process.env);
    this.signal = this.#controller.signal;
    this.terminal = new Terminal(flags.json, this.signal);
    for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
      const exitCode = 128 + constants.signals[name];
      // A second signal has its default effect.
      process.once(name, () => {
        this.terminal.hint("");
        this.#controller.abort(new Stopped("interrupted", exitCode));
        setTimeout(() => process.exit(exitCode), GRACE_MS).unref();
      });
    }
  }

  get client(): PulsarClient {
    const { settings } = this;
    this.#client ??= new PulsarClient({ ...clientOptionsFor(settings.serviceUrl, settings), logger: this.#logger });
    return this.#client;
  }

  get admin(): PulsarAdmin {
    const { adminUrl, serviceUrl } = this.settings;
    if (adminUrl === undefined) {
      throw new CommandError(`the admin API of ${serviceUrl} is unknown; ${SET_ADMIN_URL}`, EXIT.usage);
    }
    this.#admin ??= new PulsarAdmin({ ...optionsFor(adminUrl, this.settings), logger: this.#logger });
    return this.#admin;
  }

  /** Call before using a URL. Rejects if it comes from another source and may belong to another cluster. */
  async confirmUrl(name: UrlName): Promise<void> {
    const { settings } = this;
    if (settings.unconfirmed?.name !== name) return;
    const { url, chosenUrl } = settings.unconfirmed;
    if (!(await isSameCluster([chosenUrl, url], settings, this.signal))) {
      const problem = `cannot confirm that ${chosenUrl} and ${url} are the same cluster`;
      throw new CommandError(`${problem}; pass both --service-url and --admin-url`, EXIT.usage);
    }
    this.settings = { ...settings, [name]: url, unconfirmed: undefined };
  }

  /** How messages name the cluster. */
  get cluster(): string {
    const { adminUrl, serviceUrl } = this.settings;
    return (this.#admin && adminUrl) ?? serviceUrl;
  }

  /** Prints the result of a change, and names the cluster. */
  reportChange(json: Row, text: string): Promise<void> {
    return this.terminal.result({ ...json, cluster: this.cluster }, `${text} on ${this.cluster}`);
  }

  /** Asks before a destructive admin request, and names the cluster. */
  async confirm(action: string): Promise<void> {
    void this.admin;
    if (!this.flags.yes) await this.terminal.confirm(`${action} on ${this.cluster}`);
  }

  /** Runs work that only ends when the user stops it, so stopping is not a failure. */
  async untilStopped(work: () => Promise<unknown>): Promise<void> {
    await work().catch((error: unknown) => {
      if (!(error instanceof Stopped)) throw error;
    });
  }

  /** Sends the remaining acknowledgements. */
  async close(): Promise<void> {
    this.terminal.close();
    await Promise.all([this.#client?.close({ timeoutMs: this.settings.timeoutMs }), this.#admin?.close()]);
  }

  readonly #warn: Logger["warn"] = (message, { code, error } = {}) => {
    // The client would retry until the timeout, which suits a service better than a person.
    if (code === "PULSEWIRE_BROKER_UNREACHABLE" && /ECONNREFUSED|ENOTFOUND/.test(message)) {
      this.#controller.abort(new CommandError(message, EXIT.unreachable));
    } else this.terminal.note(`warning: ${message}${error === undefined ? "" : `: ${messageOf(error)}`}`);
  };

  readonly #logger: Logger = { ...silentLogger, warn: this.#warn, error: this.#warn };
}
