import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TlsOptions } from "node:tls";

/** A TCP proxy in front of a broker that can stop listening and reopen on the same port. */
export class TcpProxy {
  readonly #target: URL;
  readonly #tls: TlsOptions | undefined;
  readonly #sockets: Set<Socket> = new Set();
  #server: Server | undefined;
  #port = 0;

  /**
   * @param target the broker's plaintext service URL
   * @param tls if set, the proxy terminates TLS
   */
  constructor(target: string, tls?: TlsOptions) {
    this.#target = new URL(target);
    this.#tls = tls;
  }

  get serviceUrl(): string {
    return `${this.#tls === undefined ? "pulsar" : "pulsar+ssl"}://127.0.0.1:${this.#port}`;
  }

  async open(): Promise<void> {
    const relay = (socket: Socket): void => this.#relay(socket);
    const server = this.#tls === undefined ? createServer(relay) : createTlsServer(this.#tls, relay);
    server.listen(this.#port, "127.0.0.1");
    await once(server, "listening");
    this.#port = (server.address() as AddressInfo).port;
    this.#server = server;
  }

  async close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    const closed = new Promise((resolve) => server?.close(resolve) ?? resolve(undefined));
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  #relay(socket: Socket): void {
    const other = connect(Number(this.#target.port), this.#target.hostname);
    for (const [one, another] of [
      [socket, other],
      [other, socket],
    ] as const) {
      this.#sockets.add(one);
      one
        .on("error", () => {})
        .on("close", () => {
          this.#sockets.delete(one);
          another.destroy();
        });
      one.pipe(another);
    }
  }
}
