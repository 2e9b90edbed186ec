import { expect, it } from "vitest";
import { deadLetterTopicsAmong } from "../src/messages/dead-letter-topics.ts";

const full = (name: string): string => `persistent://shop/eu/${name}`;

it("finds the shared dead letter topic, those of partitions and those of retry topics", () => {
  const own = [
    "orders-billing-DLQ",
    "orders-partition-0-billing-DLQ",
    "orders-partition-2-billing-DLQ",
    "orders-billing-RETRY-billing-DLQ",
    "orders-billing-RETRY-partition-1-billing-DLQ",
    "orders-partition-1-billing-RETRY-billing-DLQ",
  ].map(full);
  const others = ["orders", "orders-billing-RETRY", "orders-audit-DLQ", "invoices-billing-DLQ", "billing-DLQ"];
  expect(deadLetterTopicsAmong(new Set([...others.map(full), ...own]), full("orders"), "billing", 3)).toEqual(own);
});

it("finds the persistent dead letter topic of a worker on a non-persistent topic", () => {
  const names = [full("ticks-chart-DLQ")];
  expect(deadLetterTopicsAmong(new Set(names), "non-persistent://shop/eu/ticks", "chart", 0)).toEqual(names);
});
