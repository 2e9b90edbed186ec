// Declares topics through an admin client that the user passes in, so that @pulsewire/admin stays an optional peer.

import type { Logger, TopicDeclaration } from "@pulsewire/client";
import { type AnyDefinition, isRecord, isString, topicNameOf } from "@pulsewire/protocol/internal";
import { checkDefinition } from "../definitions.ts";
import type { OptionReader } from "../option-reader.ts";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";

/** Creates missing topics and subscriptions at start. */
export interface PulsarTopicSetup<Topic = string> {
  /** A `PulsarAdmin` from `@pulsewire/admin`, which you are responsible for closing. */
  readonly admin: {
    declareTopics(
      topics: readonly TopicDeclaration[],
      options: { signal?: AbortSignal | undefined; onChange: (change: { readonly description: string }) => void },
    ): Promise<unknown>;
  };
  /** More topics, or the partitions of those that are declared anyway. Short names resolve in `namespace`. */
  readonly topics?: readonly TopicDeclaration<Topic>[] | undefined;
}

/** Reads the `declareTopics` option. The admin client validates the declarations. */
export function readTopicSetup(options: OptionReader, namespace: string): PulsarTopicSetup | undefined {
  if (!options.has("declareTopics")) {
    options.skip("declareTopics");
    return undefined;
  }
  const read = options.nested("declareTopics");
  if (!read.has("admin")) read.reject("admin", "a PulsarAdmin");
  const admin = read.object<PulsarTopicSetup["admin"]>("admin", ["declareTopics"]);
  const topics = read.value("topics", [], areDeclarations, "an array of objects with a topic");
  read.finish();
  const resolved = topics.map((one) => {
    const topic = topicOfPattern(topicNameOf(one.topic), namespace);
    checkDefinition(one.topic, topic);
    return { ...one, topic };
  });
  return admin && { admin, topics: resolved };
}

/** Declares the topics and logs each change. */
export async function declareTopics(
  admin: PulsarTopicSetup["admin"],
  topics: readonly TopicDeclaration[],
  logger: Logger,
  signal?: AbortSignal,
): Promise<void> {
  await admin.declareTopics(topics.map(withoutGrants), {
    signal,
    onChange: ({ description }) => logger.info(description),
  });
}

/** An admin client of an earlier release rejects the fields that only `pulsewire apply` reads. */
function withoutGrants(declaration: TopicDeclaration): TopicDeclaration {
  const { actions: _actions, schema: _schema, replyTopic: _reply, controlTopic: _control, ...others } = declaration;
  return others;
}

function areDeclarations(value: unknown): value is readonly TopicDeclaration<string | AnyDefinition>[] {
  return Array.isArray(value) && value.every((one) => isRecord(one) && isString(topicNameOf(one["topic"])));
}
