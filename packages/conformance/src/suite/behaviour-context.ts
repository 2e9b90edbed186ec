import { randomBytes } from "node:crypto";
import type { PulsarAdmin } from "@pulsewire/admin";
import { isAtLeast } from "@pulsewire/apache-pulsar";
import { type ClientSettings, PulsarClient } from "@pulsewire/client";
import type { CommandConnect } from "@pulsewire/protocol";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import type { PulsarProxy, PulsarProxyOptions } from "../pulsar-proxy/pulsar-proxy.ts";
import { startRealProxy } from "../pulsar-proxy/real-proxy.ts";
import {
  type SimulatedProxy,
  type SimulatedProxyOptions,
  startSimulatedProxy,
} from "../pulsar-proxy/simulated-proxy.ts";
import { RawClient } from "../raw/raw-client.ts";
import { usesProxy } from "../run/environment.ts";
import { reportLog } from "./log-report.ts";
import { reportTopic } from "./topic-report.ts";

export interface BehaviourBroker {
  readonly serviceUrl: string;
  /** The broker's own URL, if `serviceUrl` is a proxy's. */
  readonly directUrl?: string | undefined;
  readonly adminUrl: string;
  readonly admin: PulsarAdmin;
  /** Set for an Apache Pulsar instance that the run started. */
  readonly logFile?: string | undefined;
}

/** Gives each test its own namespace, and resources that are closed when it ends. Arrow methods can be destructured. */
export class BehaviourContext<B extends BehaviourBroker> {
  readonly broker: B;
  /** The broker's Pulsar version, such as `5.0.1`. */
  readonly version: string;
  /** Aborts when the test times out. */
  readonly signal: AbortSignal;
  /** Keeps the test's bundles, system topics and policies apart from those of other tests. */
  readonly namespace: string = `public/test-${randomBytes(5).toString("hex")}`;
  /** A unique topic, auto-created on first use. */
  readonly topic: string;
  readonly #topics: string[] = [];
  readonly #closing: (() => Promise<unknown>)[] = [];

  constructor(broker: B, version: string, signal: AbortSignal) {
    this.broker = broker;
    this.version = version;
    this.signal = signal;
    this.topic = this.newTopic();
  }

  /** Creates the test's namespace. */
  async begin(): Promise<void> {
    await this.admin.namespaces.createNamespace(this.namespace);
  }

  get admin(): PulsarAdmin {
    return this.broker.admin;
  }

  /** The broker's URL, also in a run through Apache Pulsar's proxy. */
  get directUrl(): string {
    return this.broker.directUrl ?? this.broker.serviceUrl;
  }

  /** Returns whether the broker has this Pulsar version, such as `4.2`, or a newer one. */
  readonly since = (version: string): boolean => isAtLeast(this.version, version);

  /** Returns another unique topic name. It is short, because brokers only watch patterns of up to 50 characters. */
  readonly newTopic = (namespace = this.namespace): string => {
    const topic = `persistent://${namespace}/t-${randomBytes(6).toString("hex")}`;
    this.#topics.push(topic);
    return topic;
  };

  /** Creates a client, by default for the broker under test. */
  readonly connect = (options: ClientSettings & { readonly serviceUrl?: string } = {}): PulsarClient => {
    const client = new PulsarClient({ serviceUrl: this.broker.serviceUrl, ...options });
    this.onEnd(() => client.close());
    return client;
  };

  /** Opens a raw connection and performs the handshake. */
  readonly connectRaw = async (handshake: Partial<CommandConnect> = {}): Promise<RawClient> => {
    const client = await this.openRaw();
    await client.handshake(handshake);
    return client;
  };

  /** Opens a raw connection without a handshake. */
  readonly openRaw = async (): Promise<RawClient> => {
    const client = await RawClient.open(this.directUrl);
    this.onEnd(() => client.close());
    return client;
  };

  /** Starts a fault proxy in front of the broker. */
  async startProxy(): Promise<FaultProxy> {
    const proxy = await startFaultProxy({ target: this.broker.serviceUrl });
    this.onEnd(() => proxy.close());
    return proxy;
  }

  /** Starts a Pulsar proxy in front of the broker: the real one in a run through it, and otherwise the simulated one. */
  async startPulsarProxy(options: PulsarProxyOptions = {}): Promise<PulsarProxy> {
    if (!usesProxy()) return await this.startSimulatedProxy(options);
    const proxy = await startRealProxy({ serviceUrl: this.directUrl, adminUrl: this.broker.adminUrl }, options);
    this.onEnd(() => proxy.close());
    return proxy;
  }

  /** For what the real proxy cannot do: act like an old one, or start and stop throttling. */
  async startSimulatedProxy(options: SimulatedProxyOptions = {}): Promise<SimulatedProxy> {
    const proxy = await startSimulatedProxy(this.directUrl, options);
    this.onEnd(() => proxy.close());
    return proxy;
  }

  /** Registers a cleanup action. Actions run in reverse order, whether the test passed or failed. */
  onEnd(action: () => Promise<unknown>): void {
    this.#closing.push(action);
  }

  /** Appends the broker's state of each topic to a failure's message. Call before {@link end}, which closes the consumers. */
  async explain(failure: unknown): Promise<void> {
    if (typeof failure !== "object" || failure === null || !("message" in failure)) return;
    const reports = await Promise.all(this.#topics.map((topic) => reportTopic(this.admin, topic)));
    if (this.broker.logFile !== undefined) reports.push(await reportLog(this.broker.logFile));
    failure.message += `\n\nBroker state at ${new Date().toISOString()}:\n${reports.join("\n")}`;
  }

  /** Runs every cleanup action, then throws the first error, if any. */
  async end(): Promise<void> {
    const failures: unknown[] = [];
    for (const action of this.#closing.reverse()) {
      try {
        await action();
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) throw failures[0];
  }
}
