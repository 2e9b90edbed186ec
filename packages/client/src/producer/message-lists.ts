import type { AsyncResource } from "node:async_hooks";
import type { MessageId } from "@pulsewire/protocol";
import {
  Deferred,
  onAbort,
  queueMicrotask,
  reasonOf,
  SEND_HEAP_IS_FULL,
  SendAccount,
} from "@pulsewire/protocol/internal";
import { MemoryBufferIsFullError, SendManyError } from "../errors.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import { newScope } from "../util/root-context.ts";
import { SEND_COST_BYTES } from "./heap-costs.ts";
import type { SendReject, SendResolve } from "./outgoing-message.ts";
import type { SendTarget } from "./send-target.ts";

/** Rejects a message instead of publishing it. Interceptors and diagnostics still see the message. */
export interface Failure {
  readonly error: unknown;
}

type Submit = (
  message: ProducerMessage<unknown>,
  options: SendOptions | undefined,
  resolve: SendResolve,
  reject: SendReject,
  failure: Failure | undefined,
) => void;

/** One `sendMany()` call. */
interface MessageList {
  readonly messages: readonly ProducerMessage<unknown>[];
  options: SendOptions | undefined;
  /** Has a slot for each submitted message. One that has settled has either an id or an entry in `errors`. */
  readonly ids: (MessageId | undefined)[];
  readonly errors: Map<number, unknown>;
  readonly result: Deferred<MessageId[]>;
  /** Rejects the messages that are not submitted yet. */
  failure: Failure | undefined;
  settled: number;
  readonly heapBytes: number;
}

/**
 * Submits the messages of `sendMany()` calls in order and collects their results.
 *
 * A list pauses while its latest message is blocked on a full queue, or the heap is filling up. The rest of it, and
 * later lists, are encoded only when there is room, so they take no extra memory.
 */
export class MessageLists {
  readonly #topic: string;
  readonly #target: SendTarget;
  readonly #submit: Submit;
  readonly #mustPause: () => boolean;
  /** Apart from that of the messages, or waiting lists would take the room that their own messages need. */
  readonly #account: SendAccount = new SendAccount();
  /** Lists with messages that are not submitted, in call order, each with the async context of its caller. */
  readonly #paused: Map<MessageList, AsyncResource> = new Map();
  /** The errors of this burst's lists that failed as a whole, by cause and length. */
  readonly #sharedErrors: Map<unknown, Map<number, SendManyError>> = new Map();
  #refusal: Failure | undefined;
  #isResumeDue = false;
  #isSubmitting = false;

  constructor(topic: string, target: SendTarget, submit: Submit, mustPause: () => boolean) {
    this.#mustPause = mustPause;
    this.#topic = topic;
    this.#target = target;
    this.#submit = submit;
  }

  /** Set for the rest of a burst in which the heap had no room for a list. */
  get refusal(): Failure | undefined {
    return this.#account.isRefusing ? this.#refusal : undefined;
  }

