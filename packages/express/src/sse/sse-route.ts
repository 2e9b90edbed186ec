import type { Logger, PulsarClient } from "@pulsewire/client";
import { SharedFeeds, type SharedHistory, type SharedLease } from "@pulsewire/client/internal";
import { partsOf, topicNameOf, untilAborted } from "@pulsewire/protocol/internal";
import type { Request, RequestHandler, Response } from "express";
import type { Availability } from "../broker/availability.ts";
import { fixedTopicsOf, knownTopics, originOf, topicsChooser } from "../broker/chosen-topic.ts";
import { type RouteTopic, schemaOf, sharingKeyOf } from "../broker/route-topic.ts";
import type { RouteChecks } from "../health/route-checks.ts";
import type { Callbacks } from "../http/callbacks.ts";
import { handle } from "../http/handlers.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { PendingRequests } from "../http/pending-requests.ts";
import { problemOf, shuttingDown, tooMany } from "../http/problem-of.ts";
import { whenClosed } from "../http/when-closed.ts";
import { sseNeeds } from "../route-topics.ts";
import { endWithServer } from "../shutdown/end-with-server.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";
import { ChannelRules } from "./events/channels.ts";
import { openReader, type StreamStart } from "./reading/open-reader.ts";
import { holdStream, releaseStream } from "./reading/partition-limit.ts";
import { ReaderFeed, type StreamFeed } from "./reading/stream-feed.ts";
import { PacedGapsFeed } from "./reloads/paced-gaps-feed.ts";
import { SnapshotFeed } from "./reloads/snapshot-feed.ts";
import { type Page, Snapshots } from "./reloads/snapshots.ts";
import { EndedStreams } from "./response/ended-streams.ts";
import { ENDING, EventStream, type EventStreamParts } from "./response/event-stream.ts";
import { Followers } from "./response/followers.ts";
import { respondRetryLater, shouldRetryLater } from "./response/retry-later.ts";
import { SharedTopic } from "./shared/shared-topic.ts";
import { SwitchingFeed } from "./shared/switching-feed.ts";
import { isStart, type ResolvedSseOptions } from "./sse-options.ts";

/** How long an unused shared reader stays open for reconnecting clients. */
const LINGER_MS = 10_000;

export interface SseParts {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly lifecycle: Lifecycle;
  readonly logger: Logger;
  readonly callbacks: Callbacks;
  readonly bodies: PendingRequests;
  readonly checks: RouteChecks;
}

interface OpenedStream extends EventStreamParts {
  readonly feed: StreamFeed | SnapshotFeed;
}

/** Creates a server-sent events route. By default each client gets a reader that closes on disconnect. */
export function createSseRoute(options: ResolvedSseOptions, parts: SseParts): RequestHandler {
  const route = new SseRoute(options, parts);
  const followers = new Followers();
  const origin = originOf("stream route", options);
  const { log } = parts.callbacks;
  parts.checks.add(
    fixedTopicsOf(options).map((of) => ({
      name: origin.name,
      topic: topicNameOf(of),
      open: () => tryReading(of, parts),
    })),
    () => sseNeeds(options),
  );
  const serve = (request: Request, response: Response): Promise<void> =>
    parts.bodies
      .holdIfLarge(request, () => followers.replace(request, response, () => route.serve(request, response)))
      .catch((error: unknown) => {
        const problem = problemOf(error);
        if (problem === undefined || !shouldRetryLater(request, response, problem)) throw error;
        log.report(origin, error);
        respondRetryLater(request, response, problem, options.retryMs);
      });
  return handle(serve, log, origin);
}

async function tryReading(topic: RouteTopic, { client, availability }: SseParts): Promise<void> {
  const name = topicNameOf(topic);
  const options = { topic: name, schema: schemaOf([topic]), startMessageId: "latest", receiverQueueSize: 1 } as const;
  const reader = await availability.attach((signal) => client.createReader(options, { signal }), undefined, name);
  await reader.close();
}

class SseRoute {
  readonly #options: ResolvedSseOptions;
  readonly #parts: SseParts;
  readonly #chooseTopics: (request: Request) => Promise<readonly RouteTopic[]>;
  readonly #ended: EndedStreams;
  readonly #shared: SharedFeeds<SharedTopic> | undefined;
  readonly #channels: ChannelRules | undefined;
  readonly #snapshots: Snapshots | undefined;
  /** One for each open stream. */
  readonly #endings: Set<AbortController> = new Set();
  /** Set only while streams are open, because an application may create a route for each request. */
  #unregister: (() => void) | undefined;

  constructor(options: ResolvedSseOptions, parts: SseParts) {
    this.#options = options;
    this.#parts = parts;
    this.#chooseTopics = topicsChooser(options, parts.callbacks);
    // Refuses a mix of definitions before the first request.
    schemaOf(knownTopics(options));
    this.#ended = new EndedStreams(60_000 + 2 * options.retryMs);
    this.#channels = options.channels && new ChannelRules(options.channels, parts.callbacks);
    this.#snapshots = options.snapshots && new Snapshots(options.snapshots, parts.callbacks);
    if (options.history === undefined) return;
    const feeds = new SharedFeeds<SharedTopic>(LINGER_MS);
    parts.lifecycle.add({ end: () => feeds.close() });
    this.#shared = feeds;
  }

