import { connect as connectSocket, type Socket } from "node:net";
import {
  type Command,
  type CommandBodies,
  type CommandConnect,
  type CommandConnected,
  type CommandType,
  decodeCommand,
  decodeEntry,
  type Entry,
  encodeCommand,
  FrameDecoder,
  type Int64,
  parseServiceUrl,
} from "@pulsewire/protocol";

/** A received command. Only MESSAGE has an `entry`. */
export interface Received<T extends CommandType = CommandType> {
  readonly type: T;
  readonly body: CommandBodies[T];
  readonly entry: Entry | undefined;
}

/** A request body without the request id, which the client assigns. */
export type RequestBody<T extends CommandType> = Omit<CommandBodies[T], "requestId">;

interface Waiter {
  readonly accepts: (received: Received) => boolean;
  readonly resolve: (received: Received) => void;
  readonly reject: (error: Error) => void;
}

/** Timeout for an expected command. */
const responseTimeoutMs = 30_000;

/** How long to wait before concluding that a command won't arrive. */
const quietPeriodMs = 250;

/** The CONNECT of an up-to-date client. */
const handshakeDefaults: CommandConnect = {
  clientVersion: "raw",
  authMethodName: "none",
  protocolVersion: 21,
  featureFlags: { supportsAuthRefresh: true, supportsBrokerEntryMetadata: true, supportsPartialProducer: true },
};

/**
 * A frame-level client that lets tests send commands a well-behaved client never would. It sends nothing on its own
 * except PONG, which can be disabled. Incoming commands are queued in order until a test takes them.
 */
