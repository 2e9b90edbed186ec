import { NamespaceName } from "@pulsewire/protocol";
import { type AnyDefinition, isFamily } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";
import { parseOption, parseTopicOrFamily } from "../options/parse-names.ts";
import { type InspectedCore, membersOf, TopicView } from "./inspect-topic.ts";
import type { InspectedTopic } from "./inspected-topic.ts";
import { type WaitOptions, waitUntil } from "./wait-until.ts";

/** A broker's topics, for test assertions. Short names resolve to `persistent://public/default/<name>`. */
export interface InspectedTopics {
  /** Returns the sorted topic names in a namespace (default: `public/default`). Partitions are listed individually. */
  list(namespace?: string): string[];
  has(topic: string | AnyDefinition): boolean;
  /**
   * Returns a topic, a partition or a whole partitioned topic. A family's plain topic and members are joined like
   * partitions.
   *
   * @throws BrokerError NOT_FOUND
   */
  get(topic: string | AnyDefinition): InspectedTopic;
  /** Waits until the topic exists. @throws BrokerError TIMEOUT */
  waitFor(topic: string | AnyDefinition, options?: WaitOptions): Promise<InspectedTopic>;
}

export function inspectTopics(core: InspectedCore): InspectedTopics {
  const find = (topic: string | AnyDefinition): InspectedTopic | undefined => {
    const name = parseTopicOrFamily(topic);
    const view = new TopicView(core, name, isFamily(topic) ? membersOf(name) : undefined);
    return view.exists ? view : undefined;
  };
  return {
    list: (namespace = "public/default") => {
      const name = parseOption(() => NamespaceName.parse(namespace));
      if (core.catalog.hasNamespace(name)) return core.topics.list(name, "ALL");
      throw new BrokerError("NOT_FOUND", `namespace ${namespace} does not exist`);
    },
    has: (topic) => find(topic) !== undefined,
    get: (topic) => {
      const found = find(topic);
      if (found !== undefined) return found;
      throw new BrokerError("NOT_FOUND", `topic ${parseTopicOrFamily(topic).toString()} does not exist`);
    },
    waitFor: (topic, options) =>
      waitUntil(
        () => find(topic),
        () => `topic ${parseTopicOrFamily(topic).toString()}`,
        options,
      ),
  };
}
