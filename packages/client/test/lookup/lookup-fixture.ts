import type { Command, CommandBodies } from "@pulsewire/protocol";
import { silentLogger } from "@pulsewire/protocol/internal";
import { ClusterLink } from "../../src/failover/cluster-link.ts";
import type { ServiceHosts } from "../../src/lookup/service-hosts.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { FakeBroker, type FakePeer } from "../connection/fake-broker.ts";
import { testOptions } from "../test-kit.ts";
import { ManualClock } from "../util/manual-clock.ts";

/** The response to a LOOKUP, or undefined to send none. */
export type LookupResponse = Partial<CommandBodies["LOOKUP_RESPONSE"]> | { readonly serverError: number } | undefined;

/** A binary lookup against fake brokers. */
export class LookupFixture {
  readonly clock = new ManualClock();
  readonly broker = new FakeBroker();
  readonly warnings: string[] = [];
  readonly hosts: ServiceHosts;
  readonly link: ClusterLink;
  readonly inFlight: Limiter;
  readonly lookup: ClusterLink["lookup"];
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
    const { hosts = ["entry"], concurrent = 5000, maxWaiting = 45_000 } = options;
    const defaults = testOptions(clock, broker.dialer);
    const target = {
      ...defaults.target,
      hosts: hosts.map((host) => ({ host, port: 6650 })),
      usesTls: options.usesTls ?? false,
    };
    this.inFlight = new Limiter(concurrent);
    this.link = new ClusterLink(target, {
      ...defaults,
      logger: { ...silentLogger, warn: (message) => void this.warnings.push(message) },
      connectionMaxIdleMs: 0,
      listenerName: options.listenerName,
      inFlight: this.inFlight,
      concurrentLookupRequests: concurrent,
      maxLookupRequests: concurrent + maxWaiting,
      lookupProperties: options.properties ?? {},
    });
    this.hosts = this.link.hosts;
    this.lookup = this.link.lookup;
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