export class RawClient {
  /** The broker's response to CONNECT. */
  connected: CommandConnected | undefined;
  answersPings = true;
  readonly #socket: Socket;
  readonly #decoder = new FrameDecoder({ maxMessageSizeBytes: 8 * 1024 * 1024 });
  readonly #received: Received[] = [];
  readonly #waiters = new Set<Waiter>();
  readonly #closed: Promise<void>;
  #isClosed = false;
  #lastRequestId = 0;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on("data", (chunk) => this.#onData(chunk));
    socket.on("error", () => undefined);
    this.#closed = new Promise((resolve) => {
      socket.on("close", () => {
        this.#onClose();
        resolve();
      });
    });
  }

  /** Opens a socket without a handshake. */
  static async open(serviceUrl: string): Promise<RawClient> {
    const host = parseServiceUrl(serviceUrl).hosts[0];
    if (host === undefined) throw new Error(`${serviceUrl} has no host`);
    const socket = connectSocket(host.port, host.host);
    await new Promise<void>((resolve, reject) => {
      socket.once("connect", resolve);
      socket.once("error", reject);
    });
    return new RawClient(socket);
  }

  /** Opens a socket and performs the handshake. */
  static async connect(serviceUrl: string, handshake: Partial<CommandConnect> = {}): Promise<RawClient> {
    const client = await RawClient.open(serviceUrl);
    await client.handshake(handshake);
    return client;
  }

  /** Sends CONNECT and waits for CONNECTED. */
  async handshake(handshake: Partial<CommandConnect> = {}): Promise<CommandConnected> {
    this.send("CONNECT", { ...handshakeDefaults, ...handshake });
    this.connected = (await this.expect("CONNECTED")).body;
    return this.connected;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    this.sendBytes(encodeCommand(type, body));
  }

  sendBytes(bytes: Uint8Array): void {
    this.#socket.write(bytes);
  }

  /** Sends a request with a new id. */
  sendRequest<T extends CommandType>(type: T, body: RequestBody<T>): number {
    const requestId = ++this.#lastRequestId;
    this.send(type, { ...body, requestId } as unknown as CommandBodies[T]);
    return requestId;
  }

  /** Sends a request and waits for its response, of any type. */
  async request<T extends CommandType>(type: T, body: RequestBody<T>): Promise<Received> {
    return await this.answer(this.sendRequest(type, body));
  }

  /** Sends a request and waits for its response. Rejects if the response has another type. */
  async ask<T extends CommandType, A extends CommandType>(
    type: T,
    body: RequestBody<T>,
    answer: A,
  ): Promise<CommandBodies[A]> {
    const received = await this.request(type, body);
    if (received.type === answer) return (received as Received<A>).body;
    throw new Error(`expected ${answer} in response to ${type}, got ${describeCommand(received)}`);
  }

  /** Waits for the response to a request. */
  async answer(requestId: Int64): Promise<Received> {
    return await this.#take(`the response to request ${String(requestId)}`, (received) => idOf(received) === requestId);
  }

  /** Waits for the next matching command. Other commands stay queued. */
  async expect<T extends CommandType>(
    type: T,
    accepts: (body: CommandBodies[T]) => boolean = () => true,
    timeoutMs = responseTimeoutMs,
  ): Promise<Received<T>> {
    const matches = (received: Received): boolean => received.type === type && accepts((received as Received<T>).body);
    return (await this.#take(type, matches, timeoutMs)) as Received<T>;
  }

  /** Waits for the next command other than PING and PONG. */
  async next(): Promise<Received> {
    return await this.#take("a command", ({ type }) => type !== "PING" && type !== "PONG");
  }

  /** Rejects if a matching command is queued or arrives within `quietMs`. */
  async expectNone<T extends CommandType>(
    type: T,
    accepts: (body: CommandBodies[T]) => boolean = () => true,
    quietMs = quietPeriodMs,
  ): Promise<void> {
    let found: Received<T>;
    try {
      found = await this.expect(type, accepts, quietMs);
    } catch {
      return;
    }
    throw new Error(`unexpected ${describeCommand(found)}`);
  }

  /** Resolves once the broker has responded to all earlier commands that it handles in order. */
  async barrier(): Promise<void> {
    this.send("PING", {});
    await this.expect("PONG");
  }

  /** Waits for the connection to close. */
  async untilClosed(timeoutMs = responseTimeoutMs): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new Error("the broker did not close the connection")), timeoutMs);
    });
    try {
      await Promise.race([this.#closed, late]);
    } finally {
      clearTimeout(timer);
    }
  }

  /** Types of the queued commands. */
  get pendingTypes(): readonly CommandType[] {
    return this.#received.map(({ type }) => type);
  }

  async close(): Promise<void> {
    this.#socket.destroy();
    await this.#closed;
  }

  async #take(what: string, accepts: Waiter["accepts"], timeoutMs = responseTimeoutMs): Promise<Received> {
    const index = this.#received.findIndex(accepts);
    const found = this.#received[index];
    if (found !== undefined) {
      this.#received.splice(index, 1);
      return found;
    }
    if (this.#isClosed) throw new Error(`the connection closed while waiting for ${what}; ${this.#pending()}`);
    return await new Promise((resolve, reject) => {
      const settled = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(waiter);
      };
      const waiter: Waiter = {
        accepts,
        resolve: (received) => {
          settled();
          resolve(received);
        },
        reject: (error) => {
          settled();
          reject(error);
        },
      };
      const timer = setTimeout(
        () => waiter.reject(new Error(`timed out after ${timeoutMs} ms waiting for ${what}; ${this.#pending()}`)),
        timeoutMs,
      );
      this.#waiters.add(waiter);
    });
  }

  #pending(): string {
    return this.#received.length === 0
      ? "no other commands are queued"
      : `queued commands: ${this.#received.map(describeCommand).join(", ")}`;
  }

  #onData(chunk: Buffer): void {
    this.#decoder.decode(chunk, ({ buffer, commandStart, commandEnd, end }) => {
      const command: Command = decodeCommand(buffer, commandStart, commandEnd);
      const entry = end > commandEnd ? decodeEntry(buffer, commandEnd, end) : undefined;
      this.#onCommand({ ...command, entry });
    });
  }

  #onCommand(received: Received): void {
    if (received.type === "PING" && this.answersPings) this.send("PONG", {});
    for (const waiter of this.#waiters) {
      if (waiter.accepts(received)) {
        waiter.resolve(received);
        return;
      }
    }
    this.#received.push(received);
  }

  #onClose(): void {
    this.#isClosed = true;
    // Each waiter removes itself from the set, which is safe during iteration.
    for (const waiter of this.#waiters) waiter.reject(new Error(`the connection was closed; ${this.#pending()}`));
  }
}

function idOf({ body }: Received): Int64 | undefined {
  return (body as { readonly requestId?: Int64 }).requestId;
}

function describeCommand({ type, body }: Received): string {
  const text = JSON.stringify(body, (_, value: unknown) => (typeof value === "bigint" ? value.toString() : value));
  return `${type} ${text.slice(0, 300)}`;
}
