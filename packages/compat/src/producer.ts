import {
  AlreadyClosedError,
  type MessageId as NativeMessageId,
  type Producer as NativeProducer,
  PulsarError,
} from "@pulsewire/client";
import { parentTopicOf } from "@pulsewire/protocol/internal";
import { Handles } from "./handles.ts";
import { localReadersUpdated, updateLocalReaders } from "./local-readers.ts";
import { type MessageId, toMessageId } from "./message-id.ts";
import { isRoutingError } from "./message-routing.ts";
import { type ProducerMessage, toNativeMessage } from "./producer-message.ts";
import { failedTo, toResultError } from "./result-error.ts";

interface ProducerState {
  readonly producer: NativeProducer<Uint8Array>;
  readonly onSent: (id: NativeMessageId) => MessageId | Promise<MessageId>;
  readonly onFlushed: () => Promise<null>;
}

const handles: Handles<Producer, ProducerState> = new Handles("Producer");

/** A timeout rejects all sends with one error. A stack trace for each could fill the heap. */
const sendErrors: WeakMap<PulsarError, unknown> = new WeakMap();

const sendFailed = (error: unknown): never => {
  if (!PulsarError.isPulsarError(error)) throw error;
  if (!sendErrors.has(error)) {
    const overrides = isRoutingError(error) ? ({ INVALID_MESSAGE: "UnknownError" } as const) : undefined;
    sendErrors.set(error, toResultError("send message", error, overrides));
  }
  throw sendErrors.get(error);
};

/** Publishes to a topic. Created by `client.createProducer()`. */
export class Producer {
  /** Publishes a message; resolves with its id once the broker has stored it. */
  send(message: ProducerMessage): Promise<MessageId> {
    const { producer, onSent } = handles.of(this);
    try {
      return producer.send(toNativeMessage(message)).then(onSent, sendFailed);
    } catch (error) {
      return Promise.reject(error as Error).catch(sendFailed);
    }
  }

  /** Sends the current batch immediately. Resolves once all earlier sends have settled. */
  flush(): Promise<null> {
    const { producer, onFlushed } = handles.of(this);
    return producer.flush().then(onFlushed, failedTo("flush producer"));
  }

  /** Flushes pending messages, waits for their receipts and closes. A second call rejects with AlreadyClosed. */
  async close(): Promise<null> {
    const { producer, onFlushed } = handles.of(this);
    const { state, topic } = producer;
    if (state === "closing" || state === "closed") {
      throw toResultError("close producer", new AlreadyClosedError("the producer is closed", { topic }));
    }
    return producer.close().then(onFlushed, failedTo("close producer"));
  }

  /** Returns the configured or generated name. */
  getProducerName(): string {
    return handles.of(this).producer.name;
  }

  /** Returns the full topic name. */
  getTopic(): string {
    return handles.of(this).producer.topic;
  }

  isConnected(): boolean {
    return handles.of(this).producer.state === "ready";
  }
}

export function toProducer(producer: NativeProducer<Uint8Array>): Producer {
  const key = parentTopicOf(producer.topic);
  return handles.attach(new Producer(), {
    producer,
    onSent: (id) => updateLocalReaders(key)?.then(toMessageId.bind(undefined, id)) ?? toMessageId(id),
    onFlushed: () => localReadersUpdated(key),
  });
}
