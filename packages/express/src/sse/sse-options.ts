import type { Message } from "@pulsewire/client";
import type { SharedHistory } from "@pulsewire/client/internal";
import type { Resolved } from "@pulsewire/protocol/internal";
import { isFunction } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { readTopicRules } from "../broker/chosen-topic.ts";
import { isTopic, isTopicList, type RouteTopic } from "../broker/route-topic.ts";
import type { Decision } from "../http/authorization.ts";
import { checkSseOptions } from "../ineffective-options.ts";
import { OptionReader } from "../option-reader.ts";

/** @inline */
type Topics<Topic> = string | Topic | readonly (string | Topic)[];

/**
 * Options for a server-sent events route. Only `topic` is required.
 *
 * @typeParam Received the message that `filter` and `map` get
 */
export interface SseOptions<Topic = string, Received = Message<Uint8Array>> {
  /**
   * One or more topics, partitioned or not, or a function that returns them. With a function, also set `allowTopics` or
   * `authorize`, which is called for each topic. With `topicPer`, return `for(id)` of the caller's tenant instead.
   *
   * Give only names, or one definition and its `named()` copies. With a definition, `filter` and `map` get validated
   * values, and a page reads an event with the definition's `parse()`.
   *
   * A `topic://` name must be the stream's only topic, and each of its segments counts as a partition.
   */
  readonly topic: Topics<Topic> | ((request: Request) => Topics<Topic> | Promise<Topics<Topic>>);
  /**
   * Allowed topics, as short (`orders`) or full names, or as definitions. Other topics get a 403. Default all. If
   * `topic` gives only a name, its definition here applies.
   */
  readonly allowTopics?: readonly (string | Topic)[] | undefined;
  /**
   * Whether a `topic` function may return a `topic://` name. That name also reaches the `persistent://` topic of the same
   * name, so `authorize` must check both forms. Default true with `allowTopics`, otherwise false.
   */
  readonly allowScalableTopics?: boolean | undefined;
  /**
   * Authorizes a stream. Return `true` to allow it, `false` for a 403, or `{ status, reason }`.
   *
   * If you limit each user's streams, count them here. When `followEvents` reconnects to the same process, the route ends
   * its previous stream after your middleware, but before this function and `maxConnections`.
   */
  readonly authorize?: ((request: Request, topic: string) => Decision | Promise<Decision>) | undefined;
  /**
   * Start position when the request has no usable `Last-Event-ID` or `?from=`: `earliest`, `latest` or a time such as
   * `2030-01-31T12:00:00Z`. Default `latest`.
   *
   * A non-persistent topic has no history, so it needs `latest`, and clients only get what is published while they are
   * connected. The broker drops the messages that do not fit in `receiverQueueSize`.
   */
  readonly from?: string | undefined;
  /**
   * Selects the messages to send. Default all. If this or `map` throws or exceeds `callbackTimeoutMs`, the stream ends
   * and the client resumes at that message.
   */
  readonly filter?: ((message: Received, request: Request) => boolean | Promise<boolean>) | undefined;
  /**
   * Returns the event data. Strings are sent unchanged, undefined leaves the message out, and anything else is sent as
   * JSON. Default: the payload as a string, or a definition's value as JSON.
   */
  readonly map?: ((message: Received, request: Request) => unknown) | undefined;
  /**
   * Selects the messages without a value to send as null. They then skip `filter` and `map`. Set it if a definition has
   * either of those, because they take only values, and such a message would become a gap.
   */
  readonly filterNull?: ((message: Message<unknown>, request: Request) => boolean | Promise<boolean>) | undefined;
  /** Message property to use as the event type. By default every event has the type `message`. */
  readonly eventProperty?: string | undefined;
  /**
   * Heartbeat interval in milliseconds. A heartbeat moves the client's position past the messages that were not for it.
   * `followEvents` reconnects after it misses two. Default 15 000, minimum 1.
   */
  readonly heartbeatMs?: number | undefined;
  /** Client reconnect delay in milliseconds. Default 3000, minimum 0. */
  readonly retryMs?: number | undefined;
  /** Messages to prefetch per client and partition. Default 100, or 1000 with `channels`. Minimum 1. */
  readonly receiverQueueSize?: number | undefined;
  /** Approximate limit on prefetched bytes per client, across partitions. Default 4 MiB, minimum 1. */
  readonly receiverQueueSizeBytes?: number | undefined;
  /** Milliseconds before a client that stops reading is disconnected. Default 30 000, minimum 1. */
  readonly maxStalledMs?: number | undefined;
  /**
   * Ends each stream at a random 80 to 100% of this many milliseconds, so that the client reconnects and is authorized
   * again. Minimum 1. Unlimited by default, because not every client reconnects.
   *
   * The stream ends with a `pulsewire-position` event, unless an event has already carried that id. The client
   * reconnects within 250 ms. Allow several seconds, or a client that is behind may not catch up on a busy server.
   *
   * It also limits how long a dead connection stays. A client sends nothing, so its stream otherwise lasts until TCP gives
   * up, or until `maxStalledMs` after its buffers fill.
   */
  readonly maxAgeMs?: number | undefined;
  /** Maximum concurrent clients. Further clients get a 503. Default 1000, minimum 1. */
  readonly maxConnections?: number | undefined;
}

