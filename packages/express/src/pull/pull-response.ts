import { Readable } from "node:stream";
import type { Message, MessageId } from "@pulsewire/client";
import { type MemoryAccount, MemoryBudget, withoutIdentity } from "@pulsewire/client/internal";
import { HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol/internal";
import type { Response } from "express";
import { whenClosed } from "../http/when-closed.ts";
import type { PulledValue } from "./pulled-value.ts";

/** A response takes no more messages once it has this size. */
const FULL_BYTES = 16 * 1024 * 1024;
/** A larger response is encoded piece by piece as the caller reads it, because its JSON may not fit in the heap. */
const MAX_WHOLE_BYTES = 1024 * 1024;
/** A multiple of 3, so that base64 pads only the last piece. */
const PIECE_LENGTH = 48 * 1024;
/** JSON writes a control character as `\u0000`. */
const MAX_ESCAPE_LENGTH = 6;
/** A caller may stop reading for this long, however short the ack deadline. */
const MIN_STALL_MS = 1000;

interface PulledMessage
  extends Pick<Message<Uint8Array>, "messageId" | "key" | "properties" | "publishTime" | "redeliveryCount"> {
  readonly data: Buffer | null;
}

/** Collects the messages of one pull and writes them as JSON. */
export class PullResponse {
  readonly #response: Response;
  readonly #max: number;
  readonly #gone: AbortSignal;
  readonly #messages: PulledMessage[] = [];
  #bytes = 0;
  #account: MemoryAccount | undefined;

  /** @param gone aborts when the response closes */
  constructor(response: Response, max: number, gone: AbortSignal) {
    this.#response = response;
    this.#max = max;
    this.#gone = gone;
  }

  get messageIds(): readonly MessageId[] {
    return this.#messages.map(({ messageId }) => messageId);
  }

  get isEmpty(): boolean {
    return this.#messages.length === 0;
  }

  get isFull(): boolean {
    return this.#messages.length >= this.#max || this.#bytes >= FULL_BYTES;
  }

  add(message: Message<unknown>, value?: PulledValue): void {
    const { messageId, key, properties, publishTime, redeliveryCount, isNull } = message;
    const data = value?.data ?? (value === undefined ? message.data : Buffer.alloc(0));
    // JSON escapes the quotes of the text.
    if (value !== undefined) this.#bytes += 2 * ("text" in value ? (value.text ?? "") : JSON.stringify(value)).length;
    this.#bytes += HEAP_BYTES.message + MAX_ESCAPE_LENGTH * (key?.length ?? 0);
    for (const name in properties) {
      this.#bytes += HEAP_BYTES.mapEntry + MAX_ESCAPE_LENGTH * (name.length + (properties[name]?.length ?? 0));
    }
    this.#bytes += 4 * Math.ceil(data.length / 3);
    // A view would keep its whole batch in memory.
    const payload = data.buffer.byteLength > 1.25 * data.length ? Buffer.from(data) : data;
    this.#messages.push({
      messageId,
      key,
      properties: withoutIdentity(properties),
      publishTime,
      redeliveryCount,
      ...value,
      data: isNull || value?.data === null ? null : payload,
    });
  }

  /** Waits for room in the process's budget, which disconnects callers that have stopped reading. */
  async reserveMemory(): Promise<void> {
    if (this.isEmpty) return;
    const account = MemoryBudget.shared.open(() => this.#response.req.socket.destroy());
    this.#account = account;
    whenClosed(this.#response, () => account.close());
    // A payload is outside the heap, so one that exceeds the budget can still be sent, though not beside another.
    await account.reserve(Math.min(this.#bytes, maxDecodedBytes() / 2));
  }

  /** Sends the messages and drops them. @param lease returns the message's ack id */
  send(lease: (id: MessageId) => string, ackDeadlineMs: number): void {
    const response = this.#response;
    // After the deadline the messages are redelivered, so a stalled response only holds memory.
    const stalled = setTimeout(() => response.req.socket.destroy(), Math.max(ackDeadlineMs, MIN_STALL_MS)).unref();
    this.#gone.addEventListener("abort", () => clearTimeout(stalled));
    const messages = this.#messages
      .splice(0)
      .map((message) => ({ ackId: lease(message.messageId), ...message, messageId: message.messageId.toString() }));
    if (this.#bytes <= MAX_WHOLE_BYTES) {
      response.json({ messages: messages.map((each) => ({ ...each, data: each.data?.toString("base64") ?? null })) });
      return;
    }
    const body = Readable.from(joined(jsonPieces({ messages })), { objectMode: false });
    // If the caller disconnects, the leases expire.
    const disconnect = (): void => void response.destroy();
    // `pipeline()` would add seven of the ten `close` listeners that Node accepts without a warning.
    body.on("error", disconnect).pipe(response.type("json").on("error", disconnect));
    // The `data` listener would otherwise read the rest at once.
    this.#gone.addEventListener("abort", () => body.destroy());
    // Reports progress.
    body.on("data", () => {
      stalled.refresh();
      this.#account?.add(0);
    });
  }
}

/** Yields a value's JSON in short pieces, with buffers as base64. */
function* jsonPieces(value: unknown): Generator<string> {
  if (typeof value === "string" || Buffer.isBuffer(value)) {
    yield '"';
    for (let at = 0; at < value.length; at += PIECE_LENGTH) {
      const end = at + PIECE_LENGTH;
      yield typeof value === "string" ? escaped(value, at, end) : value.toString("base64", at, end);
    }
    yield '"';
  } else if (typeof value === "object" && value !== null) {
    const isArray = Array.isArray(value);
    let separator = "";
    yield isArray ? "[" : "{";
    for (const name of Object.keys(value)) {
      const member: unknown = Reflect.get(value, name);
      if (member === undefined) continue;
      yield separator;
      separator = ",";
      if (!isArray) {
        yield* jsonPieces(name);
        yield ":";
      }
      yield* jsonPieces(member);
    }
    yield isArray ? "]" : "}";
  } else yield JSON.stringify(value);
}

/** A surrogate pair that is cut becomes two escapes, which a parser joins again. */
function escaped(text: string, start: number, end: number): string {
  return JSON.stringify(text.slice(start, end)).slice(1, -1);
}

/** Avoids a write for each piece of punctuation. */
function* joined(pieces: Iterable<string>): Generator<string> {
  let text = "";
  for (const piece of pieces) {
    text += piece;
    if (text.length < PIECE_LENGTH) continue;
    yield text;
    text = "";
  }
  yield text;
}
