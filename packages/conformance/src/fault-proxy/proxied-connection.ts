import { connect, type Socket } from "node:net";
import type { Direction, FrameAction, ProxiedFrame } from "./frame-hook.ts";
import { Relay } from "./relay.ts";
import type { Shape } from "./shaped-writer.ts";

export interface ConnectionOwner {
  readonly target: { readonly host: string; readonly port: number };
  readonly readsFrames: boolean;
  /** Runs the frame hooks. */
  decide(frame: ProxiedFrame): FrameAction;
  onClose(connection: ProxiedConnection): void;
}

/** One proxied connection: a client socket, a broker socket and a relay in each direction. */
export class ProxiedConnection {
  /** Zero-based, in the order the proxy accepted the connections. */
  readonly id: number;
  readonly #client: Socket;
  readonly #broker: Socket;
  readonly #relays: Readonly<Record<Direction, Relay>>;
  readonly #closed: Promise<void>;

  constructor(id: number, client: Socket, owner: ConnectionOwner) {
    this.id = id;
    this.#client = client;
    const broker = connect(owner.target);
    this.#broker = broker;
    client.setNoDelay(true);
    broker.setNoDelay(true);
    const events = { onFrame: (frame: ProxiedFrame) => owner.decide(frame), onCut: () => this.cut() };
    this.#relays = {
      toBroker: new Relay("toBroker", this, { source: client, target: broker }, events, owner.readsFrames),
      toClient: new Relay("toClient", this, { source: broker, target: client }, events, owner.readsFrames),
    };
    for (const socket of [client, broker]) {
      // Resets are expected. The "close" event that follows closes the other side.
      socket.on("error", () => undefined);
    }
    this.#closed = new Promise((resolve) => {
      let open = 2;
      const onClose = (): void => {
        open -= 1;
        if (open > 0) return;
        owner.onClose(this);
        resolve();
      };
      client.once("close", onClose);
      broker.once("close", onClose);
    });
  }

  /** Resolves when both sockets are closed. */
  get closed(): Promise<void> {
    return this.#closed;
  }

  /** Returns the number of frames forwarded. */
  frames(direction: Direction): number {
    return this.#relays[direction].frames;
  }

  /** Returns the number of bytes forwarded. */
  bytes(direction: Direction): number {
    return this.#relays[direction].bytes;
  }

  /** Closes both sockets immediately. With `reset`, both peers get RST instead of FIN. */
  cut(options: { readonly reset?: boolean } = {}): void {
    for (const socket of [this.#client, this.#broker]) {
      if (options.reset === true && !socket.destroyed && !socket.connecting) socket.resetAndDestroy();
      else socket.destroy();
    }
  }

  /** Forwards `bytes` more bytes, then cuts the connection, even in the middle of a frame. */
  cutAfter(direction: Direction, bytes: number): void {
    this.#relays[direction].cutAfter(bytes);
  }

  /** Pauses one direction without losing data or closing either socket. */
  stall(direction: Direction): void {
    this.#relays[direction].stall();
  }

  /** Ends a stall and forwards the buffered data. */
  resume(direction: Direction): void {
    this.#relays[direction].resume();
  }

  /** Splits or delays writes in one direction. Pass `{}` to stop. */
  shape(direction: Direction, shape: Shape): void {
    this.#relays[direction].shape(shape);
  }

  /** Inserts bytes after the frames forwarded so far. */
  inject(direction: Direction, bytes: Uint8Array): void {
    this.#relays[direction].inject(bytes);
  }
}
