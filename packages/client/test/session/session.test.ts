import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import {
  AuthenticationError,
  ConnectError,
  ConsumerBusyError,
  IncompatibleSchemaError,
  NotConnectedError,
  ProducerBusyError,
  ServiceNotReadyError,
  TimeoutError,
  TopicNotFoundError,
  TopicTerminatedError,
} from "../../src/errors.ts";
import { reactions } from "../util/manual-clock.ts";
import { last, SessionFixture } from "./session-fixture.ts";

describe("opening", () => {
  it("becomes ready after attaching and calls onReady before open() resolves", async () => {
    const fixture = new SessionFixture();
    const opened = fixture.session.open().then(() => fixture.events.push("opened"));
    await reactions();
    expect(fixture.session.state).toBe("connecting");
    const connection = await fixture.becomeReady();
    await opened;
    expect(fixture.session.state).toBe("ready");
    expect(fixture.session.connection).toBe(connection);
    expect(fixture.events).toEqual(["ready", "opened"]);
  });

  it("rejects immediately on a non-retryable error", async () => {
    const fixture = new SessionFixture();
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    await fixture.giveConnection();
    last(fixture.attaches).result.reject(new TopicNotFoundError("no such topic"));
    await expect(opened).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    expect(fixture.session.state).toBe("failed");
    expect(fixture.events).toEqual([]);
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("retries transient errors with exponential backoff from 100 ms", async () => {
    const fixture = new SessionFixture();
    fixture.session.open().catch(() => {});
    await reactions();
    for (const delayMs of [100, 200, 400, 800, 1600]) {
      const calls = fixture.connects.length;
      last(fixture.connects).result.reject(new ServiceNotReadyError("starting"));
      await fixture.clock.advance(delayMs - 1);
      expect(fixture.connects).toHaveLength(calls);
      await fixture.clock.advance(1);
      expect(fixture.connects).toHaveLength(calls + 1);
    }
  });

  it("gives up at the operation timeout with the last error", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 1000 });
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    last(fixture.connects).result.reject(new ServiceNotReadyError("starting"));
    await fixture.clock.advance(100);
    expect(fixture.connects).toHaveLength(2);
    await fixture.clock.advance(899);
    expect(fixture.session.state).toBe("connecting");
    await fixture.clock.advance(1);
    await expect(opened).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
    expect(last(fixture.connects).signal.aborted).toBe(true);
  });

  it("keeps the last error if the deadline cuts an attempt short", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 1000 });
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    last(fixture.connects).result.reject(new ServiceNotReadyError("starting"));
    await fixture.clock.advance(999);
    await fixture.giveConnection();
    last(fixture.attaches).result.reject(new TimeoutError("timed out after 1 ms"));
    await expect(opened).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  });

  it("times out without any response", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 1000 });
    const opened = fixture.session.open();
    opened.catch(() => {});
    await fixture.clock.advance(1000);
    await expect(opened).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  it("shortens the backoff to retry close to the deadline", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 30_000 });
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    let lastTryAt = 0;
    const startedAt = fixture.clock.monotonicNow();
    for (let call = fixture.connects.at(-1); call !== undefined && fixture.session.state === "connecting";) {
      call.result.reject(new ServiceNotReadyError("starting"));
      await fixture.clock.advance(50);
      if (fixture.connects.at(-1) !== call) lastTryAt = fixture.clock.monotonicNow() - startedAt;
      call = fixture.connects.at(-1);
    }
    expect(lastTryAt).toBeGreaterThan(29_000);
  });

  it("cancels the timeout while the broker queues the producer", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 1000 });
    const opened = fixture.session.open();
    await reactions();
    await fixture.giveConnection();
    last(fixture.attaches).attempt.onQueued();
    await fixture.clock.advance(100_000);
    expect(fixture.session.state).toBe("connecting");
    last(fixture.attaches).result.resolve();
    await opened;
    expect(fixture.session.state).toBe("ready");
  });

  it("rejects with the signal's reason and detaches on abort", async () => {
    const fixture = new SessionFixture();
    const abort = new AbortController();
    const opened = fixture.session.open(abort.signal);
    opened.catch(() => {});
    await reactions();
    const connection = await fixture.giveConnection();
    abort.abort(new Error("enough"));
    await expect(opened).rejects.toThrow("enough");
    await reactions();
    expect(fixture.session.state).toBe("closed");
    expect(fixture.detached).toEqual([connection]);
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("does not attach if the signal is already aborted", async () => {
    const fixture = new SessionFixture();
    const opened = fixture.session.open(AbortSignal.abort(new Error("before")));
    await expect(opened).rejects.toThrow("before");
    await reactions();
    expect(fixture.attaches).toHaveLength(0);
    expect(fixture.session.state).toBe("closed");
  });

  it("treats errors other than PulsarError as final", async () => {
    const fixture = new SessionFixture();
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    const defect = new TypeError("a defect");
    last(fixture.connects).result.reject(defect);
    await expect(opened).rejects.toMatchObject({ code: "UNKNOWN_SERVER_ERROR", cause: defect });
  });
});

