import type { Logger, Message, PulsarClient } from "@pulsewire/client";
import { checkDecodedSize } from "@pulsewire/protocol";
import type { Request, RequestHandler, Response } from "express";
import type { Availability } from "../broker/availability.ts";
import { topicsChooser } from "../broker/chosen-topic.ts";
import { handle } from "../http/answer.ts";
import { problemOf, tooMany } from "../http/problem-of.ts";
import { whenClosed } from "../http/when-closed.ts";
import type { Lifecycle } from "../shutdown/lifecycle.ts";
import { comeBackLater, isToComeBack } from "./come-back-later.ts";
import { EndedStreams } from "./ended-streams.ts";
import { EventResponse } from "./event-response.ts";
import { formatEvent } from "./event-text.ts";
import { openReader, type StreamStart } from "./open-reader.ts";
import { FELL_BEHIND, type SharedHistory } from "./shared-feed.ts";
import { SharedFeeds } from "./shared-feeds.ts";
import { checkSseOptions, type SseOptions } from "./sse-options.ts";
import { ReaderFeed, type StreamFeed } from "./stream-feed.ts";

/** What a stream reads with. */
export interface SseParts {
  readonly client: PulsarClient;
  readonly availability: Availability;
  readonly lifecycle: Lifecycle;
  readonly logger: Logger;
}

const RETRY_MS = 3000;

/** Why a stream ends although its client is there. */
const ENDING = Symbol("ending");

/**
 * A route that streams topics as server-sent events, each client with a reader of its own that ends with it.
 *
 * @param shared what to keep of a topic, to have clients share one reader as long as they find there what they want
 * @throws InvalidConfigurationError
 */
export function createSseRoute(options: SseOptions, parts: SseParts, shared?: SharedHistory): RequestHandler {
  checkSseOptions(options);
  const route = new SseRoute(options, parts, shared);
  return handle(async (request, response) => {
    try {
      await route.serve(request, response);
    } catch (error) {
      const problem = problemOf(error);
      if (problem === undefined || !isToComeBack(request, response, problem)) throw error;
      comeBackLater(request, response, problem, options.retryMs ?? RETRY_MS);
    }
  });
}

class SseRoute {
  readonly #options: SseOptions;
  readonly #parts: SseParts;
  readonly #chooseTopics: (request: Request) => Promise<readonly string[]>;
  readonly #ended: EndedStreams;
  readonly #shared: SharedFeeds | undefined;
  #connections = 0;

