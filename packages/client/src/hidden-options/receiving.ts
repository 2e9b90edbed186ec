// Options and message fields that Pulsewire's own code adds to the public ones when it receives. The rules at the top of
// sending.ts apply here too.
import type { MessageMetadata } from "@pulsewire/protocol";
import type { Message } from "../message.ts";
import type { MemoryAccount } from "../util/memory-budget.ts";
import type { MEMORY_ACCOUNT } from "./sending.ts";

export const ENTRY_METADATA: unique symbol = Symbol.for("pulsewire.entryMetadata");
export const GENERATED_NAME: unique symbol = Symbol.for("pulsewire.generatedSubscriptionName");
export const NEVER_CLOSES: unique symbol = Symbol.for("pulsewire.neverCloses");
export const PATTERN_COMPILER: unique symbol = Symbol.for("pulsewire.patternCompiler");
export const PEEKS: unique symbol = Symbol.for("pulsewire.peeks");
export const READS_ALL_MATCHES: unique symbol = Symbol.for("pulsewire.readsAllMatches");
export const READS_FAMILY: unique symbol = Symbol.for("pulsewire.readsFamily");
export const READS_ON: unique symbol = Symbol.for("pulsewire.readsOn");
export const SERVES_HANDLERS: unique symbol = Symbol.for("pulsewire.servesHandlers");
export const STORED: unique symbol = Symbol.for("pulsewire.storedMessage");
export const TAKER: unique symbol = Symbol.for("pulsewire.messageTaker");

export interface HiddenReaderOptions {
  /**
   * Pulsewire made up the subscription's name, so it may get the role as a prefix. Set by `temporarySubscription()`, and
   * by the gateway's readers.
   */
  readonly [GENERATED_NAME]?: true;
  /** Counts the memory that the receiver holds. Set by the gateway, and by Express's event streams and pull routes. */
  readonly [MEMORY_ACCOUNT]?: MemoryAccount;
  /** The receiver is meant to see every stored message, so it does not warn of ignored delays. Set by the command line. */
  readonly [PEEKS]?: true;
  /**
   * The reader passes over deleted messages without a report. Set by the replacement for `pulsar-client`, by Pulsewire's
   * own readers, and by those of pages, which call `watchGaps()` to get every suspicion instead.
   */
  readonly [READS_ON]?: true;
}

/** A reader passes its hidden options on to its consumers. */
export interface HiddenConsumerOptions extends HiddenReaderOptions {
  /** Compiles a `topicsPattern` that is not trusted. Set by the gateway. */
  readonly [PATTERN_COMPILER]?: PatternCompiler;
  /**
   * A `topicsPattern` also gets the retries and dead letters of other subscriptions, as in Apache Pulsar's clients. Set by
   * the replacement for `pulsar-client`, and by the gateway for other clients.
   */
  readonly [READS_ALL_MATCHES]?: boolean;
  /** `topic` is a family's plain topic, and the consumer also finds its members. Set by the worker engine. */
  readonly [READS_FAMILY]?: boolean | undefined;
}

/** Properties of the function in the option `messageListener`. */
export interface HiddenListenerFields<Taker = unknown> {
  /**
   * The listener never waits for its consumer to close, so it needs no AsyncLocalStorage. Before Node 24, using one slows
   * down every promise in the process. Set by `neverCloses()`, for the consumer of replies.
   */
  readonly [NEVER_CLOSES]?: true;
  /**
   * Handlers may wait for the listener, so a closing client stops it, and refuses its consumer, only after them. Set by
   * `servesHandlers()`, for the consumer of replies.
   */
  readonly [SERVES_HANDLERS]?: true;
  /** The `MessageTaker` that takes the listener's place. Set by `asListener()`, for the worker engine and leftover retries. */
  readonly [TAKER]?: Taker;
}

export interface HiddenReceivedFields<T> {
  /** The metadata of the entry that holds the message. Set by `ReceivedMessage`, and on an interceptor's replacement. */
  readonly [ENTRY_METADATA]?: MessageMetadata;
  /** The retry topic's copy behind a handler's message. Set by `RestoredMessage`. */
  readonly [STORED]?: Message<T>;
}

/** Replaces `RegExp` for a pattern that is not trusted. Receives valid source, which must match the whole name. */
export type PatternCompiler = (
  source: string,
  flags: string,
) => {
  readonly test: (name: string) => boolean;
  readonly isSafeForBroker: boolean;
  /** Returns a promise if the next match must wait, so that other work can run. */
  readonly waitForTurn?: (() => Promise<void> | undefined) | undefined;
};
