import { once } from "node:events";
import { type AddressInfo, connect, type Server, type Socket } from "node:net";

/** A server on a free port of 127.0.0.1. */
export interface LoopbackServer {
  readonly port: number;
  /** `127.0.0.1:port`. */
  readonly address: string;
  cutAll(): void;
  close(): Promise<void>;
}

export async function listen(server: Server): Promise<LoopbackServer> {
  const sockets = new Set<Socket>();
  server.on("connection", (socket: Socket) => {
    sockets.add(socket.on("error", () => {}).on("close", () => sockets.delete(socket)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const cutAll = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const close = (): Promise<void> => {
    cutAll();
    return new Promise((resolve) => void server.close(() => resolve()));
  };
  return { port, address: `127.0.0.1:${port}`, cutAll, close };
}

/** Connects a socket to a port of 127.0.0.1, until either side closes. */
export function forward(client: Socket, port: number): void {
  const server = connect({ host: "127.0.0.1", port, noDelay: true });
  client.setNoDelay(true).pipe(server).pipe(client);
  client.on("error", () => {}).on("close", () => server.destroy());
  server.on("error", () => {}).on("close", () => client.end());
}

/** Reads exactly `count` bytes. Stays pending if the socket closes first. */
export async function readBytes(socket: Socket, count: number): Promise<Buffer> {
  for (;;) {
    const bytes = count === 0 ? Buffer.alloc(0) : (socket.read(count) as Buffer | null);
    if (bytes?.length === count) return bytes;
    await new Promise((resolve) => socket.once("readable", resolve));
  }
}
