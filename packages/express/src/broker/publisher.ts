import { type MessageId, type Producer, type ProducerMessage, PulsarError } from "@pulsewire/client";
import { schemaMismatch, WHILE_DISCONNECTED } from "@pulsewire/client/internal";
import { isScalable, isSpreadable, topicNameOf, untilAborted } from "@pulsewire/protocol/internal";
import { HttpProblem } from "../http/http-problem.ts";
import { problemOf, toHttpProblem, unavailable } from "../http/problem-of.ts";
import type { PartitionWaits } from "./partition-waits.ts";
import type { RouteProducers } from "./route-producers.ts";
import { isMember, type RouteTopic } from "./route-topic.ts";

/** Message fields other than the value. See the client's `ProducerMessage`. */
export type MessageOptions = Omit<ProducerMessage<Uint8Array>, "value" | "schema" | "encryptionContext">;

/** Options for a single `publish` call. */
export interface PublishCallOptions {
  /** Timeout in milliseconds, including the time to connect. At most `producer.sendTimeoutMs`, which is the default. */
  readonly timeoutMs?: number | undefined;
}

/** The result of a successful publish. */
export interface PublishResult {
  /** Message id as a string, e.g. `12:0:-1`. */
  readonly messageId: string;
  /** Fully qualified topic name. */
  readonly topic: string;
  /** Sequence id as a string, if the caller set one. */
  readonly sequenceId?: string;
  /** True if the broker dropped the message as a duplicate. */
  readonly duplicate?: true;
}

export interface PublisherOptions {
  /** The send timeout if the user set one. */
  readonly sendTimeoutMs: number | undefined;
  /** Whether only one process at a time can have the producer. */
  readonly isExclusive: boolean;
  /** Such a producer is `ready` while a partition connects for the first time. */
  readonly startsLazily: boolean;
}

/** Publishes on behalf of HTTP requests. It waits for a moving topic, but fails fast if waiting cannot help. */
export class Publisher<T = Uint8Array> {
  readonly #producers: RouteProducers<T>;
  readonly #waits: PartitionWaits;
  readonly #options: PublisherOptions;

  constructor(producers: RouteProducers<T>, waits: PartitionWaits, options: PublisherOptions) {
    this.#producers = producers;
    this.#waits = waits;
    this.#options = options;
  }

  /** Resolves once the broker has accepted a producer for the topic. An exclusive one is left to the first request. */
  check(topic: RouteTopic): Promise<void> {
    return this.#options.isExclusive ? this.#producers.tryOut(topic) : this.#producers.open(topic);
  }

  /**
   * Rejects with an HttpProblem, which includes `mayHaveBeenStored` if the outcome is unknown.
   *
   * @param topic has a fully qualified name
   * @param value must match the producers' schema
   */
  async publish(
    topic: RouteTopic,
    value: T | null,
    message: MessageOptions = {},
    { timeoutMs }: PublishCallOptions = {},
  ): Promise<PublishResult> {
    let deadline: Deadline | undefined;
    try {
      const name = topicNameOf(topic);
      // A scalable topic's producer queues its messages, and cannot give one back.
      const known = this.#producers.get(topic, !isScalable(name));
      const isConnecting = "then" in known;
      // The producer's own send timeout does not cover the wait for a broker.
      const mayWait = isConnecting || known.state !== "ready";
      const limitMs = timeoutMs ?? (mayWait ? this.#options.sendTimeoutMs : undefined);
      if (limitMs !== undefined) deadline = startDeadline(limitMs);
      const outgoing = isConnecting ? copyOf({ ...message, value }) : { ...message, value };
      const producer = isConnecting ? await attached(known, deadline?.signal) : known;
      const connectsOnDemand = isMember(topic);
      const options =
        producer.state === "ready" && !this.#options.startsLazily && !connectsOnDemand
          ? deadline && { signal: deadline.signal }
          : {
              signal: deadline?.signal,
              [WHILE_DISCONNECTED]: this.#waits.whileDisconnected(deadline, connectsOnDemand),
            };
      return toResult(await producer.send(outgoing, options), name, message.sequenceId);
    } catch (error) {
      if (PulsarError.isPulsarError(error) && error.code === "SCHEMA_SERIALIZATION")
        throw toHttpProblem(schemaMismatch(error));
      throw problemOf(error, { ...mayHaveBeenStored(error) }) ?? error;
    } finally {
      deadline?.stop();
    }
  }
}

/** The caller may reuse its buffers and properties while the producer connects. */
function copyOf<T>(message: ProducerMessage<T>): ProducerMessage<T> {
  const copy = (field: unknown): unknown =>
    // A detached buffer is empty, and is left for the producer to reject.
    field instanceof Uint8Array && field.length > 0 ? Buffer.from(field) : field;
  const fields = Object.fromEntries(Object.entries(message).map(([name, field]) => [name, copy(field)]));
  // Other properties are also left for the producer to reject.
  return { ...message, ...fields, ...(isSpreadable(message.properties) && { properties: { ...message.properties } }) };
}

/** Waits for the producer until the deadline. Nothing has been sent yet, so errors omit `mayHaveBeenStored`. */
async function attached<T>(creating: Promise<Producer<T>>, deadline: AbortSignal | undefined): Promise<Producer<T>> {
  try {
    return await untilAborted(deadline, () => creating);
  } catch (error) {
    throw deadline?.aborted ? unavailable() : (problemOf(error) ?? error);
  }
}

function toResult(id: MessageId, topic: string, sequenceId: bigint | number | undefined): PublishResult {
  const result = { messageId: id.toString(), topic };
  // Only a caller-supplied sequence id can be a duplicate, which the broker reports with a negative message id.
  if (sequenceId === undefined) return result;
  const isDuplicate = id.ledgerId < 0n && id.entryId < 0n;
  return { ...result, sequenceId: String(sequenceId), ...(isDuplicate ? { duplicate: true } : {}) };
}

/** An in-flight message may have been stored even though its receipt was lost. */
function mayHaveBeenStored(error: unknown): { readonly mayHaveBeenStored: true } | undefined {
  const code = problemOf(error)?.code;
  return code === "TIMEOUT" || code === "ALREADY_CLOSED" ? { mayHaveBeenStored: true } : undefined;
}

interface Deadline {
  readonly signal: AbortSignal;
  readonly timeoutMs: number;
  stop(): void;
}

function startDeadline(timeoutMs: number): Deadline {
  const controller = new AbortController();
  const members = { mayHaveBeenStored: true };
  const timer = setTimeout(() => {
    controller.abort(new HttpProblem(504, "TIMEOUT", "The message service timed out.", { members }));
  }, timeoutMs);
  return { signal: controller.signal, timeoutMs, stop: () => clearTimeout(timer) };
}
