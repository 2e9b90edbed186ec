import type { TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import { BrokerError } from "../errors.ts";

/** Reassigns or releases the topic's bundle and unloads the affected topics. */
export async function moveTopic(
  { topics, ownership }: Pick<BrokerCore, "topics" | "ownership">,
  topic: TopicName,
  to: number | undefined,
): Promise<void> {
  if (!topics.has(topic)) throw new BrokerError("NOT_FOUND", `topic ${topic.toString()} does not exist`);
  const owners = Array.from(topics.loaded, ({ name }) => ({ name, owner: ownership.ownerOf(name) }));
  ownership.release(topic, to);
  const moved = owners.filter(({ name, owner }) => owner !== undefined && ownership.ownerOf(name) !== owner);
  const names = moved.some(({ name }) => name.equals(topic))
    ? moved.map(({ name }) => name)
    : [topic, ...moved.map(({ name }) => name)];
  await Promise.all(names.map((name) => topics.unload(name)));
}
