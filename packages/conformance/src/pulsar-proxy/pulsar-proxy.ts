import { connect, createServer, type Socket } from "node:net";
import {
  type Command,
  type CommandAuthResponse,
  type CommandConnect,
  type CommandConnected,
  parseServiceUrl,
  ServerError,
} from "@pulsewire/protocol";
import { listen } from "../network-proxies/loopback-server.ts";
import { CommandSocket } from "./command-socket.ts";
import { LookupMode } from "./lookup-mode.ts";

export interface PulsarProxyOptions {
  /** Lists every broker. The proxy identifies them by port, and connects nowhere else. */
  readonly brokerUrl: string;
  /** The URL of a fault proxy that all broker connections go through. */
  readonly via?: string | undefined;
  /** The proxy's own token. With it, clients need a token too, whose signature is not checked. */
  readonly token?: string | undefined;
  /** False simulates a proxy without apache/pulsar#24181, which reports a missing topic as ServiceNotReady. */
  readonly keepsMetadataErrors?: boolean | undefined;
}

/** Simulates the binary side of Apache Pulsar's proxy, without TLS. */
export interface PulsarProxy {
  readonly serviceUrl: string;
  /** Number of client connections accepted so far, including closed ones. */
  readonly acceptedConnections: number;
  /** Rejects lookups, as when `maxConcurrentLookupRequests` is reached. */
  isThrottling: boolean;
  /** Refuses to connect clients to a broker, as when `brokerProxyAllowedTargetPorts` lacks its port. */
  deniesTargets: boolean;
  close(): Promise<void>;
}

const VERSION = "4.0.7";
const PROTOCOL_VERSION = 21;
const REFRESH = Buffer.from("PulsarAuthRefresh");

/** Starts a proxy on a free port of 127.0.0.1. */
export async function startPulsarProxy(options: PulsarProxyOptions): Promise<PulsarProxy> {
  const server = await listen(
    createServer((socket) => {
      proxy.acceptedConnections += 1;
      void new ClientConnection(socket, proxy, options);
    }),
  );
  const proxy = {
    serviceUrl: `pulsar://${server.address}`,
    acceptedConnections: 0,
    isThrottling: false,
    deniesTargets: false,
    close: () => server.close(),
  };
  return proxy;
}

/** Authenticates a client, then serves its lookups or joins it to the broker that its CONNECT names. */
class ClientConnection {
  readonly #client: CommandSocket;
  readonly #proxy: PulsarProxy;
  readonly #options: PulsarProxyOptions;
  readonly #brokers = new Set<Socket>();
  /** Broker connections that await the client's renewed token. */
  readonly #challengers = new Set<CommandSocket>();
  #original: Partial<CommandConnect> = {};
  #lookups: LookupMode | undefined;
  #expiry: NodeJS.Timeout | undefined;

