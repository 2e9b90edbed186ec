import { type AnyDefinition, isFamily, topicNameOf } from "@pulsewire/protocol/internal";
import { PulsarClientProxy } from "../client/pulsar-client-proxy.ts";
import { DEFAULT_NAMESPACE, topicOfPattern } from "../wire/topic-of-pattern.ts";

/** Exposes the proxy's mapping from pattern to topic. */
export class TestCaller extends PulsarClientProxy {
  /** A family stays a definition, because its name alone would mean the plain topic. */
  topicOf(pattern: unknown): string | AnyDefinition {
    const topic = topicOfPattern(this.normalizePattern(topicNameOf(pattern) as string), DEFAULT_NAMESPACE);
    return isFamily(pattern) ? pattern.named(topic) : topic;
  }
}
