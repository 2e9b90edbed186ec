import type { Socket } from "node:net";
import { type MemoryAccount, waitForSendTurn } from "@pulsewire/client/internal";
import { CorkedSocket } from "@pulsewire/protocol/internal";
import type { WebSocket } from "ws";
import { shouldCompress } from "./compression-limits.ts";
import { PART_LENGTH, toParts } from "./message-parts.ts";
import type { Fragments, Peer } from "./peer.ts";
import type { SharedFrame } from "./shared-frame.ts";
import { writesTo } from "./ws-internals.ts";

/** The frame header, write requests and callback of one message. */
const OVERHEAD_BYTES = 384;
/** Delivery pauses above this size. A larger buffer would only waste memory. */
const DELIVERY_BUFFER_BYTES = 512 * 1024;
const EMPTY = Buffer.alloc(0);

/** Writes to a client, and counts what the socket has not yet accepted. */
export class SendQueue {
  readonly #webSocket: WebSocket;
  readonly #socket: Socket;
  readonly #corked: CorkedSocket;
  readonly #account: MemoryAccount;
  readonly #reading: Pick<Peer, "pause" | "resume">;
  /** Whether the client wants a long message in parts instead of fragments. */
  readonly #sendsParts: boolean;
  #replyBytes = 0;
  #deliveryBytes = 0;
  #isReadingPaused = false;
  /** Set while fragments are sent, since no other message may come between them. */
  #heldReplies: (() => void)[] | undefined;
  #onDrained: (() => void) | undefined;

  constructor(
    webSocket: WebSocket,
    socket: Socket,
    account: MemoryAccount,
    reading: Pick<Peer, "pause" | "resume">,
    sendsParts: boolean,
  ) {
    this.#webSocket = webSocket;
    this.#socket = socket;
    this.#corked = new CorkedSocket(socket);
    this.#account = account;
    this.#reading = reading;
    this.#sendsParts = sendsParts;
  }

  /** Stops reading from a client that does not read its replies. */
  reply(text: string): void {
    const bytes = heldBytesOf(text);
    this.#countReply(bytes);
    const write = (): void => this.#write(text, true, () => this.#countReply(-bytes));
    if (this.#heldReplies === undefined) write();
    else this.#heldReplies.push(write);
  }

  /** See {@link Peer.deliver}. */
  deliver(message: string | Fragments): Promise<void> | undefined {
    if (typeof message !== "string") return this.#deliverFragments(message);
    if (!this.#sendsParts || message.length <= PART_LENGTH) return this.#deliver(message, true);
    return this.#deliverFragments({ heldBytes: message.length, count: 1, at: () => message });
  }

  /** See {@link Peer.deliverShared}. A frame counts in full, since this session alone can keep it alive. */
  deliverShared(frame: SharedFrame, hasMore: boolean): Promise<void> | undefined {
    const webSocket = this.#webSocket;
    const socket = this.#socket;
    const { bytes } = frame;
    if (this.#sendsParts && bytes.length > PART_LENGTH) return this.deliver(frame.payload.toString());
    const compress = shouldCompress(webSocket, bytes);
    // A frame must not overtake one that `ws` is still compressing.
    const isDirect = !compress && writesTo(webSocket, socket) && webSocket.bufferedAmount === socket.writableLength;
    const isAlone = isDirect && !hasMore && socket.writableLength === 0;
    if (isAlone) socket.write(bytes);
    // Usually the kernel takes the whole frame, which leaves nothing to count.
    if (isAlone && socket.writableLength === 0) return undefined;
    const onWritten = this.#countDelivery(bytes.length + OVERHEAD_BYTES);
    this.#corked.cork();
    if (isDirect) socket.write(isAlone ? EMPTY : bytes, onWritten);
    else webSocket.send(frame.payload, { binary: false, compress }, onWritten);
    return this.#waitIfFull();
  }

  /** Stops waiting for the socket, which releases a message that is partly sent. Call once closing has begun. */
  abort(): void {
    this.#onDrained?.();
  }

  #deliver(text: string, isLast: boolean): Promise<void> | undefined {
    this.#write(text, isLast, this.#countDelivery(heldBytesOf(text)));
    return this.#waitIfFull();
  }

  /** Returns the callback for the write. */
  #countDelivery(bytes: number): () => void {
    this.#deliveryBytes += bytes;
    this.#account.add(bytes);
    return () => {
      this.#deliveryBytes -= bytes;
      this.#account.add(-bytes);
      if (this.#deliveryBytes > 0) return;
      this.#onDrained?.();
      this.#onDrained = undefined;
    };
  }

  #waitIfFull(): Promise<void> | undefined {
    if (this.#deliveryBytes < Math.min(DELIVERY_BUFFER_BYTES, this.#account.shareBytes)) return undefined;
    const turnBytes = this.#deliveryBytes;
    // A write can finish within the tick, so a fast client would otherwise keep the event loop to itself.
    return new Promise<void>((resolve) => {
      this.#onDrained = resolve;
    }).then(() => (this.#isOpen ? waitForSendTurn(turnBytes) : undefined));
  }

  async #deliverFragments({ heldBytes, count, at }: Fragments): Promise<void> {
    const replies: (() => void)[] = [];
    this.#heldReplies = replies;
    this.#account.add(heldBytes);
    for (let index = 0; index < count && this.#isOpen; index++) {
      const isLast = index === count - 1;
      for (const text of this.#sendsParts ? toParts(at(index), isLast) : [at(index)]) {
        if (this.#isOpen) await this.#deliver(text, isLast || this.#sendsParts);
      }
    }
    this.#account.add(-heldBytes);
    this.#heldReplies = undefined;
    for (const write of replies) write();
  }

  get #isOpen(): boolean {
    return this.#webSocket.readyState === this.#webSocket.OPEN;
  }

  /** @param onWritten also called if the connection closes first */
  #write(text: string, fin: boolean, onWritten: () => void): void {
    this.#corked.cork();
    if (this.#isOpen) this.#webSocket.send(text, { fin, compress: shouldCompress(this.#webSocket, text) }, onWritten);
    else onWritten();
  }

  #countReply(bytes: number): void {
    this.#replyBytes += bytes;
    this.#account.add(bytes, false);
    const isBehind = this.#replyBytes > (this.#isReadingPaused ? 0 : this.#account.shareBytes);
    if (isBehind === this.#isReadingPaused) return;
    this.#isReadingPaused = isBehind;
    if (isBehind) this.#reading.pause();
    else this.#reading.resume();
  }
}

/** The socket keeps the string and its encoded copy. */
function heldBytesOf(text: string): number {
  return 2 * text.length + OVERHEAD_BYTES;
}
