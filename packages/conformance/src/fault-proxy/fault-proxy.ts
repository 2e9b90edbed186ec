import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { type FrameAction, type FrameHook, type ProxiedFrame, pass } from "./frame-hook.ts";
import { type ConnectionOwner, ProxiedConnection } from "./proxied-connection.ts";

export interface FaultProxyOptions {
  /** `pulsar://host:port` of the broker. The proxy's URL uses the same scheme. */
  readonly target: string;
  /** Set to false for TLS, where frames cannot be parsed. Default: true. */
  readonly readsFrames?: boolean | undefined;
  /** The port to listen on. Default: a free one. */
  readonly port?: number | undefined;
}

/**
 * A TCP proxy that injects faults between client and broker. It can cut (at any byte), stall, split, delay or refuse
 * connections, and drop, change or add frames. Clients stay on the proxy because a broker with a loopback address sets
 * `proxyThroughServiceUrl` in its lookup responses.
 */
export interface FaultProxy extends AsyncDisposable {
  /** The URL that clients connect to. */
  readonly serviceUrl: string;
  /** Open connections, oldest first. */
  readonly connections: readonly ProxiedConnection[];
  /** Number of connections accepted so far, including closed ones. */
  readonly acceptedConnections: number;
  /** Calls `hook` for each frame. Returns a function that removes the hook. */
  onFrame(hook: FrameHook): () => void;
  /** Calls `listener` for each new connection before any data flows. Returns a function that removes the listener. */
  onConnection(listener: (connection: ProxiedConnection) => void): () => void;
  /** While enabled, resets new connections as soon as they are accepted. */
  refuse(isRefusing: boolean): void;
  /** Sends new connections to another broker address, e.g. after a restart on another port. */
  retarget(target: string): void;
  /** Cuts all open connections. */
  cutAll(options?: { readonly reset?: boolean }): void;
  /** Cuts all connections and stops listening. */
  close(): Promise<void>;
}

/** Starts a proxy on 127.0.0.1. */
export async function startFaultProxy(options: FaultProxyOptions): Promise<FaultProxy> {
  const proxy = new TcpFaultProxy(options);
  await proxy.listen(options.port ?? 0);
  return proxy;
}

class TcpFaultProxy implements FaultProxy, ConnectionOwner {
  target: { readonly host: string; readonly port: number };
  readonly readsFrames: boolean;
  readonly #scheme: string;
  readonly #server: Server;
  readonly #connections = new Set<ProxiedConnection>();
  readonly #hooks = new Set<FrameHook>();
  readonly #connectionListeners = new Set<(connection: ProxiedConnection) => void>();
  #accepted = 0;
  #isRefusing = false;

  constructor(options: FaultProxyOptions) {
    this.#scheme = new URL(options.target).protocol;
    this.target = addressOf(options.target);
    this.readsFrames = options.readsFrames ?? true;
    this.#server = createServer((socket) => this.#onSocket(socket));
  }

  async listen(port: number): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once("error", reject);
      this.#server.listen(port, "127.0.0.1", resolve);
    });
  }

  get serviceUrl(): string {
    return `${this.#scheme}//127.0.0.1:${String((this.#server.address() as AddressInfo).port)}`;
  }

  get connections(): readonly ProxiedConnection[] {
    return [...this.#connections];
  }

  get acceptedConnections(): number {
    return this.#accepted;
  }

  onFrame(hook: FrameHook): () => void {
    this.#hooks.add(hook);
    return () => this.#hooks.delete(hook);
  }

  decide(frame: ProxiedFrame): FrameAction {
    for (const hook of this.#hooks) {
      const action = hook(frame);
      if (action.kind !== "pass") return action;
    }
    return pass;
  }

  onConnection(listener: (connection: ProxiedConnection) => void): () => void {
    this.#connectionListeners.add(listener);
    return () => this.#connectionListeners.delete(listener);
  }

  onClose(connection: ProxiedConnection): void {
    this.#connections.delete(connection);
  }

  refuse(isRefusing: boolean): void {
    this.#isRefusing = isRefusing;
  }

  retarget(target: string): void {
    this.target = addressOf(target);
  }

  cutAll(options?: { readonly reset?: boolean }): void {
    for (const connection of this.#connections) connection.cut(options);
  }

  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.cutAll();
    await closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #onSocket(socket: Socket): void {
    if (this.#isRefusing) {
      socket.on("error", () => undefined);
      socket.resetAndDestroy();
      return;
    }
    const connection = new ProxiedConnection(this.#accepted, socket, this);
    this.#accepted += 1;
    this.#connections.add(connection);
    for (const listener of this.#connectionListeners) listener(connection);
  }
}

function addressOf(url: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(url);
  return { host: hostname, port: Number(port) };
}