/** @inline */
type ChannelNames = string | readonly string[];

/**
 * Sends each page only the messages of its own channels, such as a user, a room or a tenant.
 *
 * @typeParam Received the message that `of` gets
 */
export interface SseChannels<Received = Message<Uint8Array>> {
  /**
   * Returns a message's channels, or undefined for none. It runs once for all pages, and must not be async. If it throws
   * or returns anything else, the server prints that, and every page gets a gap in place of the message. While such
   * messages keep coming, the pause between those gaps doubles from 1 to 30 seconds.
   *
   * If the definition rejects a value and `ofKey` gives no channel, `value` is the stored JSON, not validated. The
   * channels that it returns then get a gap or a snapshot, and never the message.
   */
  readonly of: (message: Received) => ChannelNames | undefined;
  /**
   * Takes the place of `of` for a message that has a key but no valid value, such as a deletion. Return an empty list
   * for a deletion that no page needs. Without a result, a deletion is a gap for every page.
   */
  readonly ofKey?: ((key: string, message: Message<unknown>) => ChannelNames | undefined) | undefined;
  /**
   * Returns a page's channels. This is access control, so take them from the signed-in user. It runs after `authorize`,
   * for each connection. The page gets a 403 unless the result is a non-empty string or a non-empty list of those.
   */
  readonly for: (request: Request) => ChannelNames | undefined | PromiseLike<ChannelNames | undefined>;
}

/**
 * Options for `sse.shared`, whose clients share one reader per topic.
 *
 * @typeParam Value what `snapshot` lists
 */
// biome-ignore lint/suspicious/noExplicitAny: options that are declared without this type must fit every definition
export interface SharedSseOptions<Topic = string, Received = Message<Uint8Array>, Value = any>
  extends SseOptions<Topic, Received> {
  /** Messages to retain for slow or reconnecting clients. Default 1000, minimum 1. */
  readonly maxHistoryMessages?: number | undefined;
  /** Maximum payload bytes to retain. The latest message may exceed it. Default 16 MiB, minimum 1. */
  readonly maxHistoryBytes?: number | undefined;
  /** Sends each page only its own messages. Unlike `filter`, it costs nothing for the pages that don't get a message. */
  readonly channels?: SseChannels<Received> | undefined;
  /**
   * Loads a page's current state, as a list of the definition's values. A page with `onSnapshot` gets it first, and again
   * in place of any gap. Neither `channels` nor `filter` applies to it, and it cannot be combined with `map`.
   *
   * It must include every change that has been published, so commit a change before you publish it. The messages that
   * follow it may be older. If it throws, the server prints that, and the page tries again.
   *
   * Rows are read as consumers read stored values. The server leaves out an invalid row, logs it and sends a gap.
   *
   * @param channels the result of `channels.for`, or an empty list
   */
  readonly snapshot?:
    | ((request: Request, channels: readonly string[]) => readonly Value[] | PromiseLike<readonly Value[]>)
    | undefined;
  /**
   * Maximum calls of `snapshot` in progress. Further pages wait for their turn. A call stops counting after
   * `callbackTimeoutMs`, so give its query a shorter timeout. Default 8, minimum 1.
   */
  readonly maxConcurrentSnapshots?: number | undefined;
}

