import { SERVER_DENIED, silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import type { ClientOptions } from "../../src/options/client-options.ts";
import { FakePage } from "../util/fake-page.ts";
import { FakeService, type FakeSession } from "../util/fake-service.ts";

const topic = "orders";

async function subscribe(isBrowser: boolean, options: Partial<ClientOptions> = {}) {
  const service = new FakeService(isBrowser);
  const consumer = await service.accepted(service.client(options).subscribe({ topic, subscription: "s" }));
  const changes: string[] = [];
  consumer.on("stateChange", ({ state, error }) => changes.push(`${state} ${error?.code ?? ""}`.trim()));
  return { service, consumer, changes, first: await service.next() };
}

/** Waits for the next attempt, which must start within `maxMs`. */
async function nextAttempt(service: FakeService, maxMs = 2000): Promise<FakeSession> {
  const count = service.sessions.length;
  for (let ms = 0; ms < maxMs && service.sessions.length === count; ms += 100) await service.clock.advance(100);
  expect(service.sessions).toHaveLength(count + 1);
  return service.next();
}

async function refuseInBrowser(session: FakeSession, code = 4401, reason = "the reason"): Promise<void> {
  expect(session.parameters).toMatchObject({ rejectWithCloseCode: "true" });
  await session.accept();
  await session.finish({ kind: "closed", code, reason });
}

async function acceptInBrowser(session: FakeSession): Promise<void> {
  await session.accept();
  await session.deliver({ endOfTopic: false });
}

function countingToken(): () => string {
  let count = 0;
  return () => `t${++count}`;
}

it("replaces a silent connection after 45 s, with the same session id", async () => {
  const { service, consumer, first } = await subscribe(true);
  await service.clock.advance(44_999);
  expect(consumer.state).toBe("ready");
  const id = first.url.searchParams.get("pulsewireSession");
  expect((await nextAttempt(service)).parameters).toMatchObject({
    pulsewireSession: id,
    pulsewireKeepAliveMs: "30000",
  });
  expect((await subscribe(true)).first.url.href).not.toContain(id);
});

it("replaces a connection or an attempt when the browser is back online", async () => {
  const page = new FakePage();
  const { service, consumer } = await subscribe(true);
  for (let count = 0; count < 3; count++) {
    page.emit("online");
    await nextAttempt(service, 100);
    expect(service.sessions.at(-2)?.end).toBe("dropped by the client");
  }
  await consumer.close();
  expect(page.listeners.size).toBe(0);
});

it.each([{}, { backoff: { initialMs: 1 } }])(
  "disconnects after a page's own freeze listeners, until timers run: %o",
  async (options) => {
    const page = new FakePage();
    const { service, consumer, first, changes } = await subscribe(true, options);
    page.document.addEventListener("freeze", () => changes.push(`still ${consumer.state}`));
    page.emit("pagehide");
    page.setHidden(true);
    page.emit("freeze");
    expect(await service.next()).toBe(first);
    expect(first.end).toBe("dropped by the client");
    await acceptInBrowser(await nextAttempt(service, 100));
    expect(changes).toEqual(["still ready", "reconnecting NOT_CONNECTED", "ready"]);
  },
);

it.each([
  ["a dead session holds the subscription", (_: FakeService, session: FakeSession) => session.refuse(409)],
  ["attempts time out", (service: FakeService) => service.clock.advance(30_000)],
])("retries every 2 s while %s", async (_, fail) => {
  const { service, first } = await subscribe(false);
  await first.finish();
  for (let count = 0; count < 8; count++) await fail(service, await nextAttempt(service));
  expect(service.sessions).toHaveLength(9);
});

it("counts each part of a long message as life", async () => {
  const { service, consumer, first } = await subscribe(true);
  for (const part of [
    '+{"messageId":"CAoQAjAA","publishTime":"2026-01-01T00:00:00Z","payload":"',
    "+AAAA",
    '=++++"}',
  ]) {
    await service.clock.advance(29_000);
    await first.deliver(part);
  }
  expect(Buffer.from((await consumer.receive()).data).toString("base64")).toBe("AAAA++++");
});

it("fails a page when a fresh token is refused too, and never calls it ready", async () => {
  const { service, consumer, changes, first } = await subscribe(true, { token: countingToken() });
  await first.finish();
  await refuseInBrowser(await nextAttempt(service));
  await refuseInBrowser(await nextAttempt(service));
  expect(service.sessions.map(({ url }) => url.searchParams.get("token"))).toEqual(["t1", "t2", "t3"]);
  expect(changes).toEqual(["reconnecting NOT_CONNECTED", "failed AUTHENTICATION"]);
  await expect(consumer.receive()).rejects.toMatchObject({ code: "AUTHENTICATION" });
});

it("goes on with a fresh token, each time that one expires", async () => {
  const { service, changes } = await subscribe(true, { token: countingToken() });
  for (let count = 0; count < 2; count++) {
    await (await service.next()).finish();
    await refuseInBrowser(await nextAttempt(service));
    await acceptInBrowser(await nextAttempt(service));
    expect(changes.splice(0)).toEqual(["reconnecting NOT_CONNECTED", "ready"]);
  }
});

it.each([
  [4401, "AUTHENTICATION"],
  [4409, "CONNECT"],
])("rejects a page's first call after the close code %i", async (closeCode, code) => {
  const service = new FakeService(true);
  const creating = service.client({ token: "old", operationTimeoutMs: 200 }).createReader({ topic });
  const refused = expect(creating).rejects.toMatchObject({ code, message: expect.stringContaining("the reason") });
  await (await service.next()).finish();
  await refuseInBrowser(await nextAttempt(service), closeCode);
  await service.clock.advance(100);
  await refused;
});

it("treats a page's failing token function as a network fault", async () => {
  const token = vi.fn(async () => "t");
  const { service, changes, first } = await subscribe(true, { token });
  token.mockRejectedValue(new TypeError("Failed to fetch"));
  await first.finish();
  await service.clock.advance(30_000);
  token.mockResolvedValue("t");
  await acceptInBrowser(await nextAttempt(service));
  expect(changes).toEqual(["reconnecting NOT_CONNECTED", "ready"]);
});

it("reports a refused token once in Node, and keeps trying", async () => {
  const { service, changes, first } = await subscribe(false, { token: countingToken() });
  await first.finish();
  for (let count = 0; count < 3; count++) await (await nextAttempt(service)).refuse(401);
  await (await nextAttempt(service)).accept();
  expect(changes).toEqual(["reconnecting NOT_CONNECTED", "reconnecting AUTHENTICATION", "ready"]);
});

it("does not answer isEndOfTopic() with the reply that confirmed the session", async () => {
  const { service, consumer, first } = await subscribe(true);
  await first.finish();
  const isEnd = consumer.isEndOfTopic();
  const second = await nextAttempt(service);
  await acceptInBrowser(second);
  await second.deliver({ endOfTopic: true });
  expect(await isEnd).toBe(true);
});

it("gives a page no advice about a local broker or its port", async () => {
  const service = new FakeService(true);
  service.isDown = true;
  const warn = vi.fn();
  const client = service.client({ serviceUrl: "https://shop.example", logger: { ...silentLogger, warn } });
  client.createReader({ topic }).catch(() => {});
  await service.clock.advance(3000);
  expect(warn.mock.calls[0]?.[0]).toBe("failed to connect to wss://shop.example: ECONNREFUSED. Still trying.");
});

it("waits for the network if a page's first token cannot be fetched", async () => {
  const service = new FakeService(true);
  const token = vi.fn(async () => "t").mockRejectedValueOnce(new TypeError("Failed to fetch"));
  const creating = service.client({ token }).createReader({ topic });
  await acceptInBrowser(await nextAttempt(service));
  expect((await creating).state).toBe("ready");
});

it("fails a page whose token function has no token", async () => {
  const { service, changes, first } = await subscribe(true, { token: vi.fn(() => "").mockReturnValueOnce("t") });
  await first.finish();
  await service.clock.advance(1000);
  expect(changes).toEqual(["reconnecting NOT_CONNECTED", "failed AUTHENTICATION"]);
});

it.each([
  [false, "105000"],
  [true, "30000"],
])("asks for more time after a blocked event loop, in a browser %s: %s", async (isBrowser, ms) => {
  const { service, first } = await subscribe(isBrowser);
  const blockedUntil = service.clock.monotonicNow() + 50_000;
  vi.spyOn(service.clock, "monotonicNow").mockReturnValueOnce(blockedUntil);
  await first.finish();
  expect((await nextAttempt(service)).parameters).toMatchObject({ pulsewireKeepAliveMs: ms });
});

it("still gives a refused token its second try after the broker has denied the gateway's role", async () => {
  const { service, consumer, changes, first } = await subscribe(true, { token: countingToken() });
  await first.finish();
  for (let count = 0; count < 3; count++) await refuseInBrowser(await nextAttempt(service), 4403, SERVER_DENIED);
  await refuseInBrowser(await nextAttempt(service, 10_000));
  expect(changes).toEqual(["reconnecting NOT_CONNECTED", "reconnecting AUTHORIZATION"]);
  await refuseInBrowser(await nextAttempt(service, 10_000));
  expect(consumer.state).toBe("failed");
});
