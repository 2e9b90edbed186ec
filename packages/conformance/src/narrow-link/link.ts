import net, { type OnReadOpts, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { schedule } from "../simulation/virtual-time.ts";

/** The size of each socket's send buffer in the kernel. */
const KERNEL_BYTES = 512 * 1024;
const LATENCY_MS = 20;
const TURN_MS = 50;

/** One direction of a link. Its sockets take turns. */
class Wire {
  readonly #bytesPerMs: number;
  readonly #senders: Set<LinkSocket> = new Set();
  #isBusy = false;

  constructor(kbitPerSecond: number) {
    this.#bytesPerMs = kbitPerSecond / 8;
  }

  carry(sender: LinkSocket): void {
    this.#senders.add(sender);
    if (!this.#isBusy) this.#nextTurn();
  }

  #nextTurn(): void {
    const [sender] = this.#senders;
    this.#isBusy = sender !== undefined;
    if (sender === undefined) return;
    this.#senders.delete(sender);
    const bytes = sender.takeUnsent(this.#bytesPerMs * TURN_MS);
    const sentAtMs = performance.now() + bytes.length / this.#bytesPerMs;
    schedule(() => sender.peer?.push(bytes), sentAtMs + LATENCY_MS);
    schedule(() => this.#nextTurn(), sentAtMs);
  }
}

/** As with a TCP socket, a write ends once the kernel has taken all of it. */
class LinkSocket extends Duplex {
  peer: LinkSocket | undefined;
  readonly #wire: Wire;
  #unsent: Buffer = Buffer.alloc(0);
  #endWrite: (() => void) | undefined;

  constructor(wire: Wire) {
    super({ allowHalfOpen: false });
    this.#wire = wire;
  }

  setNoDelay(): this {
    return this;
  }

  setTimeout(): this {
    return this;
  }

  takeUnsent(maxBytes: number): Buffer {
    const bytes = this.#unsent.subarray(0, maxBytes);
    this.#unsent = this.#unsent.subarray(bytes.length);
    this.#onUnsent();
    return bytes;
  }

  override _read(): void {}

  override _writev(writes: { readonly chunk: Buffer }[], done: () => void): void {
    this.#unsent = Buffer.concat([this.#unsent, ...writes.map(({ chunk }) => chunk)]);
    this.#endWrite = done;
    this.#onUnsent();
  }

  override _final(done: () => void): void {
    done();
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#unsent = Buffer.alloc(0);
    setTimeout(() => this.peer?.destroy(), LATENCY_MS + TURN_MS);
    done(error);
  }

  #onUnsent(): void {
    if (this.#unsent.length <= KERNEL_BYTES && this.#endWrite !== undefined) {
      process.nextTick(this.#endWrite);
      this.#endWrite = undefined;
    }
    if (this.#unsent.length > 0) this.#wire.carry(this);
  }
}

/** A link with a round trip of 40 ms, in virtual time. All its connections share each direction's rate. */
export class Link {
  readonly #up: Wire;
  readonly #down: Wire;
  readonly #sockets: LinkSocket[] = [];

  constructor(upKbit: number, downKbit: number) {
    this.#up = new Wire(upKbit);
    this.#down = new Wire(downKbit);
  }

  /** The bytes in the client sockets' write queues, without the kernel's buffers. */
  get queuedBytes(): number {
    return this.#sockets.reduce((sum, socket) => sum + (socket.destroyed ? 0 : socket.writableLength), 0);
  }

  connect(): [near: Socket, far: Socket] {
    const near = new LinkSocket(this.#up);
    const far = new LinkSocket(this.#down);
    near.peer = far;
    far.peer = near;
    this.#sockets.push(near);
    return [near, far] as unknown as [Socket, Socket];
  }

  /** Returns a service URL that reaches a simulated broker through this link. It ends any earlier route. */
  routeTo(serviceUrl: string): string {
    route = (onread) => {
      const [near, far] = this.connect();
      const broker = connect({ port: Number(new URL(serviceUrl).port) });
      far.on("data", (bytes) => broker.write(bytes)).on("close", () => broker.destroy());
      broker.on("data", (bytes) => far.write(bytes)).on("close", () => far.destroy());
      setTimeout(() => near.emit("connect"), 2 * LATENCY_MS);
      return near.on("data", (bytes: Buffer) => onread.callback(bytes.length, bytes));
    };
    return `pulsar://127.0.0.1:${ROUTE_PORT}`;
  }
}

const ROUTE_PORT = 1;
const { connect } = net;
let route: ((onread: OnReadOpts) => Socket) | undefined;
Object.assign(net, {
  connect: (options: { readonly port: number; readonly onread: OnReadOpts }) =>
    options.port === ROUTE_PORT ? route?.(options.onread) : connect(options),
});
