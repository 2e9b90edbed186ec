import { TopicName } from "@pulsewire/protocol";
import { classicNameOf, isScalable } from "@pulsewire/protocol/internal";
import { fullName } from "../messages/receiving.ts";

/** What a policy or a permission applies to. */
export interface Target {
  readonly level: "namespace" | "topic";
  readonly name: string;
  /** The namespace itself, or that of the topic. */
  readonly namespace: string;
}

/** `tenant/namespace` is a namespace. No topic name has that form. */
export function parseTarget(text: string): Target {
  if (/^[^/]+\/[^/]+$/.test(text)) return { level: "namespace", name: text, namespace: text };
  const name = fullName(text);
  const { namespace } = TopicName.parse(isScalable(name) ? classicNameOf(name) : name);
  return { level: "topic", name, namespace: namespace.toString() };
}

export function describeTarget({ level, name }: Target): string {
  return `${level} ${name}`;
}
