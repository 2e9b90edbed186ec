import type { Producer, PulsarClient, Reader, ReaderOptions } from "@pulsewire/client";
import type { MessageOptions, PublishCallOptions, PublishResult } from "./broker/publisher.ts";

/** The type of `request.pulsar`. */
export interface RequestPulsar {
  /** The underlying client. */
  readonly client: PulsarClient;
  /**
   * Publishes bytes and strings unchanged, and anything else as JSON. Rejects with an HttpProblem, whose status is used
   * by both `errorHandler()` and Express's default handler.
   */
  publish(
    topic: string,
    value: unknown,
    message?: MessageOptions,
    options?: PublishCallOptions,
  ): Promise<PublishResult>;
  /** Returns the shared producer for a topic. Do not close it. */
  producer(topic: string): Promise<Producer<Uint8Array>>;
  /** Creates a reader that closes when the response ends. */
  reader<T = Uint8Array>(options: ReaderOptions<T>): Promise<Reader<T>>;
}

declare global {
  namespace Express {
    interface Request {
      /** Set by `pulsar.middleware()`. */
      pulsar: RequestPulsar;
    }
  }
}
