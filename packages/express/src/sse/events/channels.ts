import type { Message } from "@pulsewire/client";
import { type DefinitionParts, isPromise, isText, warnOnce } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { type Callbacks, wrongResult } from "../../http/callbacks.ts";
import { HttpProblem } from "../../http/http-problem.ts";
import { Gap } from "../positions/gaps.ts";
import type { FeedItem } from "../reading/stream-feed.ts";
import type { SseChannels } from "../sse-options.ts";
import { hasNullValue, isRejected, MAX_EVENT_BYTES, sizeOf } from "./event-data.ts";
import { ParsedValues } from "./parsed-values.ts";
import { unvalidated } from "./unvalidated-message.ts";

/** Undefined stands for all: an item for every page, or a page on a route without channels. */
export type Channels = readonly string[] | undefined;

const NO_CHANNELS: readonly string[] = [];
const NO_VALUE = "it has no value, so it needs a key, and a channel from channels.ofKey";
const NAMES = "a string or a list of strings";

/** Takes the place of messages that have no channel. Any page may have missed one. */
export const NO_CHANNEL: Gap = Object.assign(new Gap("INVALID_VALUE"), {
  detail: "The server found no channel for one or more messages, which may have been for this page.",
});

const withoutChannel = new WeakSet<FeedItem>();

/** Whether the route found no channel for an item. It goes to every page, but only as {@link NO_CHANNEL}. */
export function hasNoChannel(item: FeedItem): boolean {
  return withoutChannel.has(item);
}

export function overlap(one: Channels, other: Channels): boolean {
  return one === undefined || other === undefined || one.some((name) => other.includes(name));
}

/** Calls a route's `channels` functions. Whatever goes wrong in them, no page gets the data of another. */
export class ChannelRules {
  readonly #given: SseChannels<Message<unknown>>;
  readonly #callbacks: Callbacks;

  constructor(given: SseChannels<Message<unknown>>, callbacks: Callbacks) {
    this.#given = given;
    this.#callbacks = callbacks;
  }

  /** Returns a page's channels, sorted. Rejects with a 403 HttpProblem if it has none. */
  async forPage(request: Request): Promise<readonly string[]> {
    const result: unknown = await this.#callbacks.wait("channels.for", this.#given.for(request));
    const names: readonly unknown[] = Array.isArray(result) ? Array.from(result) : [result];
    if (names.length > 0 && names.every(isText)) return [...new Set(names)].sort();
    const wrong = names.find((name) => name !== undefined && name !== null && typeof name !== "string");
    if (wrong !== undefined) {
      const message = `access denied: ${wrongResult("channels.for", NAMES, wrong)}`;
      warnOnce(this.#callbacks.logger, "PULSEWIRE_CALLBACK_RESULT", message);
    }
    throw new HttpProblem(403, "FORBIDDEN", "This request has no channel.");
  }

  /** Never throws. */
  ofItem(item: FeedItem, definition: DefinitionParts | undefined): Channels {
    const { log } = this.#callbacks;
    if (item instanceof Gap) {
      if (item.code !== "UNREADABLE") return undefined;
      log.skipped("an event stream with channels skipped a message that it cannot read", item.detail, {});
      withoutChannel.add(item);
      return undefined;
    }
    try {
      return this.#ofMessage(item, definition);
    } catch (error) {
      log.skippedMessage("an event stream found no channel for a message", item, error);
      withoutChannel.add(item);
      return undefined;
    } finally {
      if (definition !== undefined) ParsedValues.shared.add(item);
    }
  }

  #ofMessage(message: Message<unknown>, definition: DefinitionParts | undefined): readonly string[] {
    const { of, ofKey } = this.#given;
    const fault = definition && faultOf(message);
    if (definition !== undefined && fault !== undefined) return this.#ofInvalid(message, definition, fault);
    if (hasNullValue(message, definition?.schema)) {
      const [option, result] =
        ofKey !== undefined && message.key !== undefined
          ? ["channels.ofKey", ofKey(message.key, message)]
          : ["channels.of", definition === undefined ? of(message) : undefined];
      // Only an empty list means no page. A lookup of the deleted row's owner may have failed.
      if (result === undefined || result === null) throw NO_VALUE;
      return namesIn(option, result);
    }
    return namesIn("channels.of", of(message));
  }

  /** Returns the channels that get a gap. The value may be a real change, from a server with a newer definition. */
  #ofInvalid(message: Message<unknown>, definition: DefinitionParts, fault: unknown): readonly string[] {
    const { of } = this.#given;
    let names = this.#ofKey(message);
    try {
      if (names.length === 0) names = namesIn("channels.of", of(unvalidated(message, definition)));
    } catch {
      // `of` is written for valid values, so the fault is the better reason.
    }
    if (names.length === 0) throw fault;
    this.#callbacks.log.skippedMessage("an event stream skipped an invalid message", message, fault);
    return names;
  }

  #ofKey(message: Message<unknown>): readonly string[] {
    const { ofKey } = this.#given;
    return message.key === undefined ? NO_CHANNELS : namesIn("channels.ofKey", ofKey?.(message.key, message));
  }
}

/** Returns why no page can get the value of a definition's message. */
function faultOf(message: Message<unknown>): unknown {
  if (sizeOf(message) > MAX_EVENT_BYTES) return new Gap("TOO_LARGE").detail;
  let fault: unknown;
  isRejected(message, (error) => {
    fault = error;
  });
  return fault;
}

/** Copies a list, because it may be part of a value that is released or changed. */
function namesIn(option: string, result: unknown): readonly string[] {
  if (typeof result === "string") return [result];
  if (result === undefined || result === null) return NO_CHANNELS;
  if (Array.isArray(result) && result.every((name) => typeof name === "string")) return [...result];
  if (isPromise(result)) result.catch(() => {});
  throw new TypeError(wrongResult(option, NAMES, result));
}
