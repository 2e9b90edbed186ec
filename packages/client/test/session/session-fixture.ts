import { DEFAULT_BACKOFF, Deferred } from "@pulsewire/protocol/internal";
import type { BrokerUrls, Connection } from "../../src/connection/connection.ts";
import { NotConnectedError, type PulsarError } from "../../src/errors.ts";
import type { TopicConnector } from "../../src/lookup/lookup-service.ts";
import { Session, type SessionOptions } from "../../src/session/session.ts";
import type { AttachAttempt, Attachment } from "../../src/session/session-types.ts";
import { nth, TestConnection, TOPIC, testContext } from "../test-kit.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";

/** One call to the connector, to be settled by the test. */
export interface ConnectCall {
  readonly hint: BrokerUrls | undefined;
  readonly cluster: BrokerUrls | undefined;
  readonly signal: AbortSignal;
  readonly result: Deferred<Connection>;
}

/** One call to attach(), to be settled by the test. */
export interface AttachCall {
  readonly connection: Connection;
  readonly attempt: AttachAttempt;
  readonly result: Deferred<void>;
}

/** A session whose connects and attaches are settled by the test. */
export class SessionFixture implements Attachment, TopicConnector {
  readonly clock = new ManualClock();
  readonly connects: ConnectCall[] = [];
  readonly attaches: AttachCall[] = [];
  readonly released: Connection[] = [];
  readonly detached: Connection[] = [];
  /** Attachment callbacks, in order. */
  readonly events: string[] = [];
  readonly session: Session;
  /** The promise that detach() returns. */
  detaching: Promise<void> = Promise.resolve();

  constructor({ maxReconnects, ...options }: Partial<SessionOptions> & { readonly maxReconnects?: number } = {}) {
    this.session = new Session({
      ...testContext(this.clock),
      kind: "producer",
      topic: TOPIC,
      attachment: this,
      connector: this,
      backoff: { ...DEFAULT_BACKOFF, maxReconnects },
      operationTimeoutMs: 30_000,
      ...options,
    });
  }

  connect(_topic: string, { hint, cluster, signal }: Parameters<TopicConnector["connect"]>[1]): Promise<Connection> {
    const call = { hint, cluster, signal, result: new Deferred<Connection>() };
    this.connects.push(call);
    return call.result.promise;
  }

  attach(connection: Connection, attempt: AttachAttempt): Promise<void> {
    const call = { connection, attempt, result: new Deferred<void>() };
    this.attaches.push(call);
    // Like a real request, reject immediately on abort.
    attempt.signal.addEventListener("abort", () => call.result.reject(attempt.signal.reason));
    return call.result.promise;
  }

  release(connection: Connection): void {
    this.released.push(connection);
  }

  detach(connection: Connection): Promise<void> {
    this.detached.push(connection);
    return this.detaching;
  }

  onReady(): void {
    this.events.push("ready");
  }

  onDisconnected(error: PulsarError): void {
    this.events.push(`disconnected ${error.code}`);
  }

  onFailed(error: PulsarError): void {
    this.events.push(`failed ${error.code}`);
  }

  /** Resolves the latest connect(). */
  async giveConnection(): Promise<TestConnection> {
    const connection = new TestConnection();
    last(this.connects).result.resolve(connection);
    await reactions();
    return connection;
  }

  /** Resolves the latest connect() and attach(). */
  async becomeReady(): Promise<TestConnection> {
    const connection = await this.giveConnection();
    last(this.attaches).result.resolve();
    await reactions();
    return connection;
  }

  /** Opens the session and brings it to ready. */
  async openReady(): Promise<TestConnection> {
    void this.session.open();
    await reactions();
    return this.becomeReady();
  }

  /** Leaves the session waiting for its first reconnect. */
  async openAndLose(): Promise<TestConnection> {
    const connection = await this.openReady();
    this.lose(connection);
    return connection;
  }

  lose(connection: TestConnection): void {
    connection.isOpen = false;
    this.session.connectionLost(connection, new NotConnectedError("lost"));
  }
}

/** Returns the last element or throws. */
export function last<T>(list: readonly T[]): T {
  return nth(list, -1);
}
