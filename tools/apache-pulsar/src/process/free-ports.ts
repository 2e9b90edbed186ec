import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { LauncherError } from "../errors.ts";

/**
 * Returns a TCP port that stays free while its server restarts. It is below the ephemeral range, and a UDP socket on
 * the same number locks out other callers until this process exits.
 */
export async function reservePort(): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    const port = randomInt(20_000, 32_768);
    const lock = createSocket("udp4").bind(port, "127.0.0.1").unref();
    try {
      await once(lock, "listening");
      await once((await listen("number", port)).close(), "close");
      return port;
    } catch (error) {
      lock.close();
      if (attempt === 100) throw error;
    }
  }
}

/** Replaces each 0 with a reserved port. Throws `INVALID_OPTION` for any other port that is not free. */
export async function choosePorts<Name extends string>(
  wanted: Readonly<Record<Name, number>>,
): Promise<Record<Name, number>> {
  const servers: Server[] = [];
  const chosen: Record<Name, number> = { ...wanted };
  try {
    for (const name of Object.keys(wanted) as Name[]) {
      if (wanted[name] === 0) chosen[name] = await reservePort();
      else servers.push(await listen(name, wanted[name]));
    }
  } finally {
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }
  return chosen;
}

async function listen(name: string, port: number): Promise<Server> {
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new LauncherError("INVALID_OPTION", `${name} port must be an integer from 0 to 65535, was ${String(port)}`);
  }
  const server = createServer();
  server.unref();
  server.listen(port, "127.0.0.1");
  try {
    await once(server, "listening");
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new LauncherError("INVALID_OPTION", `cannot listen on ${name} port ${port}: ${code ?? String(cause)}`, {
      cause,
    });
  }
  return server;
}
