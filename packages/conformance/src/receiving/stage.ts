import { setMaxListeners } from "node:events";
import { basename } from "node:path";
import { type PulsarClient, TokenAuthentication } from "@pulsewire/client";
import type { CliContext } from "../cli/run-cli.ts";
import { BehaviourContext } from "../suite/behaviour-context.ts";
import type { Address } from "./address.ts";
import { Cell, type Round, type Row } from "./cell.ts";
import { Cluster } from "./cluster.ts";
import { captureGlobalLogs } from "./global-logs.ts";
import type { Server, Servers } from "./servers.ts";

/** How long a cell waits for what it expects. Only a failing cell uses it up. */
export const WAIT_MS: number = Number(process.env["PULSEWIRE_RECEIVING_WAIT_MS"] ?? 45_000);

const START_TIMEOUT_MS = 60_000;

/** Runs all parts side by side, and gives a disruption its steps. */
export class Stage {
  readonly cells: readonly Cell[];
  readonly address: Address;
  /** The cluster that gets the new messages. */
  cluster: Cluster;
  /** When the parts had received their first messages, by `performance.now()`. */
  readyAt = 0;
  /** The cells that did not report an unavailable topic. */
  readonly silent: Set<Cell> = new Set();
  readonly #servers: Servers;
  readonly #context: CliContext;
  readonly #partContexts: CliContext[] = [];
  readonly #clients: PulsarClient[] = [];
  readonly #ending = new AbortController();

  constructor(servers: Servers, server: Server, address: Address, rows: readonly Row[]) {
    const broker = { serviceUrl: address.url, adminUrl: server.adminUrl, admin: server.admin };
    setMaxListeners(0, this.#ending.signal);
    this.#servers = servers;
    this.#context = new BehaviourContext(broker, servers.adapter.shared.version, this.#ending.signal);
    this.#context.onEnd(() => address.close());
    this.address = address;
    this.cells = rows.map((row) => new Cell(row, this.#context.newTopic()));
    this.cluster = this.#clusterOn(server);
  }

  async addCluster(): Promise<Cluster> {
    const cluster = this.#clusterOn(await this.#servers.get("second"));
    await cluster.createNamespace();
    return cluster;
  }

  /** Creates the topics with their old messages, and starts the parts. */
  async start(secondUrl?: string): Promise<void> {
    await this.cluster.createTopics();
    await this.cluster.store("old");
    await this.startParts(secondUrl);
  }

  /** Resolves once each part has received its first messages, and each caller has requests pending. */
  async startParts(secondUrl?: string): Promise<void> {
    await Promise.all(this.cells.map((cell) => this.#open(cell, secondUrl)));
    const stop = captureGlobalLogs(this.cells);
    this.#context.onEnd(async () => stop());
    await this.cluster.store("before", "unreplicated");
    await Promise.all(
      this.cells.map(async (cell) => {
        await Promise.all([cell.messagesOf("during"), cell.messagesOf("late")]);
        const isReady = (): boolean => cell.hasReceived("before") && cell.hasReceived("unreplicated");
        if (await cell.seen.until(isReady, START_TIMEOUT_MS)) return;
        throw new Error(`${cell.row.name} missed messages before the disruption\n${cell.describe()}`);
      }),
    );
    for (const cell of this.cells) cell.markDisruption();
    this.readyAt = performance.now();
  }

  /** Stores messages that every part must receive. */
  async publish(round: Round = "during"): Promise<void> {
    await Promise.all(this.cells.map((cell) => cell.expect(round)));
    await this.cluster.store(round);
  }

  /** Lets the parts reach the current cluster at their old URL. */
  async reopen(): Promise<void> {
    await this.address.reopen(this.cluster.server.serviceUrl);
  }

  updateServiceUrl(): void {
    for (const client of this.#clients) client.updateServiceUrl(this.cluster.server.serviceUrl);
  }

  async setGrant(isGranted: boolean): Promise<void> {
    const { namespaces } = this.cluster.server.admin;
    // Temporary reply topics are in the default namespace.
    for (const namespace of [this.#context.namespace, "public/default"]) {
      if (isGranted) await namespaces.grantPermissionOnNamespace(namespace, this.#role, ["produce", "consume"]);
      else await namespaces.revokePermissionsOnNamespace(namespace, this.#role);
    }
  }

  async waitForReports(): Promise<void> {
    await Promise.all(
      this.cells.map(async (cell) => {
        if (!(await cell.seen.until(() => cell.hasReported, 5000 + Math.min(WAIT_MS, 20_000)))) this.silent.add(cell);
      }),
    );
  }

  async close(): Promise<void> {
    this.#ending.abort();
    await Promise.allSettled(this.#partContexts.map((context) => context.end()));
    await this.#context.end();
  }

  get #role(): string {
    return basename(this.#context.namespace);
  }

  #clusterOn(server: Server): Cluster {
    const cluster = new Cluster(server, this.#context.namespace, this.cells);
    this.#context.onEnd(() => cluster.disconnect());
    return cluster;
  }

  async #open(cell: Cell, secondUrl: string | undefined): Promise<void> {
    const { topic, seen, row } = cell;
    const { broker, version, signal, namespace } = this.#context;
    // With a context each, the parts can close at the same time.
    const context = new BehaviourContext(broker, version, signal);
    this.#partContexts.push(context);
    const token = this.cluster.server.tokenOf?.(this.#role);
    const client = context.connect({
      authentication: token === undefined ? undefined : new TokenAuthentication(token),
      logger: seen.logger,
      backoff: { initialMs: 100, maxMs: 1000 },
    });
    this.#clients.push(client);
    const operator = (): PulsarClient => this.cluster.client;
    const setup = { context, namespace, topic, seen, client, token, secondUrl, operator, signal };
    cell.controls = (await row.part.open(setup)) ?? {};
  }
}
