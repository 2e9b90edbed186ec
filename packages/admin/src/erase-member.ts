// Deletes the topics of one tenant of a family, while services may be creating them again.
import type { CallOptions } from "@pulsewire/client";
import { InvalidConfigurationError } from "@pulsewire/client";
import { familyOf, sleep } from "@pulsewire/client/internal";
import {
  isFamily,
  parentTopicOf,
  subscriptionInCopyTopic,
  systemClock,
  wholeFamily,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { PulsarAdminError } from "./errors.ts";
import { invalidArgument, namespacePath, namespaceSegments, parseTopic, topicPath } from "./paths.ts";
import { isTransient, mapLimited, unlessMissing } from "./requests.ts";
import { schemasPath } from "./schemas.ts";
import type { WebService } from "./web-service.ts";

const MAX_ROUNDS = 10;
/** Longer than a client's first reconnect delay, so that the next round sees a topic that a client creates again. */
const PAUSE_MS = 300;
const FORCED = { query: { force: true } };

/** By full name, whether the topic is partitioned. */
type TopicList = ReadonlyMap<string, boolean>;

/** See `Topics.erase`. */
export async function eraseMember(service: WebService, given: TopicDefinition, call: CallOptions): Promise<string[]> {
  if (isFamily(given)) throw new InvalidConfigurationError("argument", [wholeFamily("member")]);
  if (familyOf(given) === undefined) throw invalidArgument("member", given, wholeFamily("member").expected);
  const name = parseTopic(given.name);
  const [member, namespace] = [name.toString(), name.namespace.toString()];
  const erased = new Set<string>();
  let failure: unknown;
  for (let round = 0; ; round++) {
    const own = [...(await listTopics(service, namespace, call))].filter(([topic]) => isPartOf(member, topic));
    if (own.length === 0) {
      // A schema can exist without its topic.
      await mapLimited([...new Set([member, ...erased])], (topic) =>
        unlessMissing(service.send("DELETE", `${schemasPath(topic)}/schema`, call, FORCED)),
      );
      return [...erased];
    }
    if (round === MAX_ROUNDS) {
      const topics = own.map(([topic]) => topic).join(", ");
      const reason = `a client keeps creating ${topics}; stop this tenant's producers, consumers and readers, and try again`;
      throw failure ?? new PulsarAdminError(`erasing ${member}`, 409, reason);
    }
    const remove = async ([topic, isPartitioned]: [string, boolean]): Promise<void> => {
      const path = `${topicPath(topic)}${isPartitioned ? "/partitions" : ""}`;
      await unlessMissing(service.send("DELETE", path, call, FORCED));
      erased.add(parentTopicOf(topic));
    };
    failure = undefined;
    try {
      // The member goes first, because its failing jobs would fill the other topics again.
      for (const isSource of [true, false]) {
        await mapLimited(
          own.filter(([topic]) => (parentTopicOf(topic) === member) === isSource),
          remove,
        );
      }
    } catch (error) {
      // Pulsar answers with a server error if a client loads the topic during its deletion.
      if (!isTransient(error) && !(error instanceof PulsarAdminError && error.code === "SERVER_ERROR")) throw error;
      failure = error;
    }
    await sleep(PAUSE_MS, systemClock, call.signal);
  }
}

function isPartOf(member: string, topic: string): boolean {
  const parent = parentTopicOf(topic);
  return parent === member || subscriptionInCopyTopic(parent, member) !== undefined;
}

/** Lists a partition only if it has outlived its partitioned topic. */
async function listTopics(service: WebService, namespace: string, call: CallOptions): Promise<TopicList> {
  const [topics, partitioned] = await Promise.all([
    service.json<string[]>("GET", `${namespacePath(namespace)}/topics`, call, { query: { mode: "PERSISTENT" } }),
    service.json<string[]>("GET", `/admin/v2/persistent/${namespaceSegments(namespace)}/partitioned`, call),
  ]);
  const list = new Map(partitioned.map((topic) => [topic, true]));
  for (const topic of topics) if (list.get(parentTopicOf(topic)) !== true) list.set(topic, false);
  return list;
}