describe("reconnecting", () => {
  it("reattaches with the next epoch after a disconnect", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    expect(fixture.session.state).toBe("reconnecting");
    expect(fixture.session.connection).toBeUndefined();
    await fixture.clock.advance(100);
    const second = await fixture.becomeReady();
    expect(fixture.session.connection).toBe(second);
    expect(fixture.attaches.map(({ attempt }) => [attempt.epoch, attempt.isFirst])).toEqual([
      [0, true],
      [1, false],
    ]);
    expect(fixture.events).toEqual(["ready", "disconnected NOT_CONNECTED", "ready"]);
  });

  it("retries transient errors indefinitely", async () => {
    const fixture = new SessionFixture({ operationTimeoutMs: 1000 });
    await fixture.openAndLose();
    for (let round = 0; round < 30; round++) {
      await fixture.clock.advance(60_000);
      last(fixture.connects).result.reject(new NotConnectedError("still away"));
      await reactions();
    }
    expect(fixture.session.state).toBe("reconnecting");
    expect(fixture.connects.length).toBeGreaterThan(30);
  });

  it("fails with the last error after maxReconnects attempts", async () => {
    const fixture = new SessionFixture({ maxReconnects: 3 });
    await fixture.openAndLose();
    for (let attempt = 1; attempt <= 3; attempt++) {
      expect(fixture.session.state).toBe("reconnecting");
      await fixture.clock.advance(2000);
      last(fixture.connects).result.reject(new ConnectError(`refused ${attempt}`));
      await reactions();
    }
    expect(fixture.session.state).toBe("failed");
    expect(fixture.session.error?.message).toBe("refused 3");
    expect(fixture.connects).toHaveLength(1 + 3);
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("reattaches within 5 s of the end of a 40 s outage", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    const { clock } = fixture;
    const backAt = clock.monotonicNow() + 40_000;
    let isReady = false;
    for (let attempts = 1; !isReady; attempts = fixture.connects.length) {
      while (fixture.connects.length === attempts) await clock.advance(100);
      isReady = clock.monotonicNow() >= backAt;
      if (!isReady) last(fixture.connects).result.reject(new ConnectError("refused"));
      await reactions();
    }
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
    expect(clock.monotonicNow() - backAt).toBeLessThan(5000);
    // Backoff from 100 ms to 2 s still avoids a reconnect storm.
    expect(fixture.connects.length).toBeLessThan(30);
  });

  it("backs off for up to a minute when a reachable broker rejects the attach", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    for (let attempt = 0; attempt < 10; attempt++) {
      await fixture.clock.advance(60_000);
      await fixture.giveConnection();
      last(fixture.attaches).result.reject(new ServiceNotReadyError("loading"));
      await reactions();
    }
    const { length } = fixture.connects;
    await fixture.clock.advance(59_999);
    expect(fixture.connects).toHaveLength(length);
    await fixture.clock.advance(1);
    expect(fixture.connects).toHaveLength(length + 1);
  });

  it("retries Busy errors, since the broker may still hold the previous registration", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    await fixture.giveConnection();
    last(fixture.attaches).result.reject(new ProducerBusyError("busy"));
    await fixture.clock.advance(200);
    await fixture.giveConnection();
    last(fixture.attaches).result.reject(new ConsumerBusyError("busy"));
    await fixture.clock.advance(400);
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
  });

  it.each([
    ["orders", 1],
    ["jobs=acme=", 5],
  ])("warns of a refused schema on %s at refusal %i, as a tenant's may be an erase", async (name, expected) => {
    const warnings: string[] = [];
    const warn = (text: string) => void warnings.push(text);
    const logger = { ...silentLogger, warn, error: warn };
    const fixture = new SessionFixture({ topic: `persistent://public/default/${name}`, logger });
    await fixture.openAndLose();
    let refusals = 0;
    for (; warnings.length === 0 && refusals < 10; refusals++) {
      await fixture.clock.advance(100 * 2 ** refusals);
      await fixture.giveConnection();
      last(fixture.attaches).result.reject(new IncompatibleSchemaError("Failed to add schema to an active topic"));
      await reactions();
    }
    expect(refusals).toBe(expected);
  });

  it("retries rejected credentials", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    last(fixture.connects).result.reject(new AuthenticationError("expired"));
    await fixture.clock.advance(200);
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
  });

  // Retrying cannot fix these errors.
  it.each([new TopicNotFoundError("deleted"), new TopicTerminatedError("terminated")])(
    "fails permanently on $code",
    async (error) => {
      const fixture = new SessionFixture();
      await fixture.openAndLose();
      await fixture.clock.advance(100);
      await fixture.giveConnection();
      last(fixture.attaches).result.reject(error);
      await reactions();
      expect(fixture.session.state).toBe("failed");
      expect(fixture.session.error).toBe(error);
      expect(fixture.events.at(-1)).toBe(`failed ${error.code}`);
      await fixture.clock.advance(1_000_000);
      expect(fixture.connects).toHaveLength(2);
    },
  );

  it("is not ready between rejected attempts", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    for (const delayMs of [100, 200, 400]) {
      await fixture.clock.advance(delayMs);
      await fixture.giveConnection();
      last(fixture.attaches).result.reject(new ServiceNotReadyError("not yet"));
      await reactions();
      expect(fixture.session.state).toBe("reconnecting");
    }
    await fixture.clock.advance(800);
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
  });

  it("detaches a timed-out attempt before retrying", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    const silent = await fixture.giveConnection();
    last(fixture.attaches).result.reject(new TimeoutError("no answer"));
    await reactions();
    expect(fixture.detached).toEqual([silent]);
    expect(fixture.attaches).toHaveLength(2);
  });

  it("follows a hint immediately, and only once", async () => {
    const fixture = new SessionFixture();
    const first = await fixture.openReady();
    const hint = { brokerServiceUrl: "pulsar://other:6650" };
    fixture.session.closedByBroker(first, { kind: "assigned", urls: hint });
    await reactions();
    expect(fixture.connects).toHaveLength(2);
    expect(last(fixture.connects).hint).toBe(hint);
    last(fixture.connects).result.reject(new NotConnectedError("not there"));
    await fixture.clock.advance(100);
    expect(fixture.connects).toHaveLength(3);
    expect(last(fixture.connects).hint).toBeUndefined();
  });

  it("backs off in a redirect loop without traffic", async () => {
    const fixture = new SessionFixture();
    const hint = { brokerServiceUrl: "pulsar://other:6650" };
    let connection = await fixture.openReady();
    for (const delayMs of [0, 100, 200, 400]) {
      fixture.session.closedByBroker(connection, { kind: "assigned", urls: hint });
      const calls = fixture.connects.length;
      if (delayMs > 0) {
        await fixture.clock.advance(delayMs - 1);
        expect(fixture.connects).toHaveLength(calls);
        await fixture.clock.advance(1);
      }
      await reactions();
      expect(fixture.connects).toHaveLength(calls + 1);
      expect(last(fixture.connects).hint).toBe(hint);
      connection = await fixture.becomeReady();
    }
    fixture.session.resetBackoff();
    fixture.session.closedByBroker(connection, { kind: "assigned", urls: hint });
    const calls = fixture.connects.length;
    await reactions();
    expect(fixture.connects).toHaveLength(calls + 1);
  });

  it("backs off in a redirect loop while attaching", async () => {
    const fixture = new SessionFixture();
    const hint = { brokerServiceUrl: "pulsar://other:6650" };
    void fixture.session.open();
    await reactions();
    for (const delayMs of [0, 100, 200]) {
      const connection = await fixture.giveConnection();
      const calls = fixture.connects.length;
      fixture.session.closedByBroker(connection, { kind: "assigned", urls: hint });
      if (delayMs > 0) {
        await fixture.clock.advance(delayMs - 1);
        expect(fixture.connects).toHaveLength(calls);
        await fixture.clock.advance(1);
      }
      await reactions();
      expect(fixture.connects).toHaveLength(calls + 1);
    }
    await fixture.session.close();
  });

  // Avoids a reconnect storm while a topic is unloading.
  it("backs off when the broker repeatedly accepts and closes", async () => {
    const fixture = new SessionFixture();
    let connection = await fixture.openReady();
    for (const delayMs of [100, 200, 400]) {
      fixture.session.closedByBroker(connection, undefined);
      await fixture.clock.advance(delayMs - 1);
      const calls = fixture.connects.length;
      await fixture.clock.advance(1);
      expect(fixture.connects).toHaveLength(calls + 1);
      connection = await fixture.becomeReady();
    }
    await fixture.clock.advance(10_000);
    fixture.session.closedByBroker(connection, undefined);
    const calls = fixture.connects.length;
    await fixture.clock.advance(100);
    expect(fixture.connects).toHaveLength(calls + 1);
  });

  it("resets the backoff after successful traffic", async () => {
    const fixture = new SessionFixture();
    let connection = await fixture.openReady();
    for (let round = 0; round < 5; round++) {
      fixture.session.resetBackoff();
      fixture.lose(connection);
      await fixture.clock.advance(100);
      connection = await fixture.becomeReady();
      expect(fixture.session.state).toBe("ready");
    }
  });

  it("skips the backoff for an expected reconnect", async () => {
    const fixture = new SessionFixture();
    await fixture.openReady();
    fixture.session.reconnect(new NotConnectedError("seek"), { isExpected: true });
    await reactions();
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
  });

  it("does not become ready on a connection that closed while attaching", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    const connection = await fixture.giveConnection();
    connection.isOpen = false;
    last(fixture.attaches).result.resolve();
    await reactions();
    expect(fixture.session.state).toBe("reconnecting");
    expect(fixture.events).toEqual(["ready", "disconnected NOT_CONNECTED"]);
  });

  it("retries when the success and the close arrive together", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    const connection = await fixture.giveConnection();
    // Both arrive in one chunk, so the close is handled before the attach promise continues.
    last(fixture.attaches).result.resolve();
    fixture.session.closedByBroker(connection, undefined);
    await reactions();
    expect(fixture.session.state).toBe("reconnecting");
    expect(fixture.detached).toEqual([connection]);
    await fixture.clock.advance(200);
    await fixture.becomeReady();
    expect(fixture.session.state).toBe("ready");
  });
});

