import { TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { bundleBoundaries, bundleRangeOf } from "../../src/catalog/bundles.ts";
import { type BrokerAddress, Ownership } from "../../src/catalog/ownership.ts";

const broker = (brokerId: number): BrokerAddress => ({
  brokerId,
  serviceUrl: `pulsar://127.0.0.1:${6650 + brokerId}`,
  serviceUrlTls: undefined,
  webServiceUrl: `http://127.0.0.1:${8080 + brokerId}`,
  webServiceUrlTls: undefined,
});

describe("bundles", () => {
  it("have the same boundaries as in Pulsar", () => {
    expect(bundleBoundaries(4)).toEqual(["0x00000000", "0x40000000", "0x80000000", "0xc0000000", "0xffffffff"]);
    expect(bundleBoundaries(1)).toEqual(["0x00000000", "0xffffffff"]);
  });

  it("contain the same topics as in Pulsar", () => {
    // Recorded from Apache Pulsar 4.0.7.
    expect(bundleRangeOf(TopicName.parse("hm-migrate"), 4)).toBe("0x00000000_0x40000000");
    expect(bundleRangeOf(TopicName.parse("b"), 4)).toBe("0x40000000_0x80000000");
    expect(bundleRangeOf(TopicName.parse("orders"), 4)).toBe("0x80000000_0xc0000000");
    const coordinator = TopicName.parse("persistent://pulsar/system/transaction_coordinator_assign-partition-0");
    expect(bundleRangeOf(coordinator, 4)).toBe("0xc0000000_0xffffffff");
  });
});

describe("ownership", () => {
  const topics = Array.from({ length: 40 }, (_, index) => TopicName.parse(`topic-${index}`));

  it("has no owner before the first lookup, and keeps the owner after it", () => {
    const ownership = new Ownership([broker(0)]);
    expect(ownership.ownerOf(TopicName.parse("a"))).toBeUndefined();
    expect(ownership.acquire(TopicName.parse("a"), 0).brokerId).toBe(0);
    expect(ownership.ownerOf(TopicName.parse("a"))?.brokerId).toBe(0);
  });

  it("spreads bundles over brokers when all lookups go to one", () => {
    const ownership = new Ownership([broker(0), broker(1)]);
    const owners = new Set(topics.map((topic) => ownership.acquire(topic, 0).brokerId));
    expect(owners).toEqual(new Set([0, 1]));
  });

  it("breaks ties in favour of the broker that received the lookup", () => {
    const ownership = new Ownership([broker(0), broker(1), broker(2)]);
    expect(ownership.acquire(TopicName.parse("a"), 2).brokerId).toBe(2);
  });

  it("transfers or releases a bundle", () => {
    const ownership = new Ownership([broker(0), broker(1)]);
    const topic = TopicName.parse("a");
    ownership.acquire(topic, 0);
    ownership.release(topic, 1);
    expect(ownership.ownerOf(topic)?.brokerId).toBe(1);
    ownership.release(topic);
    expect(ownership.ownerOf(topic)).toBeUndefined();
  });
});
