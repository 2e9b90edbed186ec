import { connect as connectPlain, type Socket } from "node:net";
import { type ConnectionOptions, connect as connectTls } from "node:tls";
import {
  type Command,
  type CommandBodies,
  type CommandType,
  decodeCommand,
  encodeCommand,
  FrameDecoder,
} from "@pulsewire/protocol";

/** A command that the broker sent, with the payload part of a MESSAGE. */
export type ReceivedCommand = Command & { readonly payload: Buffer | undefined };

/** A client whose frames the test writes directly. */
export class RawClient {
  readonly socket: Socket;
  /** Commands not yet returned by `next`. */
  readonly received: ReceivedCommand[] = [];
  /** Resolves when the broker has closed the connection. */
  readonly closed: Promise<void>;
  readonly #decoder = new FrameDecoder();
  readonly #waiting: ((command: ReceivedCommand | undefined) => void)[] = [];
  #isClosed = false;

  constructor(socket: Socket) {
    this.socket = socket;
    this.closed = new Promise((resolve) => {
      socket.on("close", () => {
        this.#isClosed = true;
        for (const settle of this.#waiting.splice(0)) settle(undefined);
        resolve();
      });
    });
    socket.on("error", () => {});
    socket.on("data", (chunk: Buffer) => this.#onData(chunk));
  }

  static connect(port: number, tls?: ConnectionOptions): Promise<RawClient> {
    return new Promise((resolve, reject) => {
      const options = { port, host: "127.0.0.1" };
      const socket = tls === undefined ? connectPlain(options) : connectTls({ ...options, ...tls });
      const client = new RawClient(socket);
      socket.once(tls === undefined ? "connect" : "secureConnect", () => resolve(client));
      socket.once("error", reject);
    });
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T], payload?: Buffer): void {
    const frame = encodeCommand(type, body);
    if (payload === undefined) {
      this.socket.write(frame);
      return;
    }
    const whole = Buffer.concat([frame, payload]);
    whole.writeUInt32BE(whole.length - 4, 0);
    this.socket.write(whole);
  }

  sendBytes(bytes: Uint8Array): void {
    this.socket.write(bytes);
  }

  /** Returns the next command, or undefined if the connection closes. */
  next(): Promise<ReceivedCommand | undefined> {
    const command = this.received.shift();
    if (command !== undefined || this.#isClosed) return Promise.resolve(command);
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** The body of the next command, which must be of this type. */
  async expect<T extends CommandType>(type: T): Promise<CommandBodies[T]> {
    const command = await this.next();
    if (command?.type !== type) throw new Error(`expected ${type}, got ${JSON.stringify(command?.type)}`);
    return command.body as CommandBodies[T];
  }

  /** Sends a request and expects a response of the given type next. */
  request<Q extends CommandType, A extends CommandType>(
    type: Q,
    body: CommandBodies[Q],
    answer: A,
  ): Promise<CommandBodies[A]> {
    this.send(type, body);
    return this.expect(answer);
  }

  /** Performs the handshake with the latest protocol version. */
  connect(body: Partial<CommandBodies["CONNECT"]> = {}): Promise<CommandBodies["CONNECTED"]> {
    const connect = { clientVersion: "raw", protocolVersion: 21, authMethodName: "none", ...body };
    return this.request("CONNECT", connect, "CONNECTED");
  }

  /** Resolves once the broker has processed all earlier commands. */
  async settled(): Promise<void> {
    this.send("PING", {});
    await this.expect("PONG");
  }

  end(): void {
    this.socket.destroy();
  }

  #onData(chunk: Buffer): void {
    this.#decoder.decode(chunk, ({ buffer, commandStart, commandEnd, end }) => {
      const payload = end > commandEnd ? Buffer.from(buffer.subarray(commandEnd, end)) : undefined;
      // Copy, because the decoder's buffer is only valid during this callback.
      const command = { ...decodeCommand(Buffer.from(buffer.subarray(commandStart, commandEnd))), payload };
      const settle = this.#waiting.shift();
      if (settle === undefined) this.received.push(command);
      else settle(command);
    });
  }
}
