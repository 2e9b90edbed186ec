import type { BulkProducer, Producer, PulsarClient, Reader, ReaderOptions } from "@pulsewire/client";
import type { AnyName, TopicOption } from "@pulsewire/protocol/internal";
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
   *
   * @typeParam Name never set it, on any method. It lets a mock read `topic` as a string.
   */
  publish<Input = unknown, Name extends string = AnyName>(
    topic: TopicOption<Name, unknown, Input>,
    value: NoInfer<Input> | null,
    message?: MessageOptions,
    options?: PublishCallOptions,
  ): Promise<PublishResult>;
  /**
   * Returns the shared producer for a topic, e.g. to publish a list with `sendMany()`. Do not close it.
   *
   * Unlike a route, the producer does not convert strings and numbers to dates and bigints.
   *
   * @typeParam Shared never set it.
   * @typeParam Created never set it. It lets a mock return a plain `Producer`.
   */
  producer<Shared = unknown, Input = Uint8Array, Name extends string = AnyName, Created = BulkProducer<Input>>(
    topic: TopicOption<Name, unknown, Input>,
  ): Promise<NoInfer<Shared & Created> & Producer<Input>>;
  /** The signature that mocks implement. A call always matches the first. */
  producer<_Shared = unknown, Input = Uint8Array, Name extends string = AnyName, _Created = BulkProducer<Input>>(
    topic: TopicOption<Name, unknown, Input>,
  ): Promise<Producer<Uint8Array>>;
  /** Creates a reader that closes when the response ends. */
  reader<T = Uint8Array, Name extends string = AnyName>(
    options: ReaderOptions<T, TopicOption<Name, T>>,
  ): Promise<Reader<T>>;
}

declare global {
  namespace Express {
    interface Request {
      /** Set by `pulsar.middleware()`. */
      pulsar: RequestPulsar;
    }
  }
}
