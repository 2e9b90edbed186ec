import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { PeerCommand } from "./peer-build.ts";

export type CompressionName = "NONE" | "LZ4" | "ZLIB" | "ZSTD" | "SNAPPY";

/** A message to produce. Binary fields are base64. */
export interface PeerMessage {
  /** Null for a tombstone. */
  readonly payload: string | null;
  readonly key?: string;
  readonly properties?: Readonly<Record<string, string>>;
  /** Milliseconds since the Unix epoch. */
  readonly eventTime?: number;
}

/** A message as a peer received it. */
export interface PeerReceivedMessage extends PeerMessage {
  readonly messageId: string;
  readonly publishTime: number;
  readonly producerName: string;
}

export interface PeerProduceRequest {
  readonly topic: string;
  readonly batching: boolean;
  readonly compression: CompressionName;
  readonly messages: readonly PeerMessage[];
  /** Splits messages that exceed the broker's size limit. Requires batching to be off. Default: false. */
  readonly chunking?: boolean;
  /** PEM (SPKI) public keys by name. Messages are encrypted for all of them. Python supports only one. */
  readonly publicKeys?: Readonly<Record<string, string>>;
  /** Java and Go only: a name returned by {@link Peer.begin}. */
  readonly transaction?: string;
}

export interface PeerSubscribeRequest {
  readonly topic: string;
  /** Java only: more topics for the same consumer. */
  readonly otherTopics?: readonly string[];
  readonly subscription: string;
  readonly type: "Exclusive" | "Shared" | "Failover" | "Key_Shared";
  /** Default: 1000. */
  readonly receiverQueueSize?: number;
  /** Java only: enables the retry topic, and dead-letters a message after this many retries. */
  readonly maxReconsumeTimes?: number;
  /** PEM private keys by name (PKCS#1 for Go). Python uses a single key for all names. */
  readonly privateKeys?: Readonly<Record<string, string>>;
}

/** The subscription starts at the earliest message. */
export interface PeerValuesRequest {
  readonly topic: string;
  readonly subscription: string;
  readonly schema: string;
  readonly count: number;
  readonly timeoutMs: number;
}

interface PeerResponse {
  readonly id: number;
  readonly error?: string;
  readonly messageIds?: readonly string[];
  readonly messages?: readonly PeerReceivedMessage[];
  readonly entries?: readonly { readonly key: string; readonly payload: string }[];
  readonly values?: readonly unknown[];
}

export interface PeerConsumer {
  /** Receives and acknowledges `count` messages, optionally in a transaction. Stops early if idle for `timeoutMs`. */
  receive(count: number, timeoutMs: number, transaction?: string): Promise<readonly PeerReceivedMessage[]>;
  /** Java only: receives a message and sends it to the retry topic. */
  reconsumeLater(delayMs: number, timeoutMs: number): Promise<PeerReceivedMessage | undefined>;
  close(): Promise<void>;
}

/** Drives another vendor's client over stdin and stdout. See interop/README.md for the protocol. */
export class Peer implements AsyncDisposable {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #waiting = new Map<number, { resolve: (answer: PeerResponse) => void; reject: (error: Error) => void }>();
  #nextId = 1;
  #errors = "";
  #failure: Error | undefined;

  private constructor(program: PeerCommand) {
    this.#child = spawn(program.command, [...program.args], { stdio: "pipe" });
    this.#child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#errors = (this.#errors + text).slice(-4000);
    });
    this.#child.stdin.on("error", () => undefined);
    this.#child.once("error", (error) => this.#fail(error));
    this.#child.once("close", (code) => this.#fail(new Error(`the peer exited with ${String(code)}: ${this.#errors}`)));
    createInterface({ input: this.#child.stdout }).on("line", (line) =>
      this.#onResponse(JSON.parse(line) as PeerResponse),
    );
  }

  /** Starts the program and connects it to a broker. Only Java and Go support `transactions`. */
  static async start(program: PeerCommand, serviceUrl: string, more: { transactions?: true } = {}): Promise<Peer> {
    const peer = new Peer(program);
    await peer.#request("connect", { serviceUrl, ...more });
    return peer;
  }

  /** Java and Go only: opens a transaction and returns its name. */
  async begin(): Promise<string> {
    const transaction = `transaction-${String(this.#nextId)}`;
    await this.#request("begin", { transaction });
    return transaction;
  }

  async end(transaction: string, action: "commit" | "abort"): Promise<void> {
    await this.#request("end", { transaction, action });
  }

  /** Produces messages and returns their serialized ids. */
  async produce(request: PeerProduceRequest): Promise<readonly Buffer[]> {
    const { messageIds = [] } = await this.#request("produce", request);
    return messageIds.map((id) => Buffer.from(id, "base64"));
  }

  /** Java and Python only: produces values with one of the peer's schemas. */
  async produceValues(topic: string, schema: string, values: readonly unknown[]): Promise<void> {
    await this.#request("produceValues", { topic, schema, values });
  }

  /** Java, Python and Go only: receives values with one of the peer's schemas. Stops early if idle for `timeoutMs`. */
  async receiveValues(request: PeerValuesRequest): Promise<readonly unknown[]> {
    return (await this.#request("receiveValues", request)).values ?? [];
  }

  async subscribe(request: PeerSubscribeRequest): Promise<PeerConsumer> {
    const consumer = `consumer-${String(this.#nextId)}`;
    await this.#request("subscribe", { receiverQueueSize: 1000, ...request, consumer });
    return {
      receive: async (count, timeoutMs, transaction) =>
        (await this.#request("receive", { consumer, count, timeoutMs, transaction })).messages ?? [],
      reconsumeLater: async (delayMs, timeoutMs) =>
        (await this.#request("reconsumeLater", { consumer, delayMs, timeoutMs })).messages?.[0],
      close: async () => {
        await this.#request("close", { consumer });
      },
    };
  }

  /** Java only: returns the contents of a table view. */
  async readTable(topic: string): Promise<ReadonlyMap<string, string>> {
    const { entries = [] } = await this.#request("readTable", { topic });
    return new Map(entries.map(({ key, payload }) => [key, Buffer.from(payload, "base64").toString()]));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#failure !== undefined) return;
    const closed = new Promise((resolve) => this.#child.once("close", resolve));
    this.#child.stdin.end();
    // A peer that is stuck in a request never sees the end of its input.
    if (this.#waiting.size > 0) this.#child.kill("SIGKILL");
    await closed;
  }

  #request(op: string, fields: object): Promise<PeerResponse> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    const id = this.#nextId;
    this.#nextId += 1;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#child.stdin.write(`${JSON.stringify({ id, op, ...fields })}\n`);
    });
  }

  #onResponse(answer: PeerResponse): void {
    const waiting = this.#waiting.get(answer.id);
    this.#waiting.delete(answer.id);
    if (answer.error === undefined) waiting?.resolve(answer);
    else waiting?.reject(new Error(`the peer returned an error: ${answer.error}`));
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    for (const { reject } of this.#waiting.values()) reject(this.#failure);
    this.#waiting.clear();
  }
}
