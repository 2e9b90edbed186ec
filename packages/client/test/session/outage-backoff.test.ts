import { ServerError } from "@pulsewire/protocol";
import { DEFAULT_BACKOFF } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { fromServerError } from "../../src/connection/server-errors.ts";
import { ConnectError, LookupError } from "../../src/errors.ts";
import { retry } from "../../src/session/retry.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";
import { last, SessionFixture } from "./session-fixture.ts";

const notReady = (message: string) => fromServerError(ServerError.ServiceNotReady, message);
const http = (status: number) => new LookupError("failed", { serverMessage: `HTTP ${status}: failed` });

describe.each([
  ["a refused connection", new ConnectError("refused"), true],
  ["a proxy without brokers", notReady("Connection refused: /10.0.0.1:6650"), true],
  [
    "a proxy whose broker is starting",
    notReady('{"errorMsg":"Failed due to pulsar service is not ready","reqId":1}'),
    true,
  ],
  ["HTTP 502", http(502), true],
  ["HTTP 504", http(504), true],
  ["HTTP 500", http(500), false],
  ["a broker's error that a proxy relays", notReady('{"errorMsg":"Too many lookups","reqId":1}'), false],
  ["an overloaded proxy", notReady("Too many concurrent lookup and partitionsMetadata requests"), false],
  ["an overloaded broker", fromServerError(ServerError.TooManyRequests, ""), false],
])("after %s", (_, error, isOutage) => {
  const limit = isOutage ? "unreachableMaxMs" : "maxMs";

  it(`a session backs off up to ${limit}`, async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    for (let attempt = 0; attempt < 10; attempt++) {
      await fixture.clock.advance(60_000);
      last(fixture.connects).result.reject(error);
      await reactions();
    }
    const { length } = fixture.connects;
    await fixture.clock.advance(2000);
    expect(fixture.connects.length > length).toBe(isOutage);
  });

  it(`a retried request backs off up to ${limit}`, async () => {
    const clock = new ManualClock();
    const times: number[] = [];
    const attempt = async (): Promise<void> => {
      if (times.push(clock.monotonicNow()) < 9) throw error;
    };
    const done = retry(attempt, { timeoutMs: 100_000, backoff: DEFAULT_BACKOFF, clock, random: () => 0 });
    for (let elapsedMs = 0; elapsedMs < 30_000; elapsedMs += 100) await clock.advance(100);
    await done;
    expect(last(times) - last(times.slice(0, -1)) <= 2100).toBe(isOutage);
  });
});
