import type { TopicDeclaration } from "@pulsewire/client";
import { BOTH, OptionReader, pageNeed, topicNeed } from "@pulsewire/client/internal";
import { isNonPersistent, memberSubscriptionOf } from "@pulsewire/protocol/internal";
import type { GatewayOptions } from "../options/gateway-options.ts";
import { deadLetterSubscriptionOf, isTopicList, readTopicEntries, type TopicEntry } from "./topic-entries.ts";

const SUBJECT = "gatewayTopics() arguments";

/**
 * Returns the grants and subscriptions that the entries of `allowTopics` need, for the file of `pulsewire apply`. List
 * them under the gateway's role. With `passCredentials()`, pass entries that say what a caller does, and list them under
 * its role. A topic without subscriptions has only readers, which need retention.
 *
 * @param options those of `WebSocketGateway`, or of `pulsar.websocket()` in Express
 * @throws InvalidConfigurationError unless `allowTopics` is a valid array
 */
export function gatewayTopics<Options extends Pick<GatewayOptions, "allowTopics">>(
  options: Options,
  ...others: never[]
): TopicDeclaration[] {
  const read = new OptionReader(SUBJECT, { allowTopics: options?.allowTopics });
  const expected = "an array of entries; otherwise list the namespace, as in { namespace, actions }";
  const list = read.required("allowTopics", [], isTopicList, expected);
  // These would be ignored, and the grants would not be what the caller meant.
  for (const name of ["actions", "publish", "subscriptions"]) {
    const misplaced: unknown = Object(options)[name] ?? Object(others[0])[name];
    const remedy = "stated in each entry of allowTopics, as in { topic, publish, subscriptions }";
    if (misplaced !== undefined) read.problem(name, misplaced, remedy);
  }
  read.finish();
  const entries = readTopicEntries(list, SUBJECT);
  return [...entries].map(([name, entry]) => needOf(name, entry, retainersOf(name, entries)));
}

function needOf(name: string, entry: TopicEntry, retainers: readonly string[]): TopicDeclaration {
  const takesDeadLetters = entry.definition === undefined && retainers.length > 0;
  const actions = entry.publish || takesDeadLetters ? BOTH : (["consume"] as const);
  const initial = entry.publish ? memberSubscriptionOf(entry.definition, name) : undefined;
  const created = takesDeadLetters ? retainers : initial === undefined ? [] : [initial];
  const subscriptions = [...new Set([...namedSubscriptions(entry), ...created])];
  if (subscriptions.length === 0) return pageNeed(entry.topic, actions);
  return { ...topicNeed(entry.topic, actions), subscriptions: isNonPersistent(name) ? [] : subscriptions };
}

/** Returns the subscriptions whose default dead letter topic is `name`. */
function retainersOf(name: string, entries: ReadonlyMap<string, TopicEntry>): string[] {
  return [...entries].flatMap(([source, entry]) =>
    namedSubscriptions(entry).filter((subscription) => subscription === deadLetterSubscriptionOf(name, source)),
  );
}

function namedSubscriptions({ subscriptions }: TopicEntry): readonly string[] {
  return subscriptions === "any" ? [] : subscriptions;
}
