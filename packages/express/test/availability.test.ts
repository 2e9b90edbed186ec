import type { PulsarClient } from "@pulsewire/client";
import { PACKAGE_VERSION } from "@pulsewire/client/internal";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Availability } from "../src/broker/availability.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SILENT_ISSUER = new Error("the issuer has not responded");

/** Starts to open a topic with a client whose broker never answers. */
function attach(givenConnectTimeoutMs?: number) {
  const never = (): Promise<never> => new Promise(() => {});
  const internals = {
    version: PACKAGE_VERSION,
    connections: 0,
    silentIssuer: undefined as Error | undefined,
    shutdown: { closing: new AbortController().signal },
    context: { clock: { setTimeout: () => ({}), clearTimeout: () => {} }, lookup: { partitions: never } },
  };
  const client = { statistics: () => [], on: () => () => {}, [Symbol.for("pulsewire.client.internals")]: internals };
  const options = { givenConnectTimeoutMs, attachTimeoutMs: 10_000 };
  const availability = new Availability(client as unknown as PulsarClient, options);
  const problems: unknown[] = [];
  availability.attach(never).catch((problem: unknown) => problems.push(problem));
  const loadToken = async (ms: number): Promise<void> => {
    internals.silentIssuer = SILENT_ISSUER;
    await vi.advanceTimersByTimeAsync(ms);
    internals.silentIssuer = undefined;
  };
  return { availability, problems, loadToken };
}

const problemWith = (message: string) => [{ status: 503, cause: { message } }];

it("responds with 503 after 900 ms if no token is loading", async () => {
  const { problems } = attach();
  await vi.advanceTimersByTimeAsync(900);
  expect(problems).toMatchObject(problemWith("no broker has answered within 900 ms"));
});

it.each([
  [0, 890],
  [0, 3000],
  [600, 1000],
])("gives the broker 450 to 900 ms after the token (dialling %i ms, token %i ms)", async (dialMs, tokenMs) => {
  const { problems, loadToken } = attach();
  await vi.advanceTimersByTimeAsync(dialMs);
  await loadToken(tokenMs);
  await vi.advanceTimersByTimeAsync(449);
  expect(problems).toEqual([]);
  await vi.advanceTimersByTimeAsync(451);
  expect(problems).toMatchObject(problemWith("no broker has answered within 900 ms"));
});

it.each([
  [undefined, 10_000],
  [500, 500],
])("names an issuer that never responds (connectTimeoutMs %s, after %i ms)", async (connectTimeoutMs, afterMs) => {
  const { problems, loadToken } = attach(connectTimeoutMs);
  await loadToken(afterMs - 1);
  expect(problems).toEqual([]);
  await loadToken(1);
  expect(problems).toMatchObject(problemWith(SILENT_ISSUER.message));
});

it("fails fast once the issuer has outlasted the attach timeout", async () => {
  const { availability, problems, loadToken } = attach();
  await loadToken(10_000);
  availability.attach(() => new Promise<never>(() => {})).catch((problem: unknown) => problems.push(problem));
  await loadToken(900);
  expect(problems).toHaveLength(2);
  expect(availability.isUnreachable).toBe(true);
});
