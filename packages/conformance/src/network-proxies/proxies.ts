import { createServer, type Socket } from "node:net";
import { forward, type LoopbackServer, listen, readBytes } from "./loopback-server.ts";

/** A proxy that only reaches the loopback ports in its routes, and never uses DNS. */
export interface RoutingProxy extends LoopbackServer {
  /** The port for each target that a client may request. */
  readonly routes: Map<string, number>;
  /** The targets that clients have requested. */
  readonly requested: string[];
}

/** Starts a SOCKS5 proxy (RFC 1928 and 1929) whose targets are `host:port`. @param login `username:password` */
export function startSocks5Proxy(login?: string): Promise<RoutingProxy> {
  return startProxy(async (socket, route) => {
    const byte = async (): Promise<number> => (await readBytes(socket, 1)).readUInt8();
    const field = async (): Promise<Buffer> => readBytes(socket, await byte());
    const method = login === undefined ? 0 : 2;
    await byte();
    if (!(await field()).includes(method)) return void socket.end(Uint8Array.of(5, 0xff));
    socket.write(Uint8Array.of(5, method));
    if (login !== undefined) {
      await byte();
      if ([await field(), await field()].join(":") !== login) return void socket.end(Uint8Array.of(1, 1));
      socket.write(Uint8Array.of(1, 0));
    }
    const isName = (await readBytes(socket, 4))[3] === 3;
    const host = isName ? String(await field()) : (await readBytes(socket, 4)).join(".");
    const port = route(`${host}:${(await readBytes(socket, 2)).readUInt16BE()}`);
    const reply = Uint8Array.of(5, port === undefined ? 4 : 0, 0, 1, 0, 0, 0, 0, 0, 0);
    if (port === undefined) return void socket.end(reply);
    socket.write(reply);
    forward(socket, port);
  });
}

/** Starts a proxy that routes TLS connections by the host name in their ClientHello, without decrypting them. */
export function startSniProxy(): Promise<RoutingProxy> {
  return startProxy(async (socket, route) => {
    const header = await readBytes(socket, 5);
    const hello = await readBytes(socket, header.readUInt16BE(3));
    const port = route(serverNameOf(hello));
    if (port === undefined) return void socket.destroy();
    socket.unshift(Buffer.concat([header, hello]));
    forward(socket, port);
  });
}

/** Starts an HTTP proxy that only serves CONNECT. Its targets are `host:port`. */
export function startConnectProxy(): Promise<RoutingProxy> {
  return startProxy(async (socket, route) => {
    let head = "";
    while (!head.endsWith("\r\n\r\n")) head += await readBytes(socket, 1);
    const port = route(/^CONNECT (\S+)/.exec(head)?.[1] ?? "");
    if (port === undefined) return void socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    forward(socket, port);
  });
}

function serverNameOf(hello: Buffer): string {
  // Skips the fixed fields, the session id, the cipher suites and the compression methods.
  let at = 38;
  for (const lengthBytes of [1, 2, 1]) at += lengthBytes + hello.readUIntBE(at, lengthBytes);
  for (at += 2; at < hello.length; at += 4 + hello.readUInt16BE(at + 2)) {
    if (hello.readUInt16BE(at) === 0) return hello.toString("ascii", at + 9, at + 9 + hello.readUInt16BE(at + 7));
  }
  return "";
}

async function startProxy(
  serve: (socket: Socket, route: (target: string) => number | undefined) => Promise<void>,
): Promise<RoutingProxy> {
  const routes = new Map<string, number>();
  const requested: string[] = [];
  const route = (target: string): number | undefined => {
    requested.push(target);
    return routes.get(target);
  };
  const server = createServer((socket) => void serve(socket, route).catch(() => socket.destroy()));
  return { ...(await listen(server)), routes, requested };
}
