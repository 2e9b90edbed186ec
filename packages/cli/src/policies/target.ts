import { TopicName } from "@pulsewire/protocol";
import { classicNameOf, isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { fullName } from "../messages/receiving.ts";

/** The namespace or topic of a policy or permission. */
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

/** Rejects if the target is a missing topic, which would otherwise seem to have its namespace's settings. */
export async function requireTopic({ admin, signal }: Context, { level, name }: Target): Promise<void> {
  if (level === "namespace") return;
  if (isScalable(name)) await admin.topics.getPermissions(name, { signal });
  else await admin.topics.getPartitionedTopicMetadata(name, { signal });
}

export function describeTarget({ level, name }: Target): string {
  return `${level} ${name}`;
}
