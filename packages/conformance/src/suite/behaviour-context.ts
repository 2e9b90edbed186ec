import { randomBytes } from "node:crypto";
import type { AdminClient } from "@pulsewire/apache-pulsar";
import { type ClientSettings, PulsarClient } from "@pulsewire/client";
import type { CommandConnect } from "@pulsewire/protocol";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { RawClient } from "../raw/raw-client.ts";
import { reportLog } from "./log-report.ts";
import { reportTopic } from "./topic-report.ts";

/** Where a behaviour runs. */
export interface BehaviourBroker {
  readonly serviceUrl: string;
  readonly admin: AdminClient;
  /** Set for an Apache Pulsar instance that the test file started. */
  readonly logFile?: string;
}

/** What each behaviour gets: a topic of its own, and things that are closed for it at its end. */
export class BehaviourContext<B extends BehaviourBroker> {
  readonly broker: B;
  /** Aborts when the behaviour's time is up. */
  readonly signal: AbortSignal;
  /** A topic that nothing else uses; created by its first use. */
  readonly topic: string;
  readonly #topics: string[] = [];
  readonly #closing: (() => Promise<unknown>)[] = [];

  constructor(broker: B, signal: AbortSignal) {
    this.broker = broker;
    this.signal = signal;
    this.topic = this.newTopic();
  }

  get admin(): AdminClient {
    return this.broker.admin;
  }

  /** Another topic that nothing else uses. May be taken out of the context. */
  readonly newTopic = (namespace = "public/default"): string => {
    const topic = `persistent://${namespace}/conformance-${randomBytes(6).toString("hex")}`;
    this.#topics.push(topic);
    return topic;
  };

  /** A client of the broker, or of another address, closed at the end. May be taken out of the context. */
  readonly connect = (options: ClientSettings & { readonly serviceUrl?: string } = {}): PulsarClient => {
    const client = new PulsarClient({ serviceUrl: this.broker.serviceUrl, ...options });
    this.onEnd(() => client.close());
    return client;
  };

  /** A connection of the broker on which nothing happens by itself, hands shaken; closed at the end. */
  readonly connectRaw = async (handshake: Partial<CommandConnect> = {}): Promise<RawClient> => {
    const client = await this.openRaw();
    await client.handshake(handshake);
    return client;
  };

  /** A socket of the broker on which nothing was said; closed at the end. */
  readonly openRaw = async (): Promise<RawClient> => {
    const client = await RawClient.open(this.broker.serviceUrl);
    this.onEnd(() => client.close());
    return client;
  };

  /** A fault proxy before the broker, closed at the end. */
  async startProxy(): Promise<FaultProxy> {
    const proxy = await startFaultProxy({ target: this.broker.serviceUrl });
    this.onEnd(() => proxy.close());
    return proxy;
  }

  /** Has something done at the end, whether the behaviour was shown or not; the last comes first. */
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

  /** Does what is left to be done at the end; fails with the first failure, after all was tried. */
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
