import { isUtf8 } from "node:buffer";
import type { Message, Schema } from "@pulsewire/client";
import { MemoryBudget } from "@pulsewire/client/internal";
import { untilAborted } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import type { Callbacks } from "../../http/callbacks.ts";
import { Gap } from "../positions/gaps.ts";
import type { ResolvedSseOptions } from "../sse-options.ts";
import { hasNoChannel, NO_CHANNEL } from "./channels.ts";
import { dataToMap, definedData, hasNullValue, isRejected, mappedData, payloadData, recentData } from "./event-data.ts";
import { formatEvent, formatNull } from "./event-text.ts";
import { type HeldBytes, holdBytes } from "./held-bytes.ts";
import { ParsedValues } from "./parsed-values.ts";

/** From this size on, the clients of a shared message wait for room before each maps its own copy. */
const MIN_RESERVED_BYTES = 16 * 1024;

export interface MessageEventParts {
  readonly request: Request;
  /** Set for a topic definition. */
  readonly schema: Schema<unknown> | undefined;
  readonly ending: AbortController;
  readonly options: ResolvedSseOptions;
  readonly callbacks: Callbacks;
}

/** Turns messages into one client's events, one at a time, and counts the memory of the current one. */
export class MessageEvents {
  readonly #parts: MessageEventParts;
  readonly #isFollower: boolean;
  readonly #evict: () => void;
  /** The current message and its encoding. */
  readonly #held: HeldBytes[] = [];

  /** @param evict called if the server needs that memory */
  constructor(parts: MessageEventParts, isFollower: boolean, evict: () => void) {
    this.#parts = parts;
    this.#isFollower = isFollower;
    this.#evict = evict;
  }

  /** Returns the slices of a message's event, or undefined if the route leaves it out. Call `release` afterwards. */
  async of(id: string, message: Message<unknown>): Promise<Iterable<string> | Gap | undefined> {
    const { request, options, schema } = this.#parts;
    const { filter, map, eventProperty } = options;
    if (hasNoChannel(message)) return NO_CHANNEL;
    const event = eventProperty === undefined ? undefined : message.properties[eventProperty];
    this.hold(message.data);
    const known = schema && !(filter ?? map ?? options.history) && recentData(message, schema);
    if (known) return formatEvent({ id, event, data: known });
    this.#limitValue(message);
    if (schema !== undefined && isRejected(message, (error) => this.#printInvalid(message, error))) {
      return new Gap("INVALID_VALUE");
    }
    if (this.#sendsNull() && hasNullValue(message, schema)) return this.#ofNull(id, event, message);
    const defined = this.#definedData(message);
    if (defined instanceof Gap) return defined;
    if (defined !== undefined) this.hold(defined);
    try {
      if (filter !== undefined && !(await this.#wait("filter", filter(message, request)))) return undefined;
      const data = map === undefined ? (defined ?? payloadData(message)) : await this.#map(map, message);
      if (data === undefined || data instanceof Gap) return data;
      if (isUtf8(data)) return formatEvent({ id, event, data });
      this.#printInvalid(message, new TypeError('the payload is not valid UTF-8; encode it in "map"'));
      return new Gap("INVALID_VALUE");
    } finally {
      // A slow callback may have parsed the value again.
      this.#limitValue(message);
    }
  }

  hold(bytes: Buffer): void {
    const held = holdBytes(bytes, this.#evict);
    if (held !== undefined) this.#held.push(held);
  }

  /** The message comes last, so that a stalled encoding is evicted before a message that others need. */
  reportProgress(): void {
    for (let index = this.#held.length - 1; index >= 0; index--) this.#held[index]?.reportProgress();
  }

  release(): void {
    while (this.#held.length > 0) this.#held.shift()?.release();
  }

  #limitValue(message: Message<unknown>): void {
    const { schema, options } = this.#parts;
    if (schema !== undefined && options.history !== undefined) ParsedValues.shared.add(message);
  }

  /** A definition's `filter` and `map` cannot take a null value, and skipping them could send another user's message. */
  #sendsNull(): boolean {
    const { filter, filterNull, map } = this.#parts.options;
    if (filterNull !== undefined) return true;
    return this.#isFollower && map === undefined && (filter === undefined || this.#parts.schema === undefined);
  }

  async #ofNull(id: string, event: string | undefined, message: Message<unknown>): Promise<string[] | undefined> {
    const { request, options } = this.#parts;
    const name = options.filterNull === undefined ? "filter" : "filterNull";
    const filter = options[name];
    if (filter !== undefined && !(await this.#wait(name, filter(message, request)))) return undefined;
    return [formatNull(id, event, this.#sendsKeys() ? message.key : undefined)];
  }

  /** A key can be private. So a route must opt in, unless its clients already get the values that keys come from. */
  #sendsKeys(): boolean {
    const { channels, snapshots, filter, map } = this.#parts.options;
    return (channels ?? snapshots) !== undefined || (this.#parts.schema !== undefined && (filter ?? map) === undefined);
  }

  /** Returns undefined without a definition. Ending the stream at an invalid message would resume at the same one. */
  #definedData(message: Message<unknown>): Buffer | Gap | undefined {
    const { schema, options } = this.#parts;
    if (schema === undefined) return undefined;
    try {
      return options.map === undefined
        ? definedData(message, schema, options.history !== undefined)
        : dataToMap(message);
    } catch (error) {
      this.#printInvalid(message, error);
      return new Gap("INVALID_VALUE");
    }
  }

  #printInvalid(message: Message<unknown>, error: unknown): void {
    this.#parts.callbacks.log.skippedMessage("an event stream skipped an invalid message", message, error);
  }

  async #map(
    map: NonNullable<ResolvedSseOptions["map"]>,
    message: Message<unknown>,
  ): Promise<Buffer | Gap | undefined> {
    const { request, options, ending } = this.#parts;
    const { length } = message.data;
    const account = options.history && length >= MIN_RESERVED_BYTES ? MemoryBudget.shared.open(this.#evict) : undefined;
    try {
      const room = account?.reserve(length, true);
      if (room !== undefined) await untilAborted(ending.signal, () => room);
      this.reportProgress();
      const result = this.#wait("map", map(message, request));
      // An unconditional await would keep the results of all clients on the heap at once.
      const data = mappedData(result instanceof Promise ? await result : result, message, (error) =>
        this.#printInvalid(message, error),
      );
      account?.close();
      if (data instanceof Buffer) this.hold(data);
      return data;
    } finally {
      account?.close();
    }
  }

  /** Stops waiting for a callback when it times out or the stream ends. */
  #wait(name: string, result: unknown): unknown {
    const limited = this.#parts.callbacks.wait(name, result);
    if (!(limited instanceof Promise)) return limited;
    // Avoids an unhandled rejection if the stream has already ended.
    limited.catch(() => {});
    return untilAborted(this.#parts.ending.signal, () => limited);
  }
}
