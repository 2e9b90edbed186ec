import type { TopicStats } from "@pulsewire/admin";
import { describe, expect, it } from "vitest";
import { mergeStats } from "../src/topic-stats.ts";

const partition = (subscriptions: object, publishers: object[] = []) =>
  ({ subscriptions, publishers }) as unknown as TopicStats;
const consumer = (consumerName: string, address: string, unackedMessages: number, lastAckedTimestamp = 0) => ({
  consumerName,
  address,
  unackedMessages,
  lastAckedTimestamp,
});

describe("mergeStats", () => {
  it("sums counts, and keeps the type and the earliest and latest times", () => {
    const of = (type: string, msgBacklog: number, time: number) =>
      partition({
        a: { type, msgBacklog, earliestMsgPublishTimeInBacklog: time, lastAckedTimestamp: time, consumers: [] },
      });
    const { subscriptions } = mergeStats([of("None", 0, -1), of("Shared", 2, 50), partition({}), of("None", 3, 70)]);
    expect(subscriptions).toEqual({
      a: { type: "Shared", msgBacklog: 5, earliestMsgPublishTimeInBacklog: 50, lastAckedTimestamp: 70, consumers: [] },
    });
  });

  it("matches consumers by name and host, in any order", () => {
    const { subscriptions } = mergeStats([
      partition({ a: { consumers: [consumer("x", "/h1:1", 1, 9), consumer("x", "/h2:1", 2)] } }),
      partition({
        a: { consumers: [consumer("x", "/h2:7", 4), consumer("x", "/h1:7", 8), consumer("x", "/h1:8", 3)] },
      }),
    ]);
    expect(subscriptions["a"]?.consumers).toEqual([
      consumer("x", "/h1:1", 9, 9),
      consumer("x", "/h2:1", 6),
      consumer("x", "/h1:8", 3),
    ]);
  });

  it("counts a producer once although it has another name on each partition", () => {
    const of = (...names: string[]) =>
      partition(
        {},
        names.map((producerName) => ({ producerName, address: "/h:1", msgRateIn: 1 })),
      );
    expect(mergeStats([of("east-0-1", "import"), of("east-1-7")]).publishers).toMatchObject([
      { producerName: "east-0-1", msgRateIn: 2 },
      { producerName: "import", msgRateIn: 1 },
    ]);
    const generated = ["a", "b"].map((digit) => of(`pw-${digit.repeat(20)}`));
    expect(mergeStats(generated).publishers).toMatchObject([{ msgRateIn: 2 }]);
  });

  it("accepts a subscription that is named like a property of objects", () => {
    const stats = { constructor: { msgBacklog: 1, consumers: [] } };
    expect(mergeStats([partition({}), partition(stats)]).subscriptions).toEqual(stats);
  });
});