describe("the link", () => {
  const urls = { brokerServiceUrl: "pulsar://other:6650" };

  it("follows a migration at once while attaching", async () => {
    const fixture = new SessionFixture();
    void fixture.session.open();
    await reactions();
    const connection = await fixture.giveConnection();
    last(fixture.attaches).attempt.link.onTopicMigrated(urls);
    await reactions();
    expect(fixture.released).toEqual([connection]);
    expect(fixture.connects.map(({ cluster }) => cluster)).toEqual([undefined, urls]);
  });

  it("follows a migration after the broker's close once attached", async () => {
    const fixture = new SessionFixture();
    const connection = await fixture.openReady();
    const { link } = last(fixture.attaches).attempt;
    link.onTopicMigrated(urls);
    expect(fixture.session.state).toBe("ready");
    link.onClosedByBroker(undefined);
    await reactions();
    expect(fixture.released).toEqual([connection]);
    expect(last(fixture.connects).cluster).toBe(urls);
  });

  it("prefers the hint in the broker's close to a migration", async () => {
    const fixture = new SessionFixture();
    await fixture.openReady();
    const { link } = last(fixture.attaches).attempt;
    link.onTopicMigrated({ brokerServiceUrl: "pulsar://green:6650" });
    link.onClosedByBroker(urls);
    await reactions();
    expect(last(fixture.connects)).toMatchObject({ hint: urls, cluster: undefined });
  });

  it("reconnects when its connection is lost, and ignores that connection afterwards", async () => {
    const fixture = new SessionFixture();
    const first = await fixture.openReady();
    const { link } = last(fixture.attaches).attempt;
    link.onConnectionClosed(new NotConnectedError("lost"));
    await fixture.clock.advance(100);
    const second = await fixture.becomeReady();
    link.onClosedByBroker(urls);
    expect(fixture.session.connection).toBe(second);
    expect(fixture.released).toEqual([first]);
  });
});

