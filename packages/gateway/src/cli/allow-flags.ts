import { UsageError } from "@pulsewire/protocol/internal";
import type { AllowedTopic, AllowTopics } from "../options/gateway-options.ts";
import type { FlagValues } from "./flags.ts";

/** Returns `allowTopics` for the flags that allow topics. @throws UsageError */
export function allowTopicsFromFlags(flags: FlagValues): AllowTopics | undefined {
  const { "allow-topic": read = [], "allow-publish": published = [], "allow-subscription": consumed = [] } = flags;
  const wider = [...published.map((topic) => ({ topic, publish: true })), ...consumed.map(subscriptionEntry)];
  const entries = [...read, ...wider];
  if (flags.token === undefined && wider.length > 0) {
    const remedy = "without it, the broker's grants decide what a caller may do, so use --allow-topic";
    throw new UsageError(`--allow-publish and --allow-subscription need --token: ${remedy}`);
  }
  if (flags.token !== undefined && entries.length === 0) {
    const remedy = "add --allow-topic NAME, --allow-publish NAME or --allow-subscription TOPIC=NAME";
    throw new UsageError(`--token lends its permissions to anonymous callers, so say what they may do: ${remedy}`);
  }
  if (!read.includes("*")) return entries.length === 0 ? undefined : entries;
  if (entries.length > 1) throw new UsageError("--allow-topic '*' allows everything, so omit the other topics");
  return "any";
}

function subscriptionEntry(text: string): AllowedTopic {
  // A tenant or namespace may have "=" in its name.
  const [, topic, name] = /^(.+)=([^=]+)$/.exec(text) ?? [];
  if (topic === undefined || name === undefined) {
    throw new UsageError("--allow-subscription must be TOPIC=NAME, e.g. alerts=on-call");
  }
  return { topic, subscriptions: name === "*" ? "any" : [name] };
}
