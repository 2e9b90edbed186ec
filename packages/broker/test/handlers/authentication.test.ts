import { createHmac } from "node:crypto";
import { describe, expect, it } from "vitest";
import { createAuthentication } from "../../src/auth/create-authentication.ts";
import type { Clock } from "../../src/util/clock.ts";
import { startFixture } from "../server/listener-fixture.ts";
import type { RawClient } from "../server/raw-client.ts";

const SECRET = Buffer.from("0123456789abcdef0123456789abcdef");
const CHECK_MS = 60_000;

function token(claims: object): Buffer {
  const encode = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString("base64url");
  const text = `${encode({ alg: "HS256" })}.${encode(claims)}`;
  return Buffer.from(`${text}.${createHmac("sha256", SECRET).update(text).digest("base64url")}`);
}

async function startWithTokens() {
  // The clock is the fixture's, which does not exist before.
  let clock: Clock | undefined;
  const lazy: Clock = {
    now: () => clock?.now() ?? 0,
    setTimeout: (fn, ms) => clock?.setTimeout(fn, ms) ?? {},
    clearTimeout: (timer) => clock?.clearTimeout(timer),
  };
  const authentication = createAuthentication({ token: { secretKey: SECRET } }, lazy);
  const fixture = await startFixture({ authentication, config: { authenticationRefreshCheckMs: CHECK_MS } });
  clock = fixture.fake.clock;
  const nowS = fixture.fake.clock.now() / 1000;
  const login = async (supportsAuthRefresh = true): Promise<RawClient> => {
    const client = await fixture.open();
    const authData = token({ sub: "alice", exp: nowS + 90 });
    await client.connect({ authMethodName: "token", authData, featureFlags: { supportsAuthRefresh } });
    return client;
  };
  const answer = (client: RawClient, claims: object): void =>
    client.send("AUTH_RESPONSE", {
      clientVersion: "raw",
      protocolVersion: 21,
      response: { authMethodName: "token", authData: token(claims) },
    });
  return { ...fixture, nowS, login, answer };
}

describe("a client with a token", () => {
  it("has the token's role", async () => {
    const { login, listener } = await startWithTokens();
    await login();
    expect([...listener.connections].map(({ role }) => role)).toEqual(["alice"]);
  });

  it.each([
    ["token", "not.a.token"],
    ["none", ""],
  ])("is told no more than that it failed: %s", async (authMethodName, text) => {
    const { open, fake } = await startWithTokens();
    const client = await open();
    const authData = Buffer.from(text);
    client.send("CONNECT", { clientVersion: "raw", protocolVersion: 21, authMethodName, authData });
    // Nothing that comes along with bad credentials is looked at.
    client.send("LOOKUP", { topic: "t", requestId: 1 });
    expect(await client.expect("ERROR")).toMatchObject({ requestId: -1, message: "Failed to authenticate" });
    await client.closed;
    expect(client.received).toEqual([]);
    expect(fake.closeReasons).toEqual(["refused: Failed to authenticate"]);
  });

  it("may send requests along with its CONNECT", async () => {
    const { open, nowS } = await startWithTokens();
    const client = await open();
    const authData = token({ sub: "alice", exp: nowS + 90 });
    client.send("CONNECT", { clientVersion: "raw", protocolVersion: 21, authMethodName: "token", authData });
    client.send("LOOKUP", { topic: "t", requestId: 1 });
    await client.expect("CONNECTED");
    await client.expect("LOOKUP_RESPONSE");
  });

  it("is asked for a fresh one at the first check after the end of its own, again and again", async () => {
    const { login, answer, fake, nowS } = await startWithTokens();
    const client = await login();
    fake.clock.advance(CHECK_MS);
    await client.settled();
    for (const round of [2, 3, 4]) {
      fake.clock.advance(CHECK_MS);
      const { challenge } = await client.expect("AUTH_CHALLENGE");
      expect(Buffer.from(challenge?.authData ?? []).toString()).toBe("PulsarAuthRefresh");
      answer(client, { sub: "alice", exp: nowS + round * 60 + 30 });
      await client.settled();
      // The check is an asynchronous one: the answer to a second PING comes after it.
      await expect.poll(() => fake.clock.nextTimerAtMs).toBe((nowS + (round + 1) * 60) * 1000);
    }
    expect(fake.closeReasons).toEqual([]);
  });

  it("loses its connection when it does not answer by the next check", async () => {
    const { login, fake } = await startWithTokens();
    const client = await login();
    fake.clock.advance(2 * CHECK_MS);
    await client.expect("AUTH_CHALLENGE");
    fake.clock.advance(CHECK_MS);
    await client.closed;
    expect(fake.closeReasons).toEqual(["the client has shown no fresh credential"]);
    expect(fake.clock.pendingTimers).toBe(0);
  });

  it("loses its connection at the end of its token when it cannot be asked", async () => {
    const { login, fake } = await startWithTokens();
    const client = await login(false);
    fake.clock.advance(2 * CHECK_MS);
    await client.closed;
    expect(fake.closeReasons).toEqual(["the credential has expired"]);
  });

  it("loses its connection when it comes back with another role", async () => {
    const { login, answer, fake, nowS } = await startWithTokens();
    const client = await login();
    answer(client, { sub: "mallory", exp: nowS + 900 });
    await client.closed;
    expect(client.received).toEqual([]);
    expect(fake.closeReasons).toEqual([expect.stringContaining("another role")]);
  });

  it("is refused when its fresh token is none", async () => {
    const { login, answer, fake, nowS } = await startWithTokens();
    const client = await login();
    answer(client, { sub: "alice", exp: nowS - 1 });
    expect(await client.expect("ERROR")).toMatchObject({ requestId: -1, message: "Failed to authenticate" });
    await client.closed;
    expect(fake.clock.pendingTimers).toBe(0);
  });
});

it("closes a proxy's connection without a challenge when its token expires", async () => {
  const { open, fake, nowS, listener } = await startWithTokens();
  await (await open()).connect({
    authMethodName: "token",
    authData: token({ sub: "proxy", exp: nowS + 30 }),
    originalPrincipal: "alice",
    featureFlags: { supportsAuthRefresh: true },
  });
  const [connection] = listener.connections;
  fake.clock.advance(CHECK_MS);
  expect(connection?.isOpen).toBe(false);
});
