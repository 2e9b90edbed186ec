import { Schema, TokenAuthentication } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import type { DeclareBehaviour } from "../../../src/suite/on-each-broker.ts";

/** Tests for the permissions that a family's publisher needs. */
export function tenantGrants(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("asks a family's publisher for grants on the namespace, not on each tenant's topic", async (context) => {
    const { admin, broker, connect, namespace, topic } = context;
    const jobs = defineTopic({ name: topic, schema: Schema.string, topicPer: { of: String, subscription: "convert" } });
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topics.grantPermission(topic, "api", ["produce", "consume"]);
    const client = connect({ authentication: new TokenAuthentication(broker.token("api")) });
    const producer = await eventually(() => client.createProducer({ topic: jobs }));
    await expect(producer.send({ value: "a" })).rejects.toThrow('both "produce" and "consume" on the whole namespace');
    await admin.namespaces.grantPermissionOnNamespace(namespace, "api", ["produce", "consume"]);
    await eventually(() => producer.send({ value: "a" }));
  });
}
