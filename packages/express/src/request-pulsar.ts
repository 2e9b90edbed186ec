import type { Producer, PulsarClient, Reader, ReaderOptions } from "@pulsewire/client";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { MessageOptions, PublishCallOptions, PublishResult } from "./broker/publisher.ts";

/** The type of `request.pulsar`. */
export interface RequestPulsar {
  /** The underlying client. */
  readonly client: PulsarClient;
  /**
   * Publishes bytes and strings unchanged, and anything else as JSON. Rejects with an HttpProblem, whose status is used
   * by both `errorHandler()` and Express's default handler.
   *
   * With a topic definition, the value is validated and keyed like the body of a publish route. `null` then publishes
   * a message without a value.
   */
  publish<Input = unknown>(
    topic: string | TopicDefinition<unknown, Input>,
    value: NoInfer<Input> | null,
    message?: MessageOptions,
    options?: PublishCallOptions,
  ): Promise<PublishResult>;
  /**
   * Returns the shared producer for a topic, e.g. to publish a list with `sendMany()`. Do not close it.
   *
   * Unlike `publish()`, the producer cannot tell whether the body's parser has rounded an integer.
   */
  producer<Input = Uint8Array>(topic: string | TopicDefinition<unknown, Input>): Promise<Producer<Input>>;
  /** Creates a reader that closes when the response ends. */
  reader<T = Uint8Array>(options: ReaderOptions<T, string | TopicDefinition<T>>): Promise<Reader<T>>;
}

declare global {
  namespace Express {
    interface Request {
      /** Set by `pulsar.middleware()`. */
      pulsar: RequestPulsar;
    }
  }
}
