import { Deferred, onAbort, partsOf, silentLogger, warnOnce } from "@pulsewire/protocol/internal";
import type { RequestDefinition } from "@pulsewire/protocol/topics";
import { type ClientInternals, internalsOf } from "../client-internals.ts";
import { AlreadyClosedError, MemoryBufferIsFullError } from "../errors.ts";
import { operatorLogOf } from "../faults/background-faults.ts";
import { RingQueue } from "../util/ring-queue.ts";
import { inRootContext } from "../util/root-context.ts";
import {
  type CallerOptions,
  checkCall,
  destinationOf,
  type RequestCallOptions,
  resolveCallerOptions,
} from "./caller-options.ts";
import type { PendingRequest, ReplyPacket } from "./pending-request.ts";
import { RequestFailedError } from "./request-failed-error.ts";
import { RequestSender } from "./request-sender.ts";
import { encodeInput, missingReplyOf } from "./wire/defined-payload.ts";
import { sendableProperties } from "./wire/properties.ts";

/** A service cannot be asked to slow down, so this bounds the memory of a stream that is read slowly. */
const MAX_UNREAD_REPLIES = 100_000;

/** Sends requests to NestJS services, and returns their replies. */
export interface Caller extends AsyncDisposable {
  /**
   * Sends a request, and resolves with its reply, or the last of several. Rejects with:
   *
   * - SchemaSerializationError if the value is invalid
   * - {@link RequestFailedError} if the service answers with an error or an invalid reply
   * - TimeoutError, whose message gives the likely cause. The service may still have handled the request.
   * - the broker's error, such as AuthorizationError
   *
   * The value is encoded once the caller is connected, so don't change it until the call has ended. If the request has
   * no input, pass undefined.
   */
  requestFrom<Input, Reply>(
    request: RequestDefinition<unknown, Input, Reply>,
    value: NoInfer<Input>,
    options?: RequestCallOptions,
  ): Promise<Reply>;

  /**
   * Like {@link requestFrom}, but sends when the iteration begins, and yields every reply. Leaving the loop cancels the
   * stream. If 100 000 replies are unread, the stream is cancelled, and throws MemoryBufferIsFullError after them.
   */
  streamFrom<Input, Reply>(
    request: RequestDefinition<unknown, Input, Reply>,
    value: NoInfer<Input>,
    options?: RequestCallOptions,
  ): AsyncIterableIterator<Reply>;

  /** Rejects pending and later requests with AlreadyClosedError, and leaves the client open. Idempotent. */
  close(): Promise<void>;
}

/**
 * Creates a caller. One is enough for a process, and it needs no broker until its first request. With `replyTopic` or
 * `checkRoutes`, it connects in the background, and the client's readiness check fails until the broker has accepted them.
 *
 * @throws InvalidConfigurationError listing every invalid option
 *
 * @example
 * ```ts
 * import { PulsarClient } from "@pulsewire/client";
 * import { createCaller } from "@pulsewire/client/requests";
 * import { defineRequest } from "@pulsewire/protocol/topics";
 * import { z } from "zod";
 *
 * const stock = defineRequest({ name: "stock.count", validator: z.string(), reply: z.int() });
 *
 * const client = new PulsarClient({ serviceUrl: "pulsar://localhost:6650" });
 * const caller = createCaller({ client });
 * console.log(await caller.requestFrom(stock, "apples")); // needs a running NestJS handler for `stock`
 * await caller.close();
 * await client.close();
 * ```
 */
export function createCaller(options: CallerOptions): Caller {
  // Its connections outlive the code that creates it.
  return inRootContext(() => new ClientCaller(options));
}

interface Receiver {
  readonly wants: PendingRequest["wants"];
  readonly onReply: (reply: unknown) => void;
  /** Called once, unless the request is cancelled. */
  readonly onEnd: (failure?: { readonly error: unknown }) => void;
}

class ClientCaller implements Caller {
  readonly #client: ClientInternals | undefined;
  readonly #sender: RequestSender;
  readonly #requestTimeoutMs: number;
  readonly #storeRequests: boolean;
  #closed: Promise<void> | undefined;

