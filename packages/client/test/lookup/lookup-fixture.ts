import type { Command, CommandBodies } from "@pulsewire/protocol";
import { DEFAULT_BACKOFF, silentLogger } from "@pulsewire/protocol/internal";
import { ConnectionPool } from "../../src/connection/connection-pool.ts";
import { BinaryLookup } from "../../src/lookup/binary-lookup.ts";
import { ServiceHosts } from "../../src/lookup/service-hosts.ts";
import { noAuthentication } from "../../src/security/auth/authentication.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { FakeBroker, type FakePeer } from "../connection/fake-broker.ts";
import { ManualClock } from "../util/manual-clock.ts";

/** The response to a LOOKUP, or undefined to send none. */
export type LookupResponse = Partial<CommandBodies["LOOKUP_RESPONSE"]> | { readonly serverError: number } | undefined;

/** A binary lookup against fake brokers. */
export class LookupFixture {
  readonly clock = new ManualClock();
  readonly broker = new FakeBroker();
  readonly hosts: ServiceHosts;
  readonly pool: ConnectionPool;
  readonly inFlight: Limiter;
  readonly lookup: BinaryLookup;
  onLookup: (host: string, body: CommandBodies["LOOKUP"]) => LookupResponse = () => undefined;
  onPartitions: (
    body: CommandBodies["PARTITIONED_METADATA"],
  ) => Partial<CommandBodies["PARTITIONED_METADATA_RESPONSE"]> = () => ({ response: 0, partitions: 0 });
  onTopics: (
    body: CommandBodies["GET_TOPICS_OF_NAMESPACE"],
  ) => Partial<CommandBodies["GET_TOPICS_OF_NAMESPACE_RESPONSE"]> = () => ({});

  onSchema: (body: CommandBodies["GET_SCHEMA"]) => Partial<CommandBodies["GET_SCHEMA_RESPONSE"]> = () => ({});

  constructor(
    options: {
      readonly hosts?: readonly string[];
      readonly usesTls?: boolean;
      readonly listenerName?: string;
      readonly concurrent?: number;
      readonly maxWaiting?: number;
      readonly properties?: Record<string, string>;
    } = {},
  ) {
    const { clock, broker } = this;
    const names = options.hosts ?? ["entry"];
    this.hosts = new ServiceHosts(
      names.map((host) => ({ host, port: 6650 })),
      () => 0,
    );
    this.pool = new ConnectionPool({
      dialer: broker.dialer,
      authentication: noAuthentication,
      clock,
      logger: silentLogger,
      connectionTimeoutMs: 10_000,
      keepAliveIntervalMs: 30_000,
      requestTimeoutMs: 30_000,
      connectionsPerBroker: 1,
      connectionMaxIdleMs: 0,
      maxNumberOfRejectedRequestPerConnection: 50,
      random: () => 0,
    });
    this.inFlight = new Limiter(options.concurrent ?? 5000);
    this.lookup = new BinaryLookup({
      pool: this.pool,
      hosts: this.hosts,
      usesTls: options.usesTls ?? false,
      listenerName: options.listenerName,
      maxLookupRedirects: 20,
      inFlight: this.inFlight,
      maxWaitingLookups: options.maxWaiting ?? 45_000,
      lookupProperties: options.properties ?? {},
      lookupTimeoutMs: 30_000,
      backoff: DEFAULT_BACKOFF,
      clock,
      random: () => 0,
      logger: silentLogger,
    });
    broker.onCommand = (peer, command) => queueMicrotask(() => this.#answer(peer, command));
  }

  #answer(peer: FakePeer, command: Command): void {
    if (command.type === "PARTITIONED_METADATA") {
      const { requestId } = command.body;
      peer.send("PARTITIONED_METADATA_RESPONSE", { requestId, ...this.onPartitions(command.body) });
    }
    if (command.type === "GET_SCHEMA") {
      const { requestId } = command.body;
      peer.send("GET_SCHEMA_RESPONSE", { requestId, ...this.onSchema(command.body) });
    }
    if (command.type === "GET_TOPICS_OF_NAMESPACE") {
      const { requestId } = command.body;
      peer.send("GET_TOPICS_OF_NAMESPACE_RESPONSE", { requestId, ...this.onTopics(command.body) });
    }
    if (command.type !== "LOOKUP") return;
    const { requestId } = command.body;
    const answer = this.onLookup(peer.address.host, command.body);
    if (answer === undefined) return;
    if ("serverError" in answer) peer.send("ERROR", { requestId, error: answer.serverError, message: "" });
    else peer.send("LOOKUP_RESPONSE", { requestId, ...answer });
  }
}
