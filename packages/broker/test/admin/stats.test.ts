import { describe, expect, it } from "vitest";
import { mergeTopicStats } from "../../src/admin/stats-merge.ts";
import type { Topic } from "../../src/topic/topic.ts";
import { startAdmin, storedTopic } from "./admin-fixture.ts";

describe("stats of several topics", () => {
  it("sum counts and use the largest limit and the earliest time", () => {
    const merged = mergeTopicStats([
      {
        msgInCounter: 1,
        backlogQuotaLimitSize: -1,
        earliestMsgPublishTimeInBacklogs: 0,
        ownerBroker: "a",
        subscriptions: { s: { msgBacklog: 1, type: "Shared", earliestMsgPublishTimeInBacklog: 5 } },
      },
      {
        msgInCounter: 2,
        backlogQuotaLimitSize: 5,
        earliestMsgPublishTimeInBacklogs: 7,
        subscriptions: { s: { msgBacklog: 2, lastAckedTimestamp: 9, earliestMsgPublishTimeInBacklog: 4 } },
      },
    ]);
    expect(merged).toEqual({
      msgInCounter: 3,
      backlogQuotaLimitSize: 5,
      earliestMsgPublishTimeInBacklogs: 7,
      subscriptions: {
        s: { msgBacklog: 3, type: "Shared", lastAckedTimestamp: 0, earliestMsgPublishTimeInBacklog: 4 },
      },
    });
  });

  it("merge producers and consumers by index", () => {
    const consumer = { consumerName: "c", availablePermits: 5, address: "/127.0.0.1:1" };
    const merged = mergeTopicStats([
      { publishers: [{ producerName: "p-1", msgRateIn: 1, producerId: 4 }], consumers: [consumer] },
      { publishers: [{ producerName: "p-2", msgRateIn: 2, producerId: 5 }], consumers: [consumer] },
    ]);
    expect(merged).toEqual({
      publishers: [{ msgRateIn: 3, producerId: 0 }],
      consumers: [{ consumerName: "c", availablePermits: 10 }],
    });
  });

  it("exclude producers and consumers on request", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", "/admin/v2/persistent/public/default/t");
    const stats: Topic["stats"] = () => ({
      publishers: [{ producerName: "p" }],
      subscriptions: { s: { msgBacklog: 1, consumers: [{ consumerName: "c" }] } },
    });
    Object.assign(storedTopic(core, "t"), { stats });
    const url = "/admin/v2/persistent/public/default/t/stats?excludePublishers=true&excludeConsumers=true";
    expect((await call("GET", url)).json).toMatchObject({
      publishers: [],
      subscriptions: { s: { msgBacklog: 1, consumers: [] } },
    });
  });
});