  constructor(given: CallerOptions) {
    const options = resolveCallerOptions(given);
    this.#requestTimeoutMs = options.requestTimeoutMs;
    this.#storeRequests = options.storeRequests;
    this.#client = internalsOf(options.client);
    const logger = this.#client?.context.logger ?? silentLogger;
    const warn = (text: string): void => warnOnce(logger, "PULSEWIRE_SEND_FAILED", text);
    this.#sender = new RequestSender({ ...options, kind: "caller", log: operatorLogOf(logger), warn });
    this.#sender.startChecks();
  }

  requestFrom<Reply>(
    request: RequestDefinition<unknown, unknown, Reply>,
    value: unknown,
    options?: RequestCallOptions,
  ): Promise<Reply> {
    return new Promise((resolve, reject) => {
      let last: unknown;
      this.#send(request, value, options, {
        wants: "last reply",
        onReply: (reply) => {
          last = reply;
        },
        onEnd: (failure) => {
          if (failure !== undefined) return reject(failure.error as Error);
          try {
            resolve(
              (last === undefined
                ? missingReplyOf(request, destinationOf(request, this.#storeRequests).topic)
                : last) as Reply,
            );
          } catch (error) {
            reject(new RequestFailedError(destinationOf(request, this.#storeRequests).topic, error));
          }
        },
      });
    });
  }

  async *streamFrom<Reply>(
    request: RequestDefinition<unknown, unknown, Reply>,
    value: unknown,
    options?: RequestCallOptions,
  ): AsyncIterableIterator<Reply> {
    const unread = new RingQueue<unknown>();
    let changed = new Deferred<void>();
    let end: { readonly failure: { readonly error: unknown } | undefined } | undefined;
    const onEnd: Receiver["onEnd"] = (failure) => {
      end ??= { failure };
      changed.resolve();
    };
    const onReply = (reply: unknown): void => {
      changed.resolve();
      unread.push(reply);
      if (unread.length < MAX_UNREAD_REPLIES) return;
      cancel();
      const { topic } = destinationOf(request, this.#storeRequests);
      const message = `${MAX_UNREAD_REPLIES} replies from ${topic} are unread; read the stream faster, or request less`;
      onEnd({ error: new MemoryBufferIsFullError(message, { topic }) });
    };
    const cancel = this.#send(request, value, options, { wants: "stream", onReply, onEnd });
    try {
      while (unread.length > 0 || end === undefined) {
        options?.signal?.throwIfAborted();
        if (unread.length > 0) yield unread.shift() as Reply;
        else {
          changed = new Deferred();
          await changed.promise;
        }
      }
      if (end.failure !== undefined) throw end.failure.error;
    } finally {
      cancel();
    }
  }

  close(): Promise<void> {
    this.#closed ??= this.#sender.close();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Returns a function that cancels the request. @throws if it cannot be sent at all */
  #send(
    definition: RequestDefinition,
    value: unknown,
    options: RequestCallOptions | undefined,
    receiver: Receiver,
  ): () => void {
    const timeoutMs = checkCall(definition, options, this.#requestTimeoutMs);
    const { signal, key, properties } = options ?? {};
    const to = destinationOf(definition, this.#storeRequests);
    if (this.#closed !== undefined) throw new AlreadyClosedError("the caller is closed", { topic: to.topic });
    signal?.throwIfAborted();
    const input = encodeInput(value, partsOf(definition));
    const given = { ...(properties && sendableProperties(properties)), ...input.properties };
    const cancel = (): void => {
      stopListening();
      this.#sender.cancel(request);
    };
    const end: Receiver["onEnd"] = (failure) => {
      cancel();
      const isOutage = failure !== undefined && this.#closed === undefined && this.#client?.connections === 0;
      if (isOutage) this.#client.readiness.hasMissedBroker = true;
      receiver.onEnd(failure);
    };
    const request = this.#sender.expect(to, timeoutMs, ({ err, isFromService, response, isDisposed }: ReplyPacket) => {
      if (err !== undefined) return end({ error: isFromService ? new RequestFailedError(to.topic, err) : err });
      // A last message without a value only ends the stream.
      if (response !== undefined || !isDisposed) receiver.onReply(response);
      if (isDisposed) end();
    });
    request.wants = receiver.wants;
    const stopListening = onAbort(signal, () => end({ error: signal?.reason }));
    void this.#sender.publish(to, request, (own) => ({ value: input.value, key, properties: { ...given, ...own } }));
    return cancel;
  }
}
