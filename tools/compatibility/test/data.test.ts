import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Consumer, Schema } from "@pulsewire/client";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { assignedProducerName } from "../src/assigned-name.ts";
import { HOUR_MS, type OpenBroker, openBroker, TOPICS, text, topic } from "../src/open-broker.ts";
import { type RecordedData, readAdmin, readTopics, waitForRecovery } from "../src/read-data.ts";
import { readRelease, releaseFile, releases } from "../src/releases.ts";

it("has the recording of every release", () => {
  const builds = ["eaea6ae", "dbb1539d", "190eeeaf", "a38b37f4", "8a042a96", "6a6260e7", "d66ce8c4"];
  expect(releases).toEqual(expect.arrayContaining([...builds, "0.1.0", "0.2.0", "0.3.0"]));
});

describe.each(releases)("the data directory of release %s", (release) => {
  const recorded = readRelease<RecordedData>(release, "data.json");
  let dataDir: string;
  let opened: OpenBroker;

  beforeEach(async () => {
    dataDir = mkdtempSync(join(tmpdir(), "pulsewire-compatibility-"));
    cpSync(releaseFile(release, "data"), dataDir, { recursive: true });
    opened = await openBroker(dataDir, recorded.writtenAtMs);
    await waitForRecovery(opened);
  });

  afterEach(async () => {
    await opened[Symbol.asyncDispose]();
    rmSync(dataDir, { recursive: true });
  });

  async function reopen(): Promise<void> {
    await opened[Symbol.asyncDispose]();
    opened = await openBroker(dataDir, recorded.writtenAtMs);
  }

  /** Appends a marker to each topic, so that a test can tell that it has received everything without waiting. */
  async function markEnd(...names: string[]): Promise<void> {
    for (const name of names) await (await opened.produce(name)).send(text("end"));
  }

  async function drain(subscribing: Promise<Consumer<Uint8Array>>): Promise<string> {
    await using consumer = await subscribing;
    const values: string[] = [];
    for (;;) {
      const value = (await consumer.receive({ timeoutMs: 20_000 })).data.toString();
      if (value === "end") return values.join(" ");
      values.push(value);
    }
  }

  it("preserves messages and metadata across further writes and a restart", async () => {
    const paths = Object.keys(recorded.admin);
    expect(await readTopics(opened)).toEqual(recorded.topics);
    expect(await readAdmin(opened, paths)).toMatchObject(recorded.admin);

    const expected = structuredClone(recorded.topics);
    for (const [name, { isTerminated, messages }] of Object.entries(expected)) {
      if (isTerminated) continue;
      await (await opened.client.createProducer({ topic: name })).send(text("appended"));
      messages.push(expect.stringContaining("value=appended"));
    }
    await reopen();
    expect(await readTopics(opened)).toEqual(expected);
    expect(await readAdmin(opened, paths)).toMatchObject(recorded.admin);
  });

  it("delivers only unacknowledged messages", async () => {
    await markEnd("cursors");
    const stats = await opened.admin("GET", `${TOPICS}/cursors/stats`);
    expect(stats).toMatchObject({ subscriptions: { holes: { isReplicated: true } } });
    expect(await drain(opened.subscribe("cursors", "unread"))).toBe("a b c d e f g h i");
    expect(await drain(opened.subscribe("cursors", "holes"))).toBe("b f g i");
    expect(await drain(opened.subscribe("cursors", "done"))).toBe("");
  });

  it("delivers chunked and compacted messages", async () => {
    await markEnd("chunked", "compacted");
    expect(await drain(opened.subscribe("chunked", "new"))).toBe("chunk ".repeat(50));
    expect(await drain(opened.subscribe("compacted", "new", { readCompacted: true }))).toBe("a2 c1 c2");
  });

  it("decodes each message with its schema version", async () => {
    const reader = await opened.client.createReader({
      topic: topic("avro"),
      startMessageId: "earliest",
      schema: Schema.autoConsume,
    });
    expect((await reader.readNext()).value?.value).toEqual({ id: 1 });
    expect((await reader.readNext()).value?.value).toEqual({ id: 2, note: "gift" });
  });

  it("holds a delayed message until it is due", async () => {
    await markEnd("delayed");
    const consumer = await opened.subscribe("delayed", "new", { subscriptionType: "Shared" });
    expect((await consumer.receive()).data.toString()).toBe("end");
    opened.clock.advance(HOUR_MS);
    expect((await consumer.receive()).data.toString()).toBe("delayed");
  });

  it("continues sequence ids, producer names, epochs, indexes and transaction ids", async () => {
    expect((await opened.produce("deduplicated", { name: "snapshot" })).lastSequenceId).toBe(2n ** 60n + 1n);
    expect((await opened.produce("deduplicated", { name: "replayed" })).lastSequenceId).toBe(7n);
    expect(await assignedProducerName(opened.broker.serviceUrl, topic("deduplicated"))).toMatch(/^standalone-2-/);
    await opened.produce("exclusive", { accessMode: "Exclusive" });
    expect(await opened.admin("GET", `${TOPICS}/exclusive/stats`)).toMatchObject({ topicEpoch: 2 });
    await markEnd("truncated");
    expect((await (await opened.subscribe("truncated", "new")).receive()).index).toBe(5n);
    expect((await opened.client.newTransaction()).id.leastSigBits).toBeGreaterThan(4);
  });

  it("applies committed transactions and drops aborted ones, including interrupted ones", async () => {
    await markEnd("txn-input", "txn-committed", "txn-committing", "txn-aborted", "txn-aborting");
    for (const subscription of ["before-restart", "after-restart"]) {
      if (subscription === "after-restart") await reopen();
      for (const state of ["committed", "committing", "aborted", "aborting"]) {
        expect([
          await drain(opened.subscribe(`txn-${state}`, subscription)),
          await drain(opened.subscribe("txn-input", state)),
          await drain(opened.subscribe("txn-input", `${state}-cumulative`)),
        ]).toEqual(state.startsWith("commit") ? [state, "b c", "c"] : ["", "a b c", "a b c"]);
      }
    }
  });

  it("keeps a transaction open until it times out", async () => {
    await markEnd("txn-input", "txn-open");
    expect(await drain(opened.subscribe("txn-input", "open", { subscriptionType: "Shared" }))).toBe("b c");
    opened.clock.advance(HOUR_MS);
    expect(await drain(opened.subscribe("txn-open", "new"))).toBe("");
    expect(await drain(opened.subscribe("txn-input", "open"))).toBe("a b c");
  });
});
