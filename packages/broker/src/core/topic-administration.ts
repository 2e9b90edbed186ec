import { MessageId, NamespaceName, TopicName } from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import { BrokerError } from "../errors.ts";
import type { BrokerCore } from "./broker-core.ts";
import { toBrokerError } from "./to-broker-error.ts";

type AdministeredCore = Pick<BrokerCore, "catalog" | "config" | "topics">;

/** Creates a namespace, and its tenant if necessary. @throws BrokerError ALREADY_EXISTS */
export function createNamespace(core: AdministeredCore, namespace: string, policies?: Policies): void {
  withBrokerErrors(() => {
    const name = NamespaceName.parse(namespace);
    if (core.catalog.hasNamespace(name)) {
      throw new BrokerError("ALREADY_EXISTS", `namespace ${namespace} already exists`);
    }
    if (core.catalog.tenant(name.tenant) === undefined) {
      core.catalog.putTenant(name.tenant, { adminRoles: [], allowedClusters: [core.config.clusterName] });
    }
    core.catalog.createNamespace(name, policies);
  });
}

/** @throws BrokerError ALREADY_EXISTS, or NOT_FOUND for a missing namespace */
export function createTopic(core: AdministeredCore, topic: string): void {
  withBrokerErrors(() => core.topics.create(TopicName.parse(topic)));
}

/** Creates or expands a partitioned topic. @throws BrokerError ALREADY_EXISTS, NOT_FOUND, NOT_ALLOWED */
export function createPartitionedTopic(core: AdministeredCore, topic: string, partitions: number): void {
  withBrokerErrors(() => core.catalog.setPartitions(TopicName.parse(topic), partitions));
}

/** Deletes a topic and its data, and disconnects its clients. @throws BrokerError NOT_FOUND */
export function deleteTopic(core: AdministeredCore, topic: string): void {
  withBrokerErrors(() => {
    const name = TopicName.parse(topic);
    for (const each of existing(core, name)) core.topics.delete(each, true);
    if (core.catalog.partitions(name) !== undefined) core.catalog.deletePartitions(name);
  });
}

/** Returns the last message id. @throws BrokerError NOT_FOUND, or NOT_ALLOWED for a partitioned topic */
export function terminateTopic(core: AdministeredCore, topic: string): MessageId {
  return withBrokerErrors(() => {
    const name = TopicName.parse(topic);
    if (core.catalog.partitions(name) !== undefined) {
      throw new BrokerError("NOT_ALLOWED", `${name.toString()} is partitioned: terminate its partitions one by one`);
    }
    const loaded = core.topics.get(name);
    if (loaded === undefined) throw noTopic(name);
    const { ledgerId, entryId } = loaded.terminate();
    return MessageId.of({ ledgerId, entryId, partitionIndex: name.partitionIndex });
  });
}

/** Unloads a topic or all its partitions, which makes clients reconnect. @throws BrokerError NOT_FOUND */
export async function unloadTopic(core: AdministeredCore, topic: string): Promise<void> {
  const names = withBrokerErrors(() => existing(core, TopicName.parse(topic)));
  await Promise.all(names.map((each) => core.topics.unload(each)));
}

/** Returns the topic or its existing partitions. */
function existing(core: AdministeredCore, name: TopicName): readonly TopicName[] {
  const count = core.catalog.partitions(name);
  const names = count === undefined ? [name] : Array.from({ length: count }, (_, index) => name.partition(index));
  const found = names.filter((each) => core.topics.has(each));
  if (found.length === 0 && count === undefined) throw noTopic(name);
  return found;
}

function noTopic(name: TopicName): BrokerError {
  return new BrokerError("NOT_FOUND", `topic ${name.toString()} does not exist`);
}

function withBrokerErrors<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw toBrokerError(error);
  }
}
