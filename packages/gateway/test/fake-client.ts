import {
  AlreadyClosedError,
  type Consumer,
  type Message,
  MessageId,
  type Producer,
  type ProducerMessage,
  type PulsarError,
  type Reader,
} from "@pulsewire/client";
import type { GatewayClient } from "../src/clients/gateway-client.ts";

type StateChange = (change: { readonly state: string; readonly error?: PulsarError }) => void;

class ReceiverQueue {
  readonly #messages: Message<Uint8Array>[] = [];
  readonly #waiting: ((message: Message<Uint8Array>) => void)[] = [];
  readonly #failing: ((error: Error) => void)[] = [];
  #entry = 0;
  received = 0;

  push(data: Buffer, given: Partial<Message<Uint8Array>> = {}): void {
    const message = {
      messageId: new MessageId(1, this.#entry++),
      topic: "persistent://public/default/t",
      data,
      properties: {},
      publishTime: 0,
      redeliveryCount: 0,
      ...given,
    } as Message<Uint8Array>;
    const receive = this.#waiting.shift();
    if (receive === undefined) this.#messages.push(message);
    else receive(message);
  }

  readonly next = async (): Promise<Message<Uint8Array>> => {
    const message = this.#messages.shift();
    const taken =
      message ??
      (await new Promise<Message<Uint8Array>>((resolve, reject) => {
        this.#waiting.push(resolve);
        this.#failing.push(reject);
      }));
    this.received += 1;
    return taken;
  };

  fail(error: Error): void {
    for (const reject of this.#failing) reject(error);
  }
}

/** A client whose producers, consumers and readers are controlled by the test. */
export class FakeClient {
  readonly queue: ReceiverQueue = new ReceiverQueue();
  readonly sent: ProducerMessage<Uint8Array>[] = [];
  readonly acknowledged: string[] = [];
  /** Number of open producers, consumers and readers. */
  open = 0;
  /** Supplies the result of each send. */
  onSend: () => Promise<MessageId> = async () => new MessageId(1, this.sent.length - 1);
  /** Awaited before a producer, consumer or reader opens. */
  ready: (signal: AbortSignal) => Promise<unknown> = async () => {};
  readonly #stateListeners: StateChange[] = [];
  /** Emits the producers' `stateChange` event. */
  readonly changeState: StateChange = (change) => {
    for (const listener of this.#stateListeners) listener(change);
  };

  readonly #create = async <T>(created: object, { signal }: { readonly signal?: AbortSignal } = {}): Promise<T> => {
    await this.ready(signal ?? new AbortController().signal);
    this.open += 1;
    let isClosed = false;
    const close = async (): Promise<void> => {
      if (!isClosed) this.open -= 1;
      isClosed = true;
      this.queue.fail(new AlreadyClosedError("closed"));
    };
    return { topic: "persistent://public/default/t", ...created, close } as T;
  };

  readonly client: GatewayClient = {
    close: async () => {},
    createProducer: (_: object, call: object) =>
      this.#create<Producer<Uint8Array>>(
        {
          send: (message: ProducerMessage<Uint8Array>) => {
            this.sent.push(message);
            return this.onSend();
          },
          on: (_name: string, listener: StateChange) => this.#stateListeners.push(listener),
        },
        call,
      ),
    subscribe: (_: object, call: object) =>
      this.#create<Consumer<Uint8Array>>(
        {
          hasReachedEndOfTopic: false,
          queuedMessages: 1,
          receive: this.queue.next,
          acknowledge: async (id: MessageId) => void this.acknowledged.push(id.toBase64()),
          negativeAcknowledge: () => {},
          resume: () => {},
          pause: () => {},
        },
        call,
      ),
    createReader: (_: object, call: object) =>
      this.#create<Reader<Uint8Array>>({ hasReachedEndOfTopic: false, readNext: this.queue.next }, call),
  } as unknown as GatewayClient;
}