  send(
    messages: readonly ProducerMessage<unknown>[],
    options: SendOptions | undefined,
    failure: Failure | undefined,
  ): Promise<MessageId[]> {
    // The first list is not counted by its length, so that one awaited call can have any size.
    const heapBytes = SEND_COST_BYTES.list + (this.#paused.size > 0 ? messages.length * SEND_COST_BYTES.listItem : 0);
    const list: MessageList = {
      messages: [...messages],
      options,
      ids: [],
      errors: new Map(),
      result: new Deferred(),
      failure,
      settled: 0,
      heapBytes,
    };
    try {
      options?.signal?.throwIfAborted();
    } catch (error) {
      list.failure ??= { error };
    }
    // Only a list that must wait is refused here. Otherwise its messages are, which spares a family's other tenants.
    if (this.#paused.size > 0 && !this.#account.isRefusing && !this.#account.admits(heapBytes))
      this.#refusal = { error: new MemoryBufferIsFullError(SEND_HEAP_IS_FULL, { topic: this.#topic }) };
    list.failure ??= this.refusal;
    this.#account.add(heapBytes);
    if (list.failure !== undefined) this.#submitRest(list);
    else if (options?.transaction !== undefined) {
      // A commit may follow at once, and then the transaction accepts no more messages.
      this.submitAll();
      this.#submitRest(list);
    } else if (this.#paused.size > 0 || !this.#submitUntilBlocked(list)) this.#pause(list);
    return list.result.promise;
  }

  /** Submits the paused lists without waiting for room. A send from an interceptor or a schema goes ahead of them. */
  submitAll(): void {
    if (this.#paused.size === 0 || this.#isSubmitting) return;
    for (const list of this.#paused.keys()) this.#end(list);
  }

  /** Rejects the messages that are not submitted yet. */
  rejectAll(error: unknown): void {
    for (const list of this.#paused.keys()) list.failure ??= { error };
    this.scheduleResume();
  }

  /** Like {@link SendTarget.settled}, but includes the paused lists. */
  settled(): Promise<void> {
    return this.#paused.size === 0 ? this.#target.settled() : this.#flush([...this.#paused.keys()]);
  }

  /** Continues the paused lists if there is room. */
  scheduleResume(): void {
    if (this.#paused.size === 0 || this.#isResumeDue) return;
    this.#isResumeDue = true;
    // Deferred, because a new message must not enter a producer that is still settling others.
    queueMicrotask(() => this.#resume());
  }

  async #flush(lists: readonly MessageList[]): Promise<void> {
    // Each round sends the open batches, which makes room.
    for (const list of lists) while (this.#paused.has(list)) await this.#target.settled();
    await this.#target.settled();
  }

  /** Returns whether the whole list is submitted. If not, one of its messages is pending, whose result resumes it. */
  #submitUntilBlocked(list: MessageList): boolean {
    while (list.ids.length < list.messages.length) {
      if (list.ids.length > list.settled && this.#mustPause() && list.failure === undefined) return false;
      this.#submitNext(list);
    }
    return true;
  }

  #submitRest(list: MessageList): void {
    while (list.ids.length < list.messages.length) this.#submitNext(list);
  }

  #submitNext(list: MessageList): void {
    const index = list.ids.push(undefined) - 1;
    const wasSubmitting = this.#isSubmitting;
    this.#isSubmitting = true;
    this.#submit(
      list.messages[index] as ProducerMessage<unknown>,
      list.options,
      (id) => this.#onStored(list, index, id),
      (error) => this.#onFailed(list, index, error),
      list.failure,
    );
    this.#isSubmitting = wasSubmitting;
  }

  #onStored(list: MessageList, index: number, id: MessageId): void {
    if (hasSettled(list, index)) return;
    list.ids[index] = id;
    this.#onSettled(list);
  }

  #onFailed(list: MessageList, index: number, error: unknown): void {
    if (hasSettled(list, index)) return;
    list.errors.set(index, error);
    this.#onSettled(list);
  }

  #onSettled(list: MessageList): void {
    list.settled += 1;
    if (list.settled === list.messages.length) {
      this.#account.add(-list.heapBytes);
      if (list.errors.size === 0) list.result.resolve(list.ids as MessageId[]);
      else list.result.reject(this.#sharedErrorOf(list) ?? this.#errorOf(list));
    }
    this.scheduleResume();
  }

  #pause(list: MessageList): void {
    this.#paused.set(list, newScope());
    const signal = list.options?.signal;
    const forget = onAbort(signal, () => this.#abort(list, signal?.reason));
    list.result.promise.then(forget, forget);
  }

  #abort(list: MessageList, reason: unknown): void {
    // An invalid message may be null.
    if (list.messages.slice(list.ids.length).every((message) => message?.sequenceId === undefined)) {
      list.failure ??= { error: reason };
      this.#end(list);
      return;
    }
    // A gap in the application's sequence ids is permanent with deduplication. So these messages are submitted and
    // then aborted, which rejects them but still publishes them, as with send().
    const abort = new AbortController();
    list.options = { ...list.options, signal: abort.signal };
    for (const earlier of this.#paused.keys()) if (this.#paused.has(list)) this.#end(earlier);
    abort.abort(reason);
  }

  #resume(): void {
    this.#isResumeDue = false;
    for (const [list, context] of this.#paused) {
      if (!context.runInAsyncScope(() => this.#submitUntilBlocked(list))) return;
      this.#paused.delete(list);
    }
  }

  #end(list: MessageList): void {
    const context = this.#paused.get(list);
    this.#paused.delete(list);
    context?.runInAsyncScope(() => this.#submitRest(list));
  }

  /** Returns undefined unless all messages have one error. A burst would otherwise fill the heap with stack traces. */
  #sharedErrorOf(list: MessageList): SendManyError | undefined {
    const { length } = list.messages;
    const cause = list.errors.get(0);
    if (list.errors.size < length) return undefined;
    for (const error of list.errors.values()) if (error !== cause) return undefined;
    if (this.#sharedErrors.size === 0) queueMicrotask(() => this.#sharedErrors.clear());
    const byLength = this.#sharedErrors.get(cause) ?? new Map<number, SendManyError>();
    const shared = byLength.get(length) ?? this.#errorOf(list);
    this.#sharedErrors.set(cause, byLength.set(length, shared));
    return shared;
  }

  #errorOf({ messages, ids, errors }: MessageList): SendManyError {
    const results = ids.map(
      (value, index): PromiseSettledResult<MessageId> =>
        value === undefined ? { status: "rejected", reason: errors.get(index) } : { status: "fulfilled", value },
    );
    const first = results.findIndex(({ status }) => status === "rejected");
    const cause = errors.get(first);
    const text = `${errors.size} of ${messages.length} messages failed, the first at index ${first}: ${reasonOf(cause)}`;
    return new SendManyError(text, { topic: this.#topic, producerName: this.#target.name, cause, results });
  }
}

/** An aborted message gets a second result if it was already on its way. */
function hasSettled({ ids, errors }: MessageList, index: number): boolean {
  return ids[index] !== undefined || errors.has(index);
}
