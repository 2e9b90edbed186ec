import { connect, createServer, type Socket } from "node:net";
import { type Command, type CommandConnect, type CommandConnected, ServerError } from "@pulsewire/protocol";
import { listen } from "../network-proxies/loopback-server.ts";
import { CommandSocket } from "./command-socket.ts";
import { LookupMode } from "./lookup-mode.ts";
import type { PulsarProxy, PulsarProxyOptions } from "./pulsar-proxy.ts";

export interface SimulatedProxyOptions extends PulsarProxyOptions {
  /** False simulates a proxy without apache/pulsar#24181, which reports a missing topic as ServiceNotReady. */
  readonly keepsMetadataErrors?: boolean | undefined;
}

/** Simulates the binary side of Apache Pulsar's proxy, for one broker and without TLS or authentication. */
export interface SimulatedProxy extends PulsarProxy {
  isThrottling: boolean;
}

const VERSION = "4.0.8";
const PROTOCOL_VERSION = 21;

/** Starts a proxy on a free port of 127.0.0.1. */
export async function startSimulatedProxy(
  brokerUrl: string,
  options: SimulatedProxyOptions = {},
): Promise<SimulatedProxy> {
  const server = await listen(
    createServer((socket) => {
      proxy.acceptedConnections += 1;
      void new ClientConnection(socket, new URL(options.via ?? brokerUrl), proxy, options);
    }),
  );
  const proxy = {
    serviceUrl: `pulsar://${server.address}`,
    acceptedConnections: 0,
    isThrottling: options.isThrottling ?? false,
    close: () => server.close(),
  };
  return proxy;
}

/** Serves a client's lookups, or joins it to the broker if its CONNECT names one. */
class ClientConnection {
  readonly #client: CommandSocket;
  readonly #brokerUrl: URL;
  readonly #proxy: SimulatedProxy;
  readonly #options: SimulatedProxyOptions;
  readonly #brokers = new Set<Socket>();
  #lookups: LookupMode | undefined;

  constructor(socket: Socket, brokerUrl: URL, proxy: SimulatedProxy, options: SimulatedProxyOptions) {
    this.#client = new CommandSocket(socket);
    this.#brokerUrl = brokerUrl;
    this.#proxy = proxy;
    this.#options = options;
    this.#client.onCommand = (command) => this.#onCommand(command);
    socket.on("close", () => {
      // Not destroy(), which would drop the client's last frames.
      for (const broker of this.#brokers) broker.destroySoon();
    });
  }

  #onCommand(command: Command): void {
    if (this.#lookups !== undefined) this.#lookups.handle(command);
    else if (command.type === "CONNECT") this.#onConnect(command.body);
    else throw new Error(`${command.type} before CONNECTED`);
  }

  #onConnect(request: CommandConnect): void {
    const protocolVersion = Math.min(request.protocolVersion ?? 0, PROTOCOL_VERSION);
    const handshake = { clientVersion: request.clientVersion, featureFlags: request.featureFlags, protocolVersion };
    if (request.proxyToBrokerUrl !== undefined) {
      this.#join(handshake).catch(() => this.#client.socket.destroy());
      return;
    }
    this.#lookups = new LookupMode(this.#client, {
      connect: async () => (await this.#connect(handshake)).broker,
      isThrottling: () => this.#proxy.isThrottling,
      keepsMetadataErrors: this.#options.keepsMetadataErrors ?? true,
    });
    this.#sendConnected({ protocolVersion });
  }

  /** If the broker fails or refuses, the client only sees a close. */
  async #join(handshake: CommandConnect): Promise<void> {
    if (this.#options.deniesTargets) {
      const message = "Target broker cannot be validated.";
      this.#client.send("ERROR", { requestId: -1, error: ServerError.ServiceNotReady, message });
      this.#client.socket.destroySoon();
      return;
    }
    const { broker, connected } = await this.#connect(handshake);
    broker.socket.on("close", () => this.#client.socket.destroySoon());
    this.#sendConnected(connected);
    broker.pipe(this.#client);
    this.#client.pipe(broker);
  }

  /** The proxy builds its own CONNECTED, and takes only these fields from the broker's. */
  #sendConnected({ protocolVersion, maxMessageSize, featureFlags = {} }: Partial<CommandConnected>): void {
    this.#client.send("CONNECTED", {
      serverVersion: `Pulsar Server${VERSION}`,
      protocolVersion,
      maxMessageSize,
      featureFlags: {
        supportsTopicWatchers: featureFlags.supportsTopicWatchers ?? false,
        supportsGetPartitionedMetadataWithoutAutoCreation: true,
        supportsReplDedupByLidAndEid: true,
      },
    });
  }

  #connect(
    handshake: CommandConnect,
  ): Promise<{ readonly broker: CommandSocket; readonly connected: CommandConnected }> {
    return new Promise((resolve, reject) => {
      const { host, hostname, port } = this.#brokerUrl;
      if (this.#client.socket.destroyed) throw new Error("the client has disconnected");
      const broker = new CommandSocket(connect(Number(port), hostname));
      this.#brokers.add(broker.socket);
      broker.socket.on("close", () => {
        this.#brokers.delete(broker.socket);
        reject(new Error(`Connection refused: /${host}`));
      });
      broker.onCommand = ({ type, body }) => {
        if (type === "CONNECTED") resolve({ broker, connected: body });
        else broker.socket.destroy();
      };
      broker.send("CONNECT", { authMethodName: "none", ...handshake, proxyVersion: VERSION });
    });
  }
}
