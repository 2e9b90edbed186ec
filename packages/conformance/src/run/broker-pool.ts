// Starts each profile of Apache Pulsar on first use, and lends it to the test processes. A loan is a TCP connection, so
// it also ends if the borrower crashes. The borrower sends a profile's name and then commands, one per line. Each line
// gets one JSON response.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { createAdmin, createToken, type Standalone } from "@pulsewire/apache-pulsar";
import type { OwnBroker, OwnBrokerOptions, Restartable } from "../broker/broker-adapter.ts";
import { type Profile, profiles } from "./profiles.ts";

type Command = keyof Restartable;
type PooledBroker = OwnBroker & Partial<Pick<Standalone, "adminToken" | "logFile">>;
type Description = Omit<PooledBroker, Command | "admin" | "token" | "close">;

export interface BrokerPool {
  readonly port: number;
  close(): Promise<void>;
}

export async function startBrokerPool(
  start: (options: OwnBrokerOptions) => Promise<PooledBroker>,
): Promise<BrokerPool> {
  const brokers = new Map<Profile, Promise<PooledBroker>>();
  let lastTurn = Promise.resolve();

  const run = async (profile: Profile, command: Command): Promise<Description> => {
    if (command !== "start" && profile !== "restartable") {
      throw new Error(`cannot ${command} the ${profile} broker, which other tests are using`);
    }
    const starting = brokers.get(profile) ?? start(profiles[profile]);
    brokers.set(profile, starting);
    const broker = await starting;
    await broker[command]();
    return describe(broker);
  };

  const lend = async (socket: Socket): Promise<void> => {
    const lines = linesOf(socket);
    const profile = (await lines.next()).value as Profile | undefined;
    if (profile === undefined) return;
    const respond = async (command: Command): Promise<void> => {
      const response = await run(profile, command).catch((error: unknown) => ({ error: String(error) }));
      socket.write(`${JSON.stringify(response)}\n`);
    };
    const serve = async (): Promise<void> => {
      // The previous borrower may have left the broker stopped.
      await respond("start");
      for await (const command of lines) await respond(command as Command);
    };
    if (profile !== "restartable") return await serve();
    lastTurn = lastTurn.then(serve, serve);
    await lastTurn;
  };

  const server = createServer((socket) => void lend(socket).catch(() => socket.destroy()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      server.close();
      await Promise.allSettled([...brokers.values()].map(async (broker) => (await broker).close()));
    },
  };
}

/** Resolves with a running broker from the pool at `port`. Closing it ends the loan. */
export async function borrowBroker(port: number, profile: Profile): Promise<OwnBroker> {
  const socket = connect(port, "127.0.0.1");
  const lines = linesOf(socket);
  const ask = async (request: Profile | Command): Promise<Description> => {
    socket.write(`${request}\n`);
    const { done, value } = await lines.next();
    if (done) throw new Error("the broker pool closed the connection");
    const response = JSON.parse(value) as Description | { readonly error: string };
    if ("error" in response) throw new Error(response.error);
    return response;
  };
  const description = await ask(profile).catch((error: unknown) => {
    socket.destroy();
    throw error;
  });
  const { adminUrl, adminToken, tokenSecret = "" } = description;
  return {
    ...description,
    admin: createAdmin(adminUrl, adminToken),
    token: (subject, options) => createToken(Buffer.from(tokenSecret, "base64"), subject, options),
    start: async () => void (await ask("start")),
    stop: async () => void (await ask("stop")),
    kill: async () => void (await ask("kill")),
    restart: async () => void (await ask("restart")),
    close: async () => void socket.end(),
  };
}

function describe(broker: PooledBroker): Description {
  const { serviceUrl, serviceUrlTls, adminUrl, adminUrlTls, webSocketUrlTls } = broker;
  const { tls, adminToken, tokenSecret, logFile = "" } = broker;
  return { serviceUrl, serviceUrlTls, adminUrl, adminUrlTls, webSocketUrlTls, tls, adminToken, tokenSecret, logFile };
}

function linesOf(socket: Socket): AsyncIterableIterator<string> {
  // A response to a borrower that has exited fails after the lines have ended.
  socket.on("error", () => {});
  return createInterface({ input: socket })[Symbol.asyncIterator]();
}
