// Options and message fields that Pulsewire's own code adds to the public ones when it sends. Symbols keep them out of the
// public types, and survive a spread. The keys are registered, because another copy of a package may set them.
import type { DefinitionParts } from "@pulsewire/protocol/internal";
import type { TopicFamily } from "@pulsewire/protocol/topics";
import type { MemoryAccount } from "../util/memory-budget.ts";

export const CPP_BATCHING: unique symbol = Symbol.for("pulsewire.usesCppBatching");
export const DEFINITION: unique symbol = Symbol.for("pulsewire.producerDefinition");
export const ENCODED: unique symbol = Symbol.for("pulsewire.encoded");
export const MEMBER: unique symbol = Symbol.for("pulsewire.member");
export const MEMORY_ACCOUNT: unique symbol = Symbol.for("pulsewire.memoryAccount");
export const OPENS_PARTLY: unique symbol = Symbol.for("pulsewire.opensPartly");
export const ROUTED: unique symbol = Symbol.for("pulsewire.routed");
export const SPREADS_REQUESTS: unique symbol = Symbol.for("pulsewire.spreadsRequests");
export const TENANCY: unique symbol = Symbol.for("pulsewire.tenancy");
export const UNBATCHED: unique symbol = Symbol.for("pulsewire.unbatched");
export const WHILE_DISCONNECTED: unique symbol = Symbol.for("pulsewire.whileDisconnected");
export const WINDOW_BYTES: unique symbol = Symbol.for("pulsewire.windowBytes");

export interface HiddenProducerOptions {
  /**
   * Batches as the C++ client does: a lone message is a batch of one, key-based batches leave in the order of their
   * first message, and an ordering key chooses no partition. Set by the `pulsar-client` drop-in.
   */
  readonly [CPP_BATCHING]?: true;
  /** The topic definition that the other options came from. Set by `applyProducerDefinition()`. */
  readonly [DEFINITION]?: DefinitionParts;
  /** Counts the memory that the producer holds. Set by the gateway. */
  readonly [MEMORY_ACCOUNT]?: MemoryAccount;
  /** Opens even if some partitions have no broker. Set by Express, the gateway, callers and NestJS. */
  readonly [OPENS_PARTLY]?: true;
  /** Honours {@link UNBATCHED}. Set for callers and the NestJS proxy, unless the application has a batching option. */
  readonly [SPREADS_REQUESTS]?: true;
  /** Marks the producer of a family or of a member. Set by `tenantOptions()`. */
  readonly [TENANCY]?: Tenancy;
  /** Limits the bytes that are written and have no receipt yet. Set by `withPacing()`, for unstored requests and replies. */
  readonly [WINDOW_BYTES]?: number;
}

export interface Tenancy {
  readonly parts: DefinitionParts;
  /** Undefined for one member. */
  readonly family: TopicFamily | undefined;
}

export interface HiddenSendOptions {
  /**
   * Makes the message wait outside the queue of a disconnected partition, so a caller that gives up knows that it will
   * never be stored. Set by Express.
   */
  readonly [WHILE_DISCONNECTED]?: WhileDisconnected;
}

export interface HiddenMessageFields<T> {
  /** Saves the producer from validating the value again. Set by Express, and by a producer that has a definition. */
  readonly [ENCODED]?: EncodedValue<T> | undefined;
  /** The full name of the tenant's topic. Set by a family's producer. */
  readonly [MEMBER]?: string | undefined;
  /** Receives the topic that a family's producer chooses. Set by the NestJS proxy, for its receipts. */
  readonly [ROUTED]?: { topic: string };
  /** Keeps a request out of batches. Set by `RequestSender`. */
  [UNBATCHED]?: boolean;
}

/** A value that was already encoded with the producer's topic definition. */
export interface EncodedValue<T> {
  readonly schema: object;
  readonly value: T;
  readonly payload: Uint8Array;
  readonly key: string | undefined;
}

/** A partition that has no broker. */
export interface Disconnection {
  readonly topic: string;
  readonly disconnectedMs: number;
  /** The messages that already wait for it. */
  readonly waitingMessages: number;
}

/**
 * Called before a message waits. Throws to reject it at once.
 *
 * @param withdraw rejects the message, unless it has stopped waiting. Must not be called before this returns.
 * @returns a function that is called when the wait ends
 */
export type WhileDisconnected = (partition: Disconnection, withdraw: (error: unknown) => void) => () => void;