  constructor(options: SseOptions, parts: SseParts, shared: SharedHistory | undefined) {
    this.#options = options;
    this.#parts = parts;
    this.#chooseTopics = topicsChooser(options);
    this.#ended = new EndedStreams(60_000 + 2 * (options.retryMs ?? RETRY_MS));
    if (shared === undefined) return;
    const forever = new AbortController().signal;
    const feeds = new SharedFeeds(shared, (topics) => this.#read(topics, { kind: "from", from: "latest" }, forever));
    parts.lifecycle.add({ end: () => feeds.close() });
    this.#shared = feeds;
  }

  async serve(request: Request, response: Response): Promise<void> {
    this.#parts.lifecycle.requireOpen();
    if (this.#connections >= (this.#options.maxConnections ?? 1000)) throw tooMany(503, "Too many clients listen.");
    this.#connections += 1;
    const ending = new AbortController();
    const onClose = (): void => ending.abort(ENDING);
    whenClosed(response, onClose);
    const forget = this.#parts.lifecycle.add({ end: () => Promise.resolve(onClose()) });
    try {
      await this.#stream(request, response, ending);
    } catch (error) {
      if (error !== ENDING) throw error;
      if (!response.headersSent) this.#parts.lifecycle.requireOpen();
    } finally {
      forget();
      this.#connections -= 1;
    }
  }

  async #stream(request: Request, response: Response, ending: AbortController): Promise<void> {
    const topics = await this.#chooseTopics(request);
    if (request.method === "HEAD") {
      response.status(200).type("text/event-stream").end();
      return;
    }
    const start = startOf(request, this.#options.from ?? "latest");
    if (start.kind === "resume" && this.#ended.has(topics, start.id)) {
      response.status(204).end();
      return;
    }
    const feed = (await this.#share(topics, start, ending.signal)) ?? (await this.#read(topics, start, ending.signal));
    try {
      if (this.#ended.has(topics, feed.id)) response.status(204).end();
      else await this.#send(feed, { request, response, topics });
    } finally {
      await feed.close();
    }
  }

  /** A place at the shared reader; undefined where there is none, or it does not have what the client wants. */
  async #share(topics: readonly string[], start: StreamStart, signal: AbortSignal): Promise<StreamFeed | undefined> {
    if (start.kind === "from" && start.from !== "latest") return undefined;
    return this.#shared?.join(topics, start.kind === "resume" ? start.id : undefined, signal);
  }

  async #read(topics: readonly string[], start: StreamStart, ending: AbortSignal): Promise<StreamFeed> {
    const { client, availability } = this.#parts;
    const { receiverQueueSize = 100, receiverQueueSizeBytes = 4 * 1024 * 1024 } = this.#options;
    const { reader, positions } = await availability.attach(
      (signal) => openReader(start, { client, topics, receiverQueueSize, receiverQueueSizeBytes, signal }),
      ending,
    );
    return new ReaderFeed(reader, positions, ending);
  }

  /** Sends until the client is gone, the topic ends, the reader fails, or the server shuts down. */
  async #send(feed: StreamFeed, { request, response, topics }: Stream): Promise<void> {
    const { heartbeatMs = 15_000, retryMs = RETRY_MS, maxStalledMs = 30_000 } = this.#options;
    const events = new EventResponse(response, feed.id, { heartbeatMs, retryMs, maxStalledMs });
    // Not that of a message for which `filter` or `map` has failed: the client comes back for it.
    let lastId = feed.id;
    try {
      for (let message = await feed.next(); message !== undefined; message = await feed.next()) {
        const data = await this.#dataOf(message, request);
        lastId = feed.id;
        if (data !== undefined) await events.write(formatEvent({ id: lastId, event: this.#typeOf(message), data }));
      }
      this.#ended.add(topics, feed.id);
    } catch (error) {
      // The client comes back and is answered with a status then, or gets what it has missed.
      if (error !== ENDING && error !== FELL_BEHIND) {
        this.#parts.logger.warn("a stream of events has failed", { topics, error });
      }
    }
    // The id stands for what was filtered out behind the last event, too.
    events.end(lastId);
  }

  /** Undefined for a message that the client does not get. */
  async #dataOf(message: Message<Uint8Array>, request: Request): Promise<string | undefined> {
    const { filter, map } = this.#options;
    if (filter !== undefined && !(await filter(message, request))) return undefined;
    const value: unknown = map === undefined ? payloadText(message) : await map(message, request);
    return typeof value === "string" ? value : JSON.stringify(value);
  }

  #typeOf({ properties }: Message<Uint8Array>): string | undefined {
    const { eventProperty } = this.#options;
    return eventProperty === undefined ? undefined : properties[eventProperty];
  }
}

/** One client. */
interface Stream {
  readonly request: Request;
  readonly response: Response;
  readonly topics: readonly string[];
}

function payloadText({ isNull, data }: Message<Uint8Array>): string {
  checkDecodedSize("the event", 2 * data.length);
  return isNull ? "null" : data.toString();
}

function startOf({ headers, query }: Request, byDefault: string): StreamStart {
  const id = headers["last-event-id"] ?? query["lastEventId"];
  if (typeof id === "string" && id !== "") return { kind: "resume", id, from: byDefault };
  const { from } = query;
  return { kind: "from", from: typeof from === "string" ? from : byDefault };
}