  constructor(socket: Socket, proxy: PulsarProxy, options: PulsarProxyOptions) {
    this.#client = new CommandSocket(socket);
    this.#proxy = proxy;
    this.#options = options;
    this.#client.onCommand = (command) => this.#onCommand(command);
    socket.on("close", () => {
      clearTimeout(this.#expiry);
      // Not destroy(), which would drop the client's last frames.
      for (const broker of this.#brokers) broker.destroySoon();
    });
  }

  #onCommand(command: Command): void {
    if (command.type === "AUTH_RESPONSE") this.#onAuthResponse(command.body);
    else if (this.#lookups !== undefined) this.#lookups.handle(command);
    else if (command.type === "CONNECT") this.#onConnect(command.body);
    else throw new Error(`${command.type} before CONNECTED`);
  }

  #onConnect(request: CommandConnect): void {
    if (!this.#authenticate(request.authData)) return;
    const protocolVersion = Math.min(request.protocolVersion ?? 0, PROTOCOL_VERSION);
    const handshake = { clientVersion: request.clientVersion, featureFlags: request.featureFlags, protocolVersion };
    if (request.proxyToBrokerUrl !== undefined) {
      clearTimeout(this.#expiry);
      this.#join(request.proxyToBrokerUrl, handshake).catch(() => this.#client.socket.destroy());
      return;
    }
    this.#lookups = new LookupMode(this.#client, {
      connect: async (url) => (await this.#connect(url, handshake)).broker,
      isThrottling: () => this.#proxy.isThrottling,
      keepsMetadataErrors: this.#options.keepsMetadataErrors ?? true,
      onChallenge: (broker) => {
        this.#challengers.add(broker);
        this.#challenge();
      },
    });
    this.#sendConnected({ protocolVersion });
  }

  /** An empty target means any broker (Pulsar 5). If the broker fails or refuses, the client only sees a close. */
  async #join(target: string, handshake: CommandConnect): Promise<void> {
    const url = target === "" ? undefined : `pulsar://${target}`;
    if (this.#proxy.deniesTargets || this.#addressesOf(url).length === 0) {
      this.#refuse(ServerError.ServiceNotReady, "Target broker cannot be validated.");
      return;
    }
    const { broker, connected } = await this.#connect(url, handshake);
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
        supportsScalableTopics: featureFlags.supportsScalableTopics,
        supportsTcMetadataDiscovery: featureFlags.supportsTcMetadataDiscovery,
        supportsGetPartitionedMetadataWithoutAutoCreation: true,
        supportsReplDedupByLidAndEid: true,
      },
    });
  }

  #addressesOf(url: string | undefined): readonly { readonly host: string; readonly port: number }[] {
    const { hosts } = parseServiceUrl(this.#options.brokerUrl);
    const { via } = this.#options;
    const found = url === undefined ? hosts : hosts.filter(({ port }) => url.endsWith(`:${port}`));
    return via === undefined || found.length === 0 ? found : parseServiceUrl(via).hosts;
  }

  #connect(
    url: string | undefined,
    handshake: CommandConnect,
  ): Promise<{ readonly broker: CommandSocket; readonly connected: CommandConnected }> {
    return new Promise((resolve, reject) => {
      const addresses = this.#addressesOf(url);
      // Like a load balancer in front of the brokers.
      const address = addresses[Math.floor(Math.random() * addresses.length)];
      if (address === undefined || this.#client.socket.destroyed) throw new Error(`cannot connect to ${url}`);
      const broker = new CommandSocket(connect(address.port, address.host));
      this.#brokers.add(broker.socket);
      broker.socket.on("close", () => {
        this.#brokers.delete(broker.socket);
        reject(new Error(`Connection refused: /${address.host}:${address.port}`));
      });
      broker.onCommand = ({ type, body }) => {
        if (type === "CONNECTED") return resolve({ broker, connected: body });
        if (type === "ERROR" && body.error === ServerError.AuthenticationError) {
          reject(Object.assign(new Error(body.message), { code: body.error }));
        }
        broker.socket.destroy();
      };
      const { token } = this.#options;
      const own = token === undefined ? {} : { authMethodName: "token", authData: Buffer.from(token) };
      broker.send("CONNECT", {
        authMethodName: "none",
        ...handshake,
        ...own,
        ...this.#original,
        proxyVersion: VERSION,
      });
    });
  }

  /** Accepts or refuses the client's token. Forwards it, as with `forwardAuthorizationCredentials=true`. */
  #authenticate(authData: Uint8Array = new Uint8Array()): boolean {
    if (this.#options.token === undefined) return true;
    const token = Buffer.from(authData).toString();
    const { sub, exp } = claimsOf(token);
    const remainingMs = exp === undefined ? undefined : exp * 1000 - Date.now();
    if (sub === undefined || (remainingMs ?? 1) <= 0) {
      this.#refuse(ServerError.AuthenticationError, "Failed to authenticate");
      return false;
    }
    this.#original = { originalPrincipal: sub, originalAuthMethod: "token", originalAuthData: token };
    clearTimeout(this.#expiry);
    if (remainingMs !== undefined) this.#expiry = setTimeout(() => this.#challenge(), remainingMs);
    return true;
  }

  #challenge(): void {
    this.#client.send("AUTH_CHALLENGE", { challenge: { authMethodName: "token", authData: REFRESH } });
  }

  #onAuthResponse(body: CommandAuthResponse): void {
    if (!this.#authenticate(body.response?.authData)) return;
    for (const broker of this.#challengers) broker.send("AUTH_RESPONSE", body);
    this.#challengers.clear();
  }

  #refuse(error: number, message: string): void {
    this.#client.send("ERROR", { requestId: -1, error, message });
    this.#client.socket.destroySoon();
  }
}

function claimsOf(token: string): { readonly sub?: string; readonly exp?: number } {
  try {
    return JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString()) as object;
  } catch {
    return {};
  }
}
