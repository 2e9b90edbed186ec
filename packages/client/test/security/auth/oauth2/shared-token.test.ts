import { Deferred, untilAborted } from "@pulsewire/protocol/internal";
import { beforeEach, describe, expect, it } from "vitest";
import { TimeoutError } from "../../../../src/errors.ts";
import type { AuthenticationRequest } from "../../../../src/security/auth/authentication.ts";
import { IssuerError } from "../../../../src/security/auth/oauth2/issuer.ts";
import { SharedToken } from "../../../../src/security/auth/oauth2/shared-token.ts";
import type { HttpResponse } from "../../../../src/security/http-exchange.ts";
import { ManualClock, reactions } from "../../../util/manual-clock.ts";

let clock: ManualClock;
let tokens: SharedToken;
let respond: () => Promise<void>;
/** When each request reached the issuer, in seconds. A token's text is the number of its request. */
let requests: number[];

beforeEach(() => {
  clock = new ManualClock();
  requests = [];
  respond = succeed;
  const startMs = clock.monotonicNow();
  tokens = new SharedToken(async ({ signal }) => {
    const text = String(requests.push((clock.monotonicNow() - startMs) / 1000));
    await untilAborted(signal, respond);
    return { text, lifetimeMs: 3_600_000 };
  }, clock);
});

const succeed = (): Promise<void> => Promise.resolve();
const fail = (): Promise<void> => Promise.reject(new Error("down"));

function hang(): Deferred<void> {
  const response = new Deferred<void>();
  respond = () => response.promise;
  return response;
}

function caller(signal = new AbortController().signal): AuthenticationRequest {
  return { host: "broker", challenge: undefined, connection: {}, signal };
}

const get = (): Promise<string> => tokens.get(caller());

async function refuse(): Promise<void> {
  const request = caller();
  await tokens.get(request);
  tokens.onRefused(request);
}

async function eachSecond(seconds: number, action: () => Promise<unknown>): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    await action();
    await clock.advance(1000);
  }
}

describe("while a broker refuses tokens", () => {
  it("requests them ever less often, down to one in five minutes", async () => {
    for (let call = 0; call < 50; call++) await refuse();
    await eachSecond(900, refuse);
    expect(requests).toEqual([0, 0, 1, 3, 7, 15, 31, 63, 127, 255, 511, 811]);
  });

  it("offers the last one, in case the broker recovers", async () => {
    await eachSecond(10, refuse);
    respond = fail;
    await eachSecond(60, async () => expect(await get()).toBe("5"));
  });

  it("replaces one that has worked at once, even after earlier refusals", async () => {
    await eachSecond(128, refuse);
    expect(await get()).toBe("9");
    await clock.advance(30_000);
    await refuse();
    expect(await get()).toBe("10");
  });

  it("returns to the token from before the renewal until it expires", async () => {
    await get();
    await clock.advance(3_500_000);
    for (let call = 0; call < 2; call++) await refuse();
    expect(await get()).toBe("1");
    respond = fail;
    await clock.advance(100_000);
    expect(await get()).toBe("3");
  });

  it("waits up to three seconds for a replacement", async () => {
    await refuse();
    hang();
    const token = get();
    await clock.advance(2999);
    expect(await Promise.race([token, Promise.resolve("waiting")])).toBe("waiting");
    await clock.advance(1);
    expect(await token).toBe("1");
  });
});

describe("while the issuer fails", () => {
  it("retries ever less often, down to twice a minute, and rejects with its error", async () => {
    respond = fail;
    await eachSecond(92, () => expect(get()).rejects.toThrow("down"));
    respond = succeed;
    await get();
    expect(requests).toEqual([0, 1, 2, 4, 8, 16, 32, 62, 92]);
  });

  it("has a token within two seconds of the end of a long outage", async () => {
    respond = () => Promise.reject(new IssuerError("down"));
    await eachSecond(65, () => expect(get()).rejects.toThrow("down"));
    respond = succeed;
    await clock.advance(1000);
    await get();
    expect(requests.slice(-3)).toEqual([62, 64, 66]);
  });

  it("keeps the long backoff while the issuer answers 429", async () => {
    respond = () => Promise.reject(new IssuerError("busy", { status: 429, headers: {} } as HttpResponse));
    await eachSecond(65, () => expect(get()).rejects.toThrow("busy"));
    expect(requests.slice(-3)).toEqual([16, 32, 62]);
  });

  it("leaves a challenge unanswered instead of repeating the expired token", async () => {
    const connection = caller();
    await tokens.get(connection);
    await clock.advance(60_000);
    respond = fail;
    await eachSecond(16, () => expect(tokens.get(connection)).rejects.toThrow("down"));
    respond = succeed;
    expect(await tokens.get(connection)).toBe("7");
  });
});

describe("while the issuer hangs", () => {
  it("renews a valid token in the background", async () => {
    await get();
    await clock.advance(3_500_000);
    const response = hang();
    const first = get();
    await clock.advance(250);
    expect([await first, await get(), clock.pendingTimers]).toEqual(["1", "1", 0]);
    response.resolve();
    await reactions();
    expect(await get()).toBe("2");
  });

  it("does not fall back on a token that expired during the wait", async () => {
    await get();
    await clock.advance(3_599_000);
    const response = hang();
    const token = get();
    await clock.advance(5000);
    response.resolve();
    expect(await token).toBe("2");
  });

  async function timeOut(): Promise<void> {
    const abort = new AbortController();
    const token = tokens.get(caller(abort.signal));
    await clock.advance(10_000);
    abort.abort(new TimeoutError("no time"));
    await expect(token).rejects.toThrow("no time");
  }

  it("gives a token that arrives after its caller timed out to the next caller", async () => {
    const late = hang();
    await timeOut();
    hang();
    const token = get();
    await clock.advance(2000);
    late.resolve();
    await reactions();
    expect([await Promise.race([token, Promise.resolve("waiting")]), clock.pendingTimers]).toEqual(["1", 0]);
  });

  it("does not make the next caller wait for a request that timed out", async () => {
    hang();
    await timeOut();
    respond = succeed;
    expect(await get()).toBe("2");
  });

  it("backs off even if every caller gives up first", async () => {
    hang();
    for (let call = 0; call < 50; call++) {
      const abort = new AbortController();
      const token = tokens.get(caller(abort.signal));
      await clock.advance(100);
      abort.abort(new Error("no time"));
      await expect(token).rejects.toThrow("no time");
    }
    expect([requests.length, clock.pendingTimers]).toEqual([4, 0]);
  });
});

it("answers every challenge with a new token if tokens expire earlier than stated", async () => {
  const connection = caller();
  await eachSecond(20, () => tokens.get(connection));
  expect(requests).toHaveLength(20);
});

it("requests few tokens for a flood of challenges", async () => {
  const connection = caller();
  for (let call = 0; call < 50; call++) await tokens.get(connection);
  expect(requests).toHaveLength(2);
});
