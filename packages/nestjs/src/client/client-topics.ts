import {
  AlreadyClosedError,
  type CallOptions,
  type Logger,
  type PulsarClient,
  type TopicDeclaration,
} from "@pulsewire/client";
import { type Attacher, callerNeeds, replyNeeds } from "@pulsewire/client/internal";
import { untilAborted } from "@pulsewire/protocol/internal";
import { declareTopics, type PulsarTopicSetup } from "../topic-setup.ts";
import { type ResolvedProxyOptions, replyTopicOf } from "./client-proxy-options.ts";

/** Returns the topics of the options `declareTopics`, `producers`, `checkRoutes` and `replyTopic`. */
export function clientTopicsOf(options: ResolvedProxyOptions): TopicDeclaration[] {
  const listed = options.producerTopics.filter((topic) => !options.routes.some((route) => route.topic === topic));
  const routes = [...listed.map((topic) => ({ topic })), ...options.routes];
  const needs = callerNeeds({ ...options, routes, replyTopic: replyTopicOf(options) }).map((need) =>
    // The settings in `producers` also apply to a definition of that name, which brings its own schema.
    listed.includes(need.topic) && need.producer?.hasSchema === false
      ? { ...need, producer: { ...need.producer, hasSchema: undefined } }
      : need,
  );
  return [...(options.declareTopics?.topics ?? []), ...needs];
}

/** Declares a proxy's topics once, and holds back its producers and consumers until then. */
export class DeclaringClient {
  readonly attacher: Attacher;
  readonly #declare: () => Promise<void>;
  readonly #closing: AbortController = new AbortController();
  #declared: Promise<void> | undefined;

  constructor(client: PulsarClient, { admin }: PulsarTopicSetup, options: ResolvedProxyOptions, logger: Logger) {
    // The topics in `checkRoutes` belong to other services, which choose their partitions.
    const own = clientTopicsOf({ ...options, routes: [] });
    const replies = replyNeeds({ ...options, replyTopic: replyTopicOf(options) });
    const topics = [...own, ...replies.filter(({ topic }) => !own.some((each) => each.topic === topic))];
    this.#declare = () => declareTopics(admin, topics, logger, this.#closing.signal);
    const after =
      <O, R>(attach: (options: O, call?: CallOptions) => Promise<R>) =>
      async (given: O, call?: CallOptions): Promise<R> => {
        await untilAborted(call?.signal, () => this.declared());
        return await attach(given, call);
      };
    this.attacher = {
      createProducer: after(client.createProducer.bind(client)),
      subscribe: after(client.subscribe.bind(client)),
    } as Attacher;
  }

  /** After a failure, the next call tries again. */
  declared(): Promise<void> {
    this.#declared ??= this.#declare().catch((error: unknown) => {
      this.#declared = undefined;
      throw error;
    });
    return this.#declared;
  }

  close(): void {
    this.#closing.abort(new AlreadyClosedError("the client is closed"));
  }
}
