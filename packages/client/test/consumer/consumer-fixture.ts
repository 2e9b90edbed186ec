import { DEFAULT_BACKOFF, silentLogger } from "@pulsewire/protocol/internal";
import type { Connection } from "../../src/connection/connection.ts";
import type { TopicConsumerOptions } from "../../src/consumer/options/consumer-options.ts";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../../src/consumer/partition-consumer.ts";
import type { ClientContext } from "../../src/core/client-context.ts";
import type { Message } from "../../src/message.ts";
import { createReader } from "../../src/reader/create-reader.ts";
import type { Reader } from "../../src/reader/reader.ts";
import { resolveReaderOptions, type TopicReaderOptions } from "../../src/reader/reader-options.ts";
import { Schema } from "../../src/schema/schema.ts";
import { createReconnectLimiter } from "../../src/session/reconnect-limiter.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";
import { FakeConsumerConnection } from "./fake-consumer-connection.ts";

export const TOPIC = "persistent://public/default/t";

/** A fake broker that creates a new connection for each connect. */
export class FakeConsumerBroker {
  readonly clock = new ManualClock();
  readonly connections: FakeConsumerConnection[] = [];
  /** Runs on each new connection before it is used. */
  prepare: (connection: FakeConsumerConnection) => void = () => {};
  /** If set, connection attempts fail with this error. */
  isDown: Error | undefined;
  closedConsumers = 0;
  readonly context: ClientContext;

  constructor() {
    const context: Partial<ClientContext> = {
      clock: this.clock,
      random: () => 0,
      logger: silentLogger,
      backoff: DEFAULT_BACKOFF,
      reconnectLimiter: createReconnectLimiter(this.clock),
      operationTimeoutMs: 30_000,
      nextConsumerId: () => 1,
      onClosed: () => {
        this.closedConsumers += 1;
      },
      connector: { connect: () => this.#connect() },
      lookup: {
        lookup: () => Promise.reject(new Error("unexpected call")),
        schema: () => Promise.reject(new Error("unexpected call")),
        partitions: async () => 0,
        topicsOfNamespace: async () => [],
      },
    };
    this.context = context as ClientContext;
  }

  /** The newest connection. */
  get connection(): FakeConsumerConnection {
    const newest = this.connections.at(-1);
    if (newest === undefined) throw new Error("nothing has connected yet");
    return newest;
  }

  async subscribe(options: Partial<TopicConsumerOptions<string>> = {}): Promise<PartitionConsumer<string>> {
    const resolved = resolveConsumerOptions(
      { topic: TOPIC, subscription: "s", schema: Schema.string, ...options },
      () => 0,
    );
    const consumer = new PartitionConsumer({ options: resolved, context: this.context, partitionIndex: -1 });
    await consumer.open();
    consumer.startListener();
    return consumer;
  }

  async read(options: Partial<TopicReaderOptions<string>> = {}, signal?: AbortSignal): Promise<Reader<string>> {
    const resolved = resolveReaderOptions(
      { topic: TOPIC, startMessageId: "earliest", schema: Schema.string, ...options },
      () => 0,
    );
    return await createReader(resolved, this.context, signal ?? new AbortController().signal);
  }

  /** Advances the clock until the consumer reconnects. */
  async reconnect(): Promise<FakeConsumerConnection> {
    const before = this.connections.length;
    for (let waitedMs = 0; waitedMs <= 60_000 && this.connections.length === before; waitedMs += 100) {
      await this.clock.advance(100);
    }
    await reactions();
    if (this.connections.length === before) throw new Error("the consumer did not reconnect");
    return this.connection;
  }

  async #connect(): Promise<Connection> {
    if (this.isDown !== undefined) throw this.isDown;
    const connection = new FakeConsumerConnection();
    this.prepare(connection);
    this.connections.push(connection);
    return connection;
  }
}

/** Receives all queued messages. */
export async function takeAll(consumer: PartitionConsumer<string>): Promise<Message<string>[]> {
  const messages: Message<string>[] = [];
  while (consumer.queuedMessages > 0) messages.push(await consumer.receive());
  return messages;
}

export function values(messages: readonly Message<string>[]): (string | null)[] {
  return messages.map((message) => message.value);
}

/** Returns a promise's value, its error code, or "pending". */
export async function outcome(promise: Promise<unknown>): Promise<unknown> {
  let state: unknown = "pending";
  promise.then(
    (value) => {
      state = value ?? "resolved";
    },
    (error: { code?: string }) => {
      state = error?.code ?? error;
    },
  );
  await reactions();
  return state;
}

/** Returns an element, or throws if it is missing. */
export function nth<T>(list: readonly T[], index: number): T {
  const value = list.at(index);
  if (value === undefined) throw new Error(`nothing at ${index}`);
  return value;
}
