import type { MessageId } from "@pulsewire/protocol";
import { DEFAULT_BACKOFF, silentLogger } from "@pulsewire/protocol/internal";
import type { Connection } from "../../src/connection/connection.ts";
import type { ClientContext } from "../../src/core/client-context.ts";
import { createPartitionProducer } from "../../src/producer/create-producer.ts";
import type { Producer } from "../../src/producer/producer.ts";
import type { ProducerMessage, SendOptions } from "../../src/producer/producer-message.ts";
import { type ProducerOptions, resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { Schema } from "../../src/schema/schema.ts";
import { createReconnectLimiter } from "../../src/session/reconnect-limiter.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";
import { FakeConnection } from "./fake-connection.ts";

export const TOPIC = "persistent://public/default/t";

/** A fake broker that creates a new connection for each connect. */
export class FakeBroker {
  readonly clock = new ManualClock();
  readonly connections: FakeConnection[] = [];
  readonly hints: unknown[] = [];
  readonly clusters: unknown[] = [];
  /** If set, connection attempts fail with this error. */
  isDown: Error | undefined;
  /** Runs on each new connection before it is used. */
  prepare: (connection: FakeConnection) => void = () => {};
  readonly memory: Limiter;
  closedProducers = 0;
  readonly context: ClientContext;

  constructor(memoryLimitBytes = 0) {
    this.memory = new Limiter(memoryLimitBytes);
    const context: Partial<ClientContext> = {
      clock: this.clock,
      random: () => 0,
      logger: silentLogger,
      backoff: DEFAULT_BACKOFF,
      reconnectLimiter: createReconnectLimiter(this.clock),
      operationTimeoutMs: 30_000,
      memoryLimiter: this.memory,
      nextProducerId: () => 1,
      onClosed: () => {
        this.closedProducers += 1;
      },
      connector: { connect: (_topic, { hint, cluster }) => this.#connect(hint, cluster) },
    };
    this.context = context as ClientContext;
  }

  /** The newest connection. */
  get connection(): FakeConnection {
    const newest = this.connections.at(-1);
    if (newest === undefined) throw new Error("nothing has connected yet");
    return newest;
  }

  async create(options: Partial<ProducerOptions<string>> = {}): Promise<Producer<string>> {
    return createPartitionProducer(resolve(options), this.context, -1);
  }

  /** Advances the clock past the first backoff, so that the producer reconnects. */
  async reconnect(): Promise<FakeConnection> {
    const before = this.connections.length;
    await this.clock.advance(100);
    if (this.connections.length === before) throw new Error("the producer did not reconnect");
    return this.connection;
  }

  async #connect(hint: unknown, cluster: unknown): Promise<Connection> {
    this.hints.push(hint);
    this.clusters.push(cluster);
    if (this.isDown !== undefined) throw this.isDown;
    const connection = new FakeConnection();
    this.prepare(connection);
    this.connections.push(connection);
    return connection;
  }
}

function resolve(options: Partial<ProducerOptions<string>>): ReturnType<typeof resolveProducerOptions<string>> {
  return resolveProducerOptions({ topic: TOPIC, schema: Schema.string, ...options });
}

/** Returns a promise's value, its error code, or "pending". */
export async function outcome(promise: Promise<unknown>): Promise<unknown> {
  let state: unknown = "pending";
  promise.then(
    (value) => {
      state = value ?? "resolved";
    },
    (error: { code?: string }) => {
      state = error.code ?? error;
    },
  );
  await reactions();
  return state;
}

/** Like {@link outcome} for each promise, but reports a value as "sent". */
export async function outcomes(promises: readonly Promise<unknown>[]): Promise<string[]> {
  const states = await Promise.all(promises.map((promise) => outcome(promise)));
  return states.map((state) => (typeof state === "string" ? state : "sent"));
}

/** Sends without causing an unhandled rejection if the result is checked later or not at all. */
export function send(
  producer: Producer<string>,
  message: ProducerMessage<string>,
  options?: SendOptions,
): Promise<MessageId> {
  const sent = producer.send(message, options);
  sent.catch(() => {});
  return sent;
}
