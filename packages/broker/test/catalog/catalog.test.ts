import { NamespaceName, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { Catalog } from "../../src/catalog/catalog.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import { catalogFixture, failureOf } from "./catalog-fixture.ts";

const PUBLIC_DEFAULT = NamespaceName.parse("public/default");
const TOPIC = TopicName.parse("orders");

describe("catalog", () => {
  it("starts with the tenants and namespaces of a standalone Pulsar", () => {
    const { catalog } = catalogFixture().core;
    expect(catalog.tenants()).toEqual(["public", "pulsar"]);
    expect(catalog.namespaces("public")).toEqual(["public/default"]);
    expect(catalog.namespaces("pulsar")).toEqual(["pulsar/system"]);
    expect(catalog.tenant("public")).toEqual({ adminRoles: [], allowedClusters: ["standalone"] });
  });

  it("restores its state from the store", () => {
    const metadata = new MemoryStorage().metadata;
    const first = catalogFixture({}, metadata).core.catalog;
    first.setNamespacePolicies(PUBLIC_DEFAULT, { messageTtlInSeconds: 5, maxProducersPerTopic: undefined });
    first.setPartitions(TOPIC, 3);
    const second = catalogFixture({}, metadata).core;
    expect(second.catalog.namespacePolicies(PUBLIC_DEFAULT)).toEqual({ messageTtlInSeconds: 5 });
    expect(second.catalog.partitions(TOPIC)).toBe(3);
    expect(second.topics.list(PUBLIC_DEFAULT, "ALL")).toHaveLength(3);
  });

  it("refuses to delete a tenant with namespaces and a namespace with topics", () => {
    const { catalog, topics } = catalogFixture().core;
    expect(failureOf(() => catalog.deleteTenant("public")).status).toBe(409);
    topics.create(TOPIC);
    expect(failureOf(() => catalog.deleteNamespace(PUBLIC_DEFAULT)).status).toBe(409);
    topics.delete(TOPIC, false);
    catalog.deleteNamespace(PUBLIC_DEFAULT);
    catalog.deleteTenant("public");
    expect(catalog.tenants()).toEqual(["pulsar"]);
  });

  it("resolves policies in the order topic, namespace, broker", () => {
    const defaultPolicies = { messageTtlInSeconds: 1, maxProducersPerTopic: 1, maxConsumersPerTopic: 1 };
    const { catalog } = catalogFixture({ defaultPolicies }).core;
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, { messageTtlInSeconds: 2, maxProducersPerTopic: 2 });
    catalog.setTopicPolicies(TOPIC, { messageTtlInSeconds: 3 });
    expect(catalog.policiesOf(TOPIC)).toEqual({
      messageTtlInSeconds: 3,
      maxProducersPerTopic: 2,
      maxConsumersPerTopic: 1,
    });
    catalog.setTopicPolicies(TOPIC, {});
    expect(catalog.policiesOf(TOPIC).messageTtlInSeconds).toBe(2);
  });

  it("keeps the namespace's publish rate for a topic whose own has no limit", () => {
    const { catalog } = catalogFixture().core;
    const rate = { publishThrottlingRateInMsg: 2, publishThrottlingRateInByte: -1 };
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, { publishMaxMessageRate: rate });
    catalog.setTopicPolicies(TOPIC, { publishMaxMessageRate: { ...rate, publishThrottlingRateInMsg: 0 } });
    expect(catalog.policiesOf(TOPIC).publishMaxMessageRate).toEqual(rate);
  });

  it("resolves each backlog quota type separately", () => {
    const { catalog } = catalogFixture().core;
    const quota = { limitSize: 1, limitTime: -1, policy: "producer_exception" } as const;
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, {
      backlogQuotaMap: { destination_storage: quota, message_age: { ...quota, limitTime: 9 } },
    });
    catalog.setTopicPolicies(TOPIC, { backlogQuotaMap: { destination_storage: { ...quota, limitSize: 2 } } });
    expect(catalog.policiesOf(TOPIC).backlogQuotaMap).toEqual({
      destination_storage: { ...quota, limitSize: 2 },
      message_age: { ...quota, limitTime: 9 },
    });
  });

  it("applies a topic's policies to its partitions", () => {
    const { catalog } = catalogFixture().core;
    catalog.setPartitions(TOPIC, 2);
    catalog.setTopicPolicies(TOPIC, { maxConsumersPerTopic: 4 });
    expect(catalog.policiesOf(TOPIC.partition(1)).maxConsumersPerTopic).toBe(4);
  });

  it("notifies affected topics of a policy change even if one throws", () => {
    const { core, opened } = catalogFixture();
    core.catalog.createNamespace(NamespaceName.parse("public/other"));
    for (const name of ["a", "b", "public/other/c"]) core.topics.create(TopicName.parse(name));
    const [a, b, c] = opened;
    if (a !== undefined) a.isBroken = true;
    core.catalog.setNamespacePolicies(PUBLIC_DEFAULT, { messageTtlInSeconds: 5 });
    expect([a?.calls, b?.calls, c?.calls]).toEqual([["onPoliciesChanged"], ["onPoliciesChanged"], []]);
    core.catalog.setTopicPolicies(TopicName.parse("b"), { messageTtlInSeconds: 6 });
    expect([a?.calls.length, b?.calls.length]).toEqual([1, 2]);
  });

  it("checks partition counts and names", () => {
    const { catalog, topics } = catalogFixture().core;
    topics.create(TopicName.parse("plain"));
    expect(failureOf(() => catalog.setPartitions(TopicName.parse("x-partition-1"), 3)).status).toBe(412);
    expect(failureOf(() => catalog.setPartitions(TopicName.parse("plain"), 3)).status).toBe(409);
    expect(failureOf(() => catalog.setPartitions(TOPIC, 0)).status).toBe(406);
    catalog.setPartitions(TOPIC, 3);
    expect(failureOf(() => catalog.setPartitions(TOPIC, 2)).status).toBe(422);
    expect(failureOf(() => catalog.setPartitions(TopicName.parse("public/none/t"), 2))).toEqual({
      status: 404,
      reason: "Namespace not found",
    });
  });

  it("keeps the properties of a partitioned topic when it is expanded", () => {
    const { catalog } = catalogFixture().core;
    catalog.setPartitions(TOPIC, 1, { owner: "billing" });
    catalog.setPartitions(TOPIC, 2);
    expect(catalog.topicProperties(TOPIC)).toEqual({ owner: "billing" });
  });

  it("does not list the topics of a v1 namespace with the same prefix", () => {
    const { core } = catalogFixture();
    core.storage.metadata.put("/topics/persistent/public/default/ns/t", {});
    core.topics.create(TopicName.parse("with%2Fpercent"));
    expect(core.topics.list(PUBLIC_DEFAULT, "ALL")).toEqual(["persistent://public/default/with%2Fpercent"]);
  });

  it("keeps existing policies when reopened", () => {
    const { core } = catalogFixture();
    core.catalog.setNamespacePolicies(PUBLIC_DEFAULT, { messageTtlInSeconds: 5 });
    expect(new Catalog(core).namespacePolicies(PUBLIC_DEFAULT).messageTtlInSeconds).toBe(5);
  });
});
