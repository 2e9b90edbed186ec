import { topicNameOf } from "@pulsewire/protocol/internal";
import { PulsarClientProxy } from "../client/pulsar-client-proxy.ts";
import { DEFAULT_NAMESPACE, topicOfPattern } from "../wire/topic-of-pattern.ts";

/** Exposes the proxy's mapping from pattern to topic. */
export class TestCaller extends PulsarClientProxy {
  topicOf(pattern: unknown): string {
    return topicOfPattern(this.normalizePattern(topicNameOf(pattern) as string), DEFAULT_NAMESPACE);
  }
}
