import { AlreadyClosedError, type Producer as NativeProducer } from "@pulsewire/client";
import { Handles } from "./handles.ts";
import { type MessageId, toMessageId } from "./message-id.ts";
import { isRoutingError } from "./message-routing.ts";
import { type ProducerMessage, toNativeMessage } from "./producer-message.ts";
import { failedTo, toNull, toResultError } from "./result-error.ts";

const handles: Handles<Producer, NativeProducer<Uint8Array>> = new Handles("Producer");

const sendFailed = (error: unknown): never => {
  throw toResultError("send message", error, isRoutingError(error) ? { INVALID_MESSAGE: "UnknownError" } : undefined);
};

/** Publishes to a topic. Created by `client.createProducer()`. */
export class Producer {
  /** Publishes a message; resolves with its id once the broker has stored it. */
  send(message: ProducerMessage): Promise<MessageId> {
    const producer = handles.of(this);
    try {
      return producer.send(toNativeMessage(message)).then(toMessageId, sendFailed);
    } catch (error) {
      return Promise.reject(error as Error).catch(sendFailed);
    }
  }

  /** Sends the current batch immediately. Resolves once all earlier sends have settled. */
  flush(): Promise<null> {
    return handles.of(this).flush().then(toNull, failedTo("flush producer"));
  }

  /** Flushes pending messages, waits for their receipts and closes. A second call rejects with AlreadyClosed. */
  async close(): Promise<null> {
    const producer = handles.of(this);
    const { state, topic } = producer;
    if (state === "closing" || state === "closed") {
      throw toResultError("close producer", new AlreadyClosedError("the producer is closed", { topic }));
    }
    return producer.close().then(toNull, failedTo("close producer"));
  }

  /** Returns the configured or broker-assigned name. */
  getProducerName(): string {
    return handles.of(this).name;
  }

  /** Returns the full topic name. */
  getTopic(): string {
    return handles.of(this).topic;
  }

  isConnected(): boolean {
    return handles.of(this).state === "ready";
  }
}

export function toProducer(producer: NativeProducer<Uint8Array>): Producer {
  return handles.attach(new Producer(), producer);
}
