import type { BulkProducer, Producer, PulsarClient, Reader, ReaderOptions } from "@pulsewire/client";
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
  /**
   * Returns the shared producer for a topic, e.g. to publish a list with `sendMany()`. Do not close it.
   *
   * @typeParam Shared never set it. It lets a mock return a plain `Producer`.
   */
  producer<Shared = BulkProducer<Uint8Array>>(topic: string): Promise<NoInfer<Shared> & Producer<Uint8Array>>;
  /** The signature that mocks implement. A call always matches the first. */
  producer<_Shared = BulkProducer<Uint8Array>>(topic: string): Promise<Producer<Uint8Array>>;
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