describe("closing", () => {
  it("detaches and waits for the broker's response", async () => {
    const fixture = new SessionFixture();
    const connection = await fixture.openReady();
    const answer = new Deferred<void>();
    fixture.detaching = answer.promise;
    let isClosed = false;
    const closed = fixture.session.close().then(() => {
      isClosed = true;
    });
    await reactions();
    expect(isClosed).toBe(false);
    expect(fixture.session.state).toBe("closing");
    answer.resolve();
    await closed;
    expect(fixture.detached).toEqual([connection]);
    expect(fixture.session.state).toBe("closed");
  });

  it("resolves even if detaching fails", async () => {
    const fixture = new SessionFixture();
    await fixture.openReady();
    fixture.detaching = Promise.reject(new TimeoutError("no answer"));
    await fixture.session.close();
    expect(fixture.session.state).toBe("closed");
  });

  it.each([true, false])("keeps the handler until beforeDetach resolves with %s", async (isAttached) => {
    const fixture = new SessionFixture();
    const connection = await fixture.openReady();
    const flushed = new Deferred<boolean>();
    const closed = fixture.session.close(() => flushed.promise);
    await reactions();
    expect(fixture.released).toEqual([]);
    flushed.resolve(isAttached);
    await closed;
    expect(fixture.released).toEqual([connection]);
    expect(fixture.detached).toEqual(isAttached ? [connection] : []);
  });

  it("sends nothing on a connection that has closed", async () => {
    const fixture = new SessionFixture();
    const connection = await fixture.openReady();
    connection.isOpen = false;
    await fixture.session.close();
    expect(fixture.released).toEqual([connection]);
    expect(fixture.detached).toEqual([]);
  });

  it("cancels the timer during backoff", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.session.close();
    expect(fixture.clock.pendingTimers).toBe(0);
    await fixture.clock.advance(1_000_000);
    expect(fixture.connects).toHaveLength(1);
  });

  it("does not attach when closed during the lookup", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    const closed = fixture.session.close();
    await fixture.giveConnection();
    await closed;
    expect(fixture.attaches).toHaveLength(1);
    expect(fixture.session.state).toBe("closed");
  });

  it("detaches an in-flight attach before resolving", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    await fixture.clock.advance(100);
    const connection = await fixture.giveConnection();
    await fixture.session.close();
    expect(fixture.detached).toEqual([connection]);
  });

  it("rejects a pending open()", async () => {
    const fixture = new SessionFixture();
    const opened = fixture.session.open();
    opened.catch(() => {});
    await reactions();
    await fixture.session.close();
    await expect(opened).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });

  it("detaches once for repeated calls", async () => {
    const fixture = new SessionFixture();
    await fixture.openReady();
    await Promise.all([fixture.session.close(), fixture.session.close()]);
    await fixture.session.close();
    expect(fixture.detached).toHaveLength(1);
  });
});

describe("waiting for a connection", () => {
  it("resolves immediately when ready, otherwise after reconnecting", async () => {
    const fixture = new SessionFixture();
    const first = await fixture.openReady();
    expect(await fixture.session.whenReady()).toBe(first);
    fixture.lose(first);
    const waiting = fixture.session.whenReady();
    await fixture.clock.advance(100);
    const second = await fixture.becomeReady();
    expect(await waiting).toBe(second);
  });

  it("rejects on timeout, abort or close", async () => {
    const fixture = new SessionFixture();
    await fixture.openAndLose();
    const timed = fixture.session.whenReady({ timeoutMs: 50 });
    timed.catch(() => {});
    await fixture.clock.advance(50);
    await expect(timed).rejects.toMatchObject({ code: "TIMEOUT" });
    const aborted = fixture.session.whenReady({ signal: AbortSignal.abort(new Error("enough")) });
    await expect(aborted).rejects.toThrow("enough");
    const waiting = fixture.session.whenReady();
    waiting.catch(() => {});
    await fixture.session.close();
    await expect(waiting).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await expect(fixture.session.whenReady()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });
});
