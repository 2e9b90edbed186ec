import { readFileSync } from "node:fs";
import type { AddressInfo, Socket } from "node:net";
import { createServer, type Server, type TLSSocket, type TlsOptions } from "node:tls";

/** Reads a test certificate or key. */
export const pem = (name: string): string =>
  readFileSync(new URL(`../../connection/certificates/${name}`, import.meta.url), "utf8");

export const pemFile = (name: string): URL => new URL(`../../connection/certificates/${name}`, import.meta.url);

/** The CA that signed all test certificates. */
export const CA: string = pem("ca.pem");

/** A TLS server that greets each client by its certificate's common name. */
export class TlsPeer {
  readonly port: number;
  readonly #server: Server;
  readonly #sockets: ReadonlySet<Socket>;

  private constructor(server: Server, sockets: ReadonlySet<Socket>) {
    this.#server = server;
    this.#sockets = sockets;
    this.port = (server.address() as AddressInfo).port;
  }

  /** @param name the server certificate, e.g. `localhost` or `elsewhere` */
  static async listen(name: string, options: TlsOptions = {}): Promise<TlsPeer> {
    const sockets = new Set<Socket>();
    const server = createServer({ cert: pem(`${name}.pem`), key: pem(`${name}.key`), ...options }, (socket) => {
      socket.on("error", () => {});
      const { subject } = (socket as TLSSocket).getPeerCertificate();
      socket.write(`hello ${String(subject?.CN ?? "stranger")}`);
    });
    server.on("connection", (socket: Socket) => {
      sockets.add(socket);
      socket.on("error", () => {});
    });
    await new Promise<void>((resolve) => void server.listen(0, resolve));
    return new TlsPeer(server, sockets);
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await new Promise<void>((resolve) => void this.#server.close(() => resolve()));
  }
}