type GivenOptions = SseOptions<RouteTopic, Message<unknown>>;

type Optional = "allowTopics" | "authorize" | "filter" | "filterNull" | "map" | "eventProperty" | "maxAgeMs";

export interface ResolvedSseOptions extends Resolved<GivenOptions, Optional> {
  /** If set, clients whose position is within this history share one reader. */
  readonly history?: SharedHistory;
  readonly channels?: SseChannels<Message<unknown>> | undefined;
  readonly snapshots?: SnapshotOptions | undefined;
}

export interface SnapshotOptions {
  readonly load: (request: Request, channels: readonly string[]) => unknown;
  readonly maxConcurrent: number;
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveSseOptions(given: SseOptions<RouteTopic, never>): ResolvedSseOptions {
  const read = new OptionReader("sse options", given);
  const resolved = readSseOptions(read, 100);
  read.finish();
  checkSseOptions(resolved);
  return resolved;
}

/** Like `resolveSseOptions`, for `sse.shared`. */
export function resolveSharedSseOptions(given: SharedSseOptions<RouteTopic, never>): ResolvedSseOptions {
  const read = new OptionReader("sse.shared options", given);
  // With channels, one reader carries every user's messages.
  const resolved = readSseOptions(read, read.has("channels") ? 1000 : 100);
  const maxMessages = read.int32("maxHistoryMessages", 1000);
  const maxBytes = read.int32("maxHistoryBytes", 16 * 1024 * 1024);
  const channels = read.has("channels") ? readChannels(read.nested("channels")) : undefined;
  const load = resolved.map
    ? read.omitted("snapshot", "map is set, which cannot apply to it")
    : read.callback("snapshot");
  const maxConcurrent = read.int32("maxConcurrentSnapshots", 8);
  read.finish();
  checkSseOptions(resolved);
  return { ...resolved, history: { maxMessages, maxBytes }, channels, snapshots: load && { load, maxConcurrent } };
}

function readChannels(
  read: Pick<OptionReader<unknown>, "required" | "value" | "finish">,
): SseChannels<Message<unknown>> {
  const isCallback = (value: unknown): value is () => undefined => isFunction(value);
  const channels = {
    of: read.required("of", () => undefined, isCallback, "a function"),
    ofKey: read.value("ofKey", undefined, isCallback, "a function"),
    for: read.required("for", () => undefined, isCallback, "a function"),
  };
  read.finish();
  return channels;
}

function readSseOptions(read: OptionReader<SseOptions<RouteTopic, never>>, queueSize: number): ResolvedSseOptions {
  return {
    topic: read.required(
      "topic",
      "",
      isTopics,
      "a non-empty string, a topic definition, an array of them or a function",
    ),
    ...readTopicRules(read),
    from: read.checked("from", isStart, "earliest, latest or a time such as 2030-01-31T12:00:00Z") ?? "latest",
    // The route's topic decides the type of their messages.
    filter: read.callback("filter") as GivenOptions["filter"],
    map: read.callback("map") as GivenOptions["map"],
    filterNull: read.callback("filterNull"),
    eventProperty: read.text("eventProperty"),
    heartbeatMs: read.int32("heartbeatMs", 15_000),
    retryMs: read.int32("retryMs", 3000, 0),
    receiverQueueSize: read.int32("receiverQueueSize", queueSize),
    receiverQueueSizeBytes: read.int32("receiverQueueSizeBytes", 4 * 1024 * 1024),
    maxStalledMs: read.int32("maxStalledMs", 30_000),
    maxAgeMs: read.int32("maxAgeMs", undefined),
    maxConnections: read.int32("maxConnections", 1000),
  };
}

function isTopics(value: unknown): value is GivenOptions["topic"] {
  return isTopic(value) || isTopicList(value) || isFunction(value);
}

/** Whether the value is a valid start position. */
export function isStart(from: unknown): boolean {
  return from === "earliest" || from === "latest" || (typeof from === "string" && Date.parse(from) >= 0);
}
