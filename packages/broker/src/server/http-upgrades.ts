import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { Logger } from "@pulsewire/protocol/internal";

/** Takes over an upgrade request's socket. `head` contains any bytes already read after the request. */
export type UpgradeHandler = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;

/** Routes upgrade requests and tracks the upgraded sockets. */
export class UpgradeMounts {
  readonly #logger: Logger;
  readonly #handlers = new Map<string, UpgradeHandler>();
  readonly #sockets = new Set<Duplex>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** @throws RangeError if the prefix is already mounted or does not start with a slash */
  mount(prefix: string, handler: UpgradeHandler): () => void {
    if (!prefix.startsWith("/") || this.#handlers.has(prefix)) throw new RangeError(`cannot mount on ${prefix}`);
    this.#handlers.set(prefix, handler);
    return () => {
      if (this.#handlers.get(prefix) === handler) this.#handlers.delete(prefix);
    };
  }

  onUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on("error", () => socket.destroy());
    const handler = this.#handlerOf(request.url);
    if (handler === undefined) {
      socket.end("HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", () => socket.destroy());
      return;
    }
    this.#sockets.add(socket);
    socket.once("close", () => this.#sockets.delete(socket));
    try {
      handler(request, socket, head);
    } catch (error) {
      this.#logger.error("An upgrade request failed", { path: pathOf(request.url).slice(0, 200), error });
      socket.destroy();
    }
  }

  /** Whether an upgrade handler is mounted for this URL. */
  takes(url: string | undefined): boolean {
    return this.#handlerOf(url) !== undefined;
  }

  closeAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #handlerOf(url: string | undefined): UpgradeHandler | undefined {
    const path = pathOf(url);
    for (const [prefix, handler] of this.#handlers) {
      if (path === prefix || path.startsWith(`${prefix}/`)) return handler;
    }
    return undefined;
  }
}

/** Strips the query, which may contain a token. */
function pathOf(url = "/"): string {
  return url.split("?", 1)[0] ?? "/";
}
