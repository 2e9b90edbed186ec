import { silentLogger } from "@pulsewire/protocol/internal";
import { beforeEach, expect, it, vi } from "vitest";
import { AuthorizationError } from "../../../src/errors.ts";
import { FakeConsumerConnection } from "../fake-consumer-connection.ts";
import { full, TopicsFixture } from "./topics-fixture.ts";

const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "audit" };
const options = { retryEnable: true, deadLetterPolicy };
const OWN = ["a", "b", "b-s-RETRY"];

let fixture: TopicsFixture;
let warn: ReturnType<typeof vi.fn<(text: string) => void>>;

beforeEach(() => {
  fixture = new TopicsFixture();
  warn = vi.fn();
  fixture.context = { ...fixture.context, logger: { ...silentLogger, warn } };
});

it("warns and continues if the role may not consume Java's retry topic", async () => {
  fixture.forbid("a-s-RETRY", new AuthorizationError("no grant"));
  const consumer = await fixture.subscribeTopics(["b", "a"], options);
  expect([consumer.state, consumer.topics.size, fixture.attached]).toEqual(["ready", 3, OWN]);
  expect(warn.mock.calls.map(([text]) => text)).toEqual([
    expect.stringContaining(`${full("a-s-RETRY")} are not consumed`),
  ]);
});

it("asks a broker that would create the topic only if it lists it", async () => {
  const connection = Object.assign(new FakeConsumerConnection(), { features: {} });
  fixture.context = { ...fixture.context, serviceConnector: { connect: async () => connection } };
  const partitions = vi.spyOn(fixture.context.lookup, "partitions");
  await (await fixture.subscribeTopics(["b", "a"], options)).close();
  expect(partitions.mock.calls.map(([topic]) => topic).sort()).toEqual(OWN.map(full));
  fixture.topics = [full("a-s-RETRY")];
  expect((await fixture.subscribeTopics(["b", "a"], options)).topics.has(full("a-s-RETRY"))).toBe(true);
});

it("also consumes the legacy topic of the first namespace in sorted order with useLegacyTopics", async () => {
  const policy = { ...deadLetterPolicy, useLegacyTopics: true };
  const consumer = await fixture.subscribeTopics(["t/z/b", "t/y/a"], { ...options, deadLetterPolicy: policy });
  const names = ["z/b", "y/a", "z/s-RETRY", "y/a-s-RETRY", "y/s-RETRY"];
  expect([...consumer.topics.keys()]).toEqual(names.map((name) => `persistent://t/${name}`));
});
