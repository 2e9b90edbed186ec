import { type MessageId, type Producer, type ProducerMessage, PulsarError } from "@pulsewire/client";
import { topicNameOf, untilAborted } from "@pulsewire/protocol/internal";
import { HttpProblem } from "../http/http-problem.ts";
import { problemOf, unavailable } from "../http/problem-of.ts";
import { schemaMismatch } from "../publish/validation.ts";
import type { RouteProducers } from "./route-producers.ts";
import type { RouteTopic } from "./route-topic.ts";

/** Message fields other than the value. See the client's `ProducerMessage`. */
export type MessageOptions = Omit<ProducerMessage<Uint8Array>, "value" | "schema" | "encryptionContext">;

/** Options for a single `publish` call. */
export interface PublishCallOptions {
  /** Timeout in milliseconds, including the time to connect. Defaults to the producer's send timeout. */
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

/** Publishes on behalf of HTTP requests, failing fast instead of blocking. */
export class Publisher<T = Uint8Array> {
  readonly #producers: RouteProducers<T>;
  readonly #sendTimeoutMs: number | undefined;

  constructor(producers: RouteProducers<T>, sendTimeoutMs: number | undefined) {
    this.#sendTimeoutMs = sendTimeoutMs;
    this.#producers = producers;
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
    let deadline: ReturnType<typeof startDeadline> | undefined;
    try {
      const known = this.#producers.get(topic);
      const isConnecting = "then" in known;
      // The producer's own send timeout does not cover its creation.
      const limitMs = timeoutMs ?? (isConnecting ? this.#sendTimeoutMs : undefined);
      if (limitMs !== undefined) deadline = startDeadline(limitMs);
      const outgoing = isConnecting ? copyOf({ ...message, value }) : { ...message, value };
      const producer = isConnecting ? await attached(known, deadline?.signal) : known;
      const id = await producer.send(outgoing, deadline && { signal: deadline.signal });
      return toResult(id, topicNameOf(topic), message.sequenceId);
    } catch (error) {
      if (PulsarError.isPulsarError(error) && error.code === "SCHEMA_SERIALIZATION") throw schemaMismatch(error);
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
  return { ...message, ...fields, properties: message.properties && { ...message.properties } };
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

function startDeadline(timeoutMs: number): { readonly signal: AbortSignal; readonly stop: () => void } {
  const controller = new AbortController();
  const members = { mayHaveBeenStored: true };
  const timer = setTimeout(() => {
    controller.abort(new HttpProblem(504, "TIMEOUT", "The message service timed out.", { members }));
  }, timeoutMs);
  return { signal: controller.signal, stop: () => clearTimeout(timer) };
}
