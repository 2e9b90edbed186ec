import type { Socket } from "node:net";
import type { Logger } from "@pulsewire/client";
import { PART_PREFIX, PINGS_PER_KEEP_ALIVE, warnOnce } from "@pulsewire/protocol/internal";
import type { WebSocket } from "ws";
import type { SessionHandler } from "../handlers/session-handler.ts";
import type { LiveSession } from "../upgrade/live-session.ts";
import { closeWebSocket } from "./close-web-socket.ts";
import { IdleWatch } from "./idle-watch.ts";
import { limitAge } from "./max-age.ts";
import type { CloseCode, Fragments, Peer } from "./peer.ts";
import { watchPings } from "./ping-watch.ts";
import { ReceiveQueue } from "./receive-queue.ts";
import { SendQueue } from "./send-queue.ts";
import type { SessionMemory } from "./session-memory.ts";
import type { SharedFrame } from "./shared-frame.ts";

export interface SessionSettings {
  readonly logger: Logger;
  readonly maxTextFrameSizeBytes: number;
  readonly sessionIdleTimeoutMs: number;
  /** 0 means unlimited. */
  readonly maxSessionAgeMs: number;
  /** 0 pings only the clients that opted in. */
  readonly pingIntervalMs: number;
}

/** An evicted session with more unsent data is dropped at once, because its close frame would wait behind it. */
const MAX_UNSENT_BYTES = 1024 * 1024;

const ignore = (): void => {};

/** Connects a WebSocket to its {@link SessionHandler}. Limits buffering for slow clients and detects dead ones. */
export class WebSocketSession implements Peer {
  /** Resolves when the connection has ended and the handler is closed. */
  readonly closed: Promise<void>;
  readonly #webSocket: WebSocket;
  readonly #handler: SessionHandler;
  readonly #incoming: ReceiveQueue;
  readonly #outgoing: SendQueue;

  constructor(
    webSocket: WebSocket,
    socket: Socket,
    handler: SessionHandler,
    memory: SessionMemory,
    settings: SessionSettings,
    live: LiveSession | undefined,
  ) {
    this.#webSocket = webSocket;
    this.#handler = handler;
    this.#incoming = new ReceiveQueue(webSocket, socket, {
      account: memory.account,
      maxMessageBytes: settings.maxTextFrameSizeBytes,
      onText: (text) => handler.onText(text),
      onInvalid: (code, reason) => this.end(code, reason),
    });
    this.#outgoing = new SendQueue(webSocket, socket, memory.account, this.#incoming, live !== undefined);
    const idle = new IdleWatch(socket, settings.sessionIdleTimeoutMs, () => {
      this.end(1001, `Idle timeout expired: ${settings.sessionIdleTimeoutMs} ms`);
    });
    const timerStops = [(): void => idle.stop()];
    this.closed = new Promise((resolve) => {
      webSocket.on("close", () => {
        for (const stop of timerStops) stop();
        this.#outgoing.abort();
        // A client may close right after its last publish or acknowledgement.
        this.#incoming.flush(() => void handler.close().then(resolve));
      });
    });
    // Handled by the `close` event that follows.
    webSocket.on("error", ignore);
    const pings = { webSocket, socket, incoming: this.#incoming, onDead: (): void => this.terminate() };
    if (settings.pingIntervalMs > 0) timerStops.push(watchPings(pings, settings.pingIntervalMs, 1));
    if (live !== undefined) {
      // A page cannot see pings, and its own heartbeat can wait behind an upload. So it also gets an empty part.
      const onAlive = (): void => this.send(PART_PREFIX);
      timerStops.push(watchPings({ ...pings, onAlive }, live.keepAliveMs / PINGS_PER_KEEP_ALIVE, PINGS_PER_KEEP_ALIVE));
    }
    if (settings.maxSessionAgeMs > 0) timerStops.push(limitAge(this, handler, settings.maxSessionAgeMs));
    handler.open(this);
  }

  get isOpen(): boolean {
    return this.#webSocket.readyState === this.#webSocket.OPEN;
  }

  send(text: string): void {
    if (this.isOpen) this.#outgoing.reply(text);
  }

  deliver(message: string | Fragments): Promise<void> | undefined {
    return this.isOpen ? this.#outgoing.deliver(message) : undefined;
  }

  deliverShared(frame: SharedFrame, hasMore: boolean): Promise<void> | undefined {
    return this.isOpen ? this.#outgoing.deliverShared(frame, hasMore) : undefined;
  }

  pause(): void {
    this.#incoming.pause();
  }

  resume(): void {
    this.#incoming.resume();
  }

  end(code: CloseCode, reason: string): void {
    // Don't publish once we can no longer send the client a receipt. It resends what has none.
    if (this.#handler.kind === "producer") this.#incoming.discard();
    // Reads on to the client's close frame.
    this.#incoming.flush();
    if (!this.isOpen) return;
    closeWebSocket(this.#webSocket, code, reason);
    this.#outgoing.abort();
  }

  /** Sends pending replies, then closes the session. */
  async drain(reason: string): Promise<void> {
    this.pause();
    await this.#handler.settled();
    this.end(1001, reason);
    await this.closed;
  }

  /** Drops the connection without a close handshake. */
  terminate(): void {
    this.#incoming.discard();
    this.#webSocket.terminate();
  }

  /** Drops the connection of a client that has reconnected. It resends its publishes, but not its acknowledgements. */
  abandon(): void {
    if (this.#handler.kind === "consumer") this.#incoming.flush();
    else this.#incoming.discard();
    this.#webSocket.terminate();
  }

  /** Gives the session's memory back. */
  evict(logger: Logger): void {
    warnOnce(logger, "PULSEWIRE_SESSION_EVICTED", "closing slow WebSocket sessions: maxTotalBufferedBytes is reached");
    this.#incoming.discard();
    this.end(1013, "the service is out of buffer memory: reconnect");
    if (this.#webSocket.bufferedAmount > MAX_UNSENT_BYTES) this.terminate();
    void this.#handler.close();
  }
}
