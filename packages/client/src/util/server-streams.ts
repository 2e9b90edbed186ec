import type { EventEmitter } from "node:events";
import type { Duplex } from "node:stream";
import { clearTimeout, setTimeout } from "@pulsewire/protocol/internal";

/** A registered symbol, because the framework and the routes may use different copies of this package. */
const STREAMS: unique symbol = Symbol.for("pulsewire.serverStreams");

interface Stream {
  readonly socket: Duplex;
  /** Ends the stream in an orderly way, and then its socket. Must not throw. */
  readonly end: () => void;
}

/** The event streams, long polls and WebSocket sessions of one HTTP server, which would keep it from closing. */
export class ServerStreams {
  readonly #open: Set<Stream> = new Set();
  /** Set from {@link end} until the server listens again. */
  #timeoutMs: number | undefined;

  /** Returns undefined unless the value is one of Node's servers. */
  static of(server: (Partial<EventEmitter> & { [STREAMS]?: ServerStreams }) | undefined): ServerStreams | undefined {
    if (typeof server?.on !== "function") return undefined;
    if (server[STREAMS] !== undefined) return server[STREAMS];
    const streams = new ServerStreams();
    Object.defineProperty(server, STREAMS, { value: streams });
    server.on("listening", () => {
      streams.#timeoutMs = undefined;
    });
    return streams;
  }

  /** Adds a stream to its socket's server, and ends it at once if that is closing. Returns a function that removes it. */
  static add(socket: Duplex & { readonly server?: EventEmitter }, end: () => void): () => void {
    // A mocked request may have no socket.
    return ServerStreams.of(socket?.server)?.add({ socket, end }) ?? (() => {});
  }

  add(stream: Stream): () => void {
    if (this.#timeoutMs === undefined) this.#open.add(stream);
    else void endWithin(stream, this.#timeoutMs);
    return () => this.#open.delete(stream);
  }

  /** Ends the open streams and any later ones. Resolves once their sockets have closed, or were destroyed at the timeout. */
  async end(timeoutMs: number): Promise<void> {
    this.#timeoutMs = timeoutMs;
    const streams = [...this.#open];
    this.#open.clear();
    await Promise.all(streams.map((stream) => endWithin(stream, timeoutMs)));
  }
}

function endWithin({ socket, end }: Stream, timeoutMs: number): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve();
    };
    const timer = setTimeout(finish, timeoutMs);
    socket.once("close", finish);
    end();
  });
}
