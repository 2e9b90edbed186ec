import { Schema } from "@pulsewire/client";
import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { AllowedTopics } from "../src/topics/allowed-topics.ts";
import { readTopicEntries } from "../src/topics/topic-entries.ts";

const orders = defineTopic({ name: "orders", schema: Schema.string });

it.each<[string[] | "any", string[] | "any", boolean]>([
  [["audit-s"], "any", true],
  ["any", ["s"], false],
  ["any", "any", false],
  [["other"], ["other"], false],
])("finds the source of orders-audit-s-DLQ with the subscriptions %j and %j", (own, others, isOrders) => {
  const list = [
    { topic: orders, subscriptions: own },
    { topic: "orders-audit", subscriptions: others },
  ];
  const allowed = new AllowedTopics(readTopicEntries(list, "options"));
  expect(allowed.definitionOf("orders-audit-s-DLQ")).toBe(isOrders ? partsOf(orders) : undefined);
});