  /** Holds little in its frame, which stays on the heap for as long as the stream. */
  async serve(request: Request, response: Response): Promise<void> {
    const { lifecycle, logger } = this.#parts;
    lifecycle.requireStreaming();
    if (this.#endings.size >= this.#options.maxConnections) throw tooMany(503, "Too many open streams.");
    holdStream(logger);
    const ending = new AbortController();
    this.#endings.add(ending);
    this.#unregister ??= lifecycle.add({ end: () => Promise.resolve(this.#endAll()) });
    let opened: OpenedStream | undefined;
    let isServerClosing = false;
    try {
      whenClosed(response, () => ending.abort(ENDING));
      endWithServer(response, () => {
        isServerClosing = true;
        ending.abort(ENDING);
      });
      opened = await this.#prepare(request, response, ending);
      if (opened === undefined) return;
      const { feed, topics } = opened;
      if (this.#ended.has(topics, feed.id)) response.status(204).end();
      else if (await new EventStream(feed, opened).run()) this.#ended.add(topics, feed.id);
    } catch (error) {
      if (error !== ENDING) throw error;
      if (!response.headersSent && (isServerClosing || lifecycle.phase === "closing")) throw shuttingDown();
    } finally {
      await this.#release(ending, opened);
    }
  }

  /** Authorizes a request and opens its feed. Returns undefined if it has responded instead. */
  async #prepare(request: Request, response: Response, ending: AbortController): Promise<OpenedStream | undefined> {
    const { signal } = ending;
    const chosen = await untilAborted(signal, () => this.#chooseTopics(request));
    const topics = chosen.map(topicNameOf);
    const schema = schemaOf(chosen);
    const channels = await untilAborted(signal, async () => this.#channels?.forPage(request));
    const start = startOf(request, this.#options.from);
    if (start.kind === "resume" && this.#ended.has(topics, start.id)) response.status(204).end();
    else if (request.method === "HEAD") response.status(200).type("text/event-stream").end();
    else {
      const definition = partsOf(chosen[0]);
      const feed = await this.#open(chosen, start, { request, topics, definition, channels, signal });
      const { callbacks } = this.#parts;
      return { feed, request, response, topics, schema, start, ending, options: this.#options, callbacks };
    }
    return undefined;
  }

  async #release(ending: AbortController, opened: OpenedStream | undefined): Promise<void> {
    try {
      await opened?.feed.close();
    } finally {
      releaseStream();
      this.#endings.delete(ending);
      if (this.#endings.size === 0) {
        this.#unregister?.();
        this.#unregister = undefined;
      }
    }
  }

  #endAll(): void {
    for (const ending of this.#endings) ending.abort(ENDING);
  }

  #open(chosen: readonly RouteTopic[], start: StreamStart, page: Page): Promise<StreamFeed | SnapshotFeed> {
    const feeds = this.#shared;
    const { history } = this.#options;
    if (feeds === undefined || history === undefined) return this.#read(chosen, start, page.signal);
    const snapshots = page.request.query["snapshots"] === "true" ? this.#snapshots : undefined;
    const open = async (from: StreamStart): Promise<SwitchingFeed> => {
      const { channels, signal } = page;
      const lease = (): Promise<SharedLease<SharedTopic>> =>
        feeds.lease(chosen.map(sharingKeyOf).join(" "), () => this.#share(chosen, history));
      const client = { channels, signal, hasSnapshots: snapshots !== undefined };
      // One deadline covers both the shared reader and the client's own.
      const feed = await this.#parts.availability.attach(
        async () => SwitchingFeed.open(from, await lease(), client),
        signal,
      );
      return feed.whenStarted();
    };
    if (snapshots !== undefined) return SnapshotFeed.open(start, page, snapshots, open);
    return page.channels === undefined ? open(start) : PacedGapsFeed.open(start, open);
  }

  #share(chosen: readonly RouteTopic[], history: SharedHistory): Promise<SharedTopic> {
    const definition = partsOf(chosen[0]);
    const rules = this.#channels;
    return SharedTopic.open({
      topics: chosen.map(topicNameOf),
      history,
      channelsOf: (item) => rules?.ofItem(item, definition),
      read: (start, signal, isShared) => this.#read(chosen, start, signal, isShared),
    });
  }

  #read(chosen: readonly RouteTopic[], start: StreamStart, ending: AbortSignal, isShared = false): Promise<ReaderFeed> {
    const { client, availability, logger, callbacks } = this.#parts;
    const { receiverQueueSize, receiverQueueSizeBytes } = this.#options;
    const source = { client, topics: chosen.map(topicNameOf), schema: schemaOf(chosen) };
    return availability.attach(async (signal) => {
      const options = {
        ...source,
        receiverQueueSize,
        receiverQueueSizeBytes,
        isShared,
        logger,
        log: callbacks.log,
        signal,
      };
      return new ReaderFeed(await openReader(start, options), ending, isShared);
    }, ending);
  }
}

/** Never rejects a request with an event id, because an error status ends an EventSource permanently. */
function startOf({ headers, query }: Request, fallback: string): StreamStart {
  // Polyfills append the latest id to a URL that may already have one.
  const id = headers["last-event-id"] ?? [query["lastEventId"]].flat().at(-1);
  const from = typeof query["from"] === "string" ? query["from"] : fallback;
  if (typeof id === "string" && id !== "") return { kind: "resume", id, from: isStart(from) ? from : fallback };
  if (isStart(from)) return { kind: "from", from };
  throw new HttpProblem(400, "INVALID_START", "from must be earliest, latest or a time such as 2030-01-31T12:00:00Z.");
}
