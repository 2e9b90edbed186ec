import { afterAll, beforeAll, expect, it } from "vitest";
import { BrokerError } from "../../src/errors.ts";
import { useEmbeddedBroker } from "../../src/testing/index.ts";

const fixture = useEmbeddedBroker({ beforeAll, afterAll }, { config: { clusterName: "mine" } });
const early = ((): unknown => {
  try {
    return fixture.serviceUrl;
  } catch (error) {
    return error;
  }
})();

it("provides a running broker with the given options", async () => {
  const response = await fetch(`${fixture.webServiceUrl}/admin/v2/clusters`);
  expect(await response.json()).toEqual(["mine"]);
  expect(fixture.serviceUrl).toBe(fixture.broker.serviceUrl);
  expect(fixture.topics.list()).toEqual([]);
});

it("throws when accessed during test collection", () => {
  expect(BrokerError.is(early) && early.code).toBe("ALREADY_CLOSED");
});

it("generates unique topic names", () => {
  const names = new Set([fixture.topic(), fixture.topic(), fixture.topic("orders")]);
  expect(names.size).toBe(3);
  expect([...names].at(-1)).toMatch(/^persistent:\/\/public\/default\/orders-3-[0-9a-f]{8}$/);
  expect(() => fixture.topic("a/b")).toThrow("invalid topic name");
});

it.each([
  ["before", "after"],
  ["beforeEach", "afterEach"],
] as const)("starts and stops with the %s and %s hooks", async (begin, end) => {
  const run: (() => Promise<void>)[] = [];
  const hook = (fn: () => Promise<void>): void => void run.push(fn);
  const hooks = { [begin]: hook, [end]: hook } as unknown as Parameters<typeof useEmbeddedBroker>[0];
  const other = useEmbeddedBroker(hooks);
  expect(run).toHaveLength(2);
  await run[0]?.();
  const { broker } = other;
  await run[1]?.();
  expect(broker.isClosed).toBe(true);
  expect(() => other.broker).toThrow("only available inside tests and hooks");
});
