// @module-tag long-on-pulsar
import { randomUUID } from "node:crypto";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { rest } from "../../../src/suite/rest.ts";

const pathOf = (topic: string): string => `/admin/v2/${topic.replace("://", "/")}`;

onEachBroker("admin REST: topics", (behaviour, { adminUrl }) => {
  const ask = (method: string, topic: string, tail = "", body?: unknown) =>
    rest(adminUrl, method, `${pathOf(topic)}${tail}`, body);
  const status = async (method: string, topic: string, tail = "", body?: unknown) =>
    (await ask(method, topic, tail, body)).status;

  behaviour("creates a topic and rejects a duplicate", async ({ topic }) => {
    expect([await status("PUT", topic), await status("PUT", topic)]).toEqual([204, 409]);
  });

  for (const domain of ["persistent", "non-persistent"]) {
    behaviour(`lists the ${domain} topics of one bundle`, async ({ admin, connect }) => {
      const namespace = `public/${randomUUID()}`;
      await admin.namespaces.createNamespace(namespace);
      const client = connect();
      const byBundle = new Map<string, string[]>();
      for (let index = 0; index < 5 || byBundle.size < 2; index++) {
        const topic = `${domain}://${namespace}/t${index}`;
        await client.createProducer({ topic });
        const { body } = await rest(adminUrl, "GET", `/lookup/v2/topic/${topic.replace("://", "/")}/bundle`);
        byBundle.set(String(body), [...(byBundle.get(String(body)) ?? []), topic]);
      }
      for (const [bundle, topics] of byBundle) {
        const { body } = await rest(adminUrl, "GET", `/admin/v2/${domain}/${namespace}?bundle=${bundle}`);
        expect((body as string[]).toSorted()).toEqual(topics.toSorted());
      }
    });
  }

  behaviour("deletes a topic, then returns 404", async ({ topic }) => {
    await status("PUT", topic);
    expect([await status("DELETE", topic), await status("DELETE", topic)]).toEqual([204, 404]);
  });

  behaviour("requires force to delete a topic with an active subscription", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    expect(await status("DELETE", topic)).toBe(412);
    expect(await status("DELETE", topic, "?force=true")).toBe(204);
    await client.expect("CLOSE_CONSUMER");
  });

  behaviour("refuses to delete a topic that has a producer", async ({ topic, connectRaw }) => {
    await createProducer(await connectRaw(), topic);
    expect(await status("DELETE", topic)).toBe(412);
  });

  behaviour("returns 404 for a missing namespace", async ({ newTopic }) => {
    expect(await status("PUT", newTopic("public/missing"))).toBe(404);
  });

  behaviour("creates a partitioned topic and rejects a duplicate", async ({ topic }) => {
    expect([await status("PUT", topic, "/partitions", 3), await status("PUT", topic, "/partitions", 3)]).toEqual([
      204, 409,
    ]);
  });

  behaviour("returns the partition count", async ({ topic }) => {
    await status("PUT", topic, "/partitions", 3);
    expect(await ask("GET", topic, "/partitions")).toMatchObject({ status: 200, body: { partitions: 3 } });
  });

  behaviour("rejects zero partitions", async ({ topic }) => {
    expect(await status("PUT", topic, "/partitions", 0)).toBe(406);
  });

  behaviour("rejects a partitioned topic with -partition- in its name", async ({ topic }) => {
    expect(await status("PUT", `${topic}-partition-1`, "/partitions", 2)).toBe(412);
  });

  behaviour("increases the partition count but never decreases it", async ({ topic }) => {
    await status("PUT", topic, "/partitions", 2);
    expect(await status("POST", topic, "/partitions", 4)).toBe(204);
    expect(await status("POST", topic, "/partitions", 3)).toBe(422);
    expect((await ask("GET", topic, "/partitions")).body).toMatchObject({ partitions: 4 });
  });

  behaviour("refuses to add partitions to a non-partitioned topic", async ({ topic }) => {
    await status("PUT", topic);
    expect(await status("POST", topic, "/partitions", 4)).toBe(409);
  });

  behaviour("deletes a partitioned topic and its partitions", async ({ topic }) => {
    await status("PUT", topic, "/partitions", 2);
    expect(await status("DELETE", topic, "/partitions")).toBe(204);
    expect(await status("GET", `${topic}-partition-0`, "/stats")).toBe(404);
    expect(await status("DELETE", topic, "/partitions")).toBe(404);
  });

  behaviour("reports no partitions for a missing topic", async ({ topic }) => {
    expect(await status("GET", topic, "/partitions?checkAllowAutoCreation=false")).toBe(404);
    expect((await ask("GET", topic, "/partitions?checkAllowAutoCreation=true")).body).toMatchObject({ partitions: 0 });
  });

  behaviour("returns statistics", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subscription: "sub", consumerName: "con" });
    const producer = await createProducer(client, topic, { producerName: "pro" });
    await producer.sendAll(["a", "b"]);
    const { body } = await ask("GET", topic, "/stats");
    expect(body).toMatchObject({
      msgInCounter: 2,
      publishers: [{ producerName: "pro", accessMode: "Shared" }],
      subscriptions: {
        sub: { type: "Exclusive", msgBacklog: 2, isDurable: true, consumers: [{ consumerName: "con" }] },
      },
    });
  });

  behaviour("returns 404 for the statistics of a missing topic", async ({ topic }) => {
    expect(await status("GET", topic, "/stats")).toBe(404);
  });

  behaviour("returns statistics for all partitions", async ({ topic, connectRaw }) => {
    await status("PUT", topic, "/partitions", 2);
    const client = await connectRaw();
    for (const index of [0, 1]) await (await createProducer(client, `${topic}-partition-${index}`)).send("x");
    const { body } = await ask("GET", topic, "/partitioned-stats?perPartition=true");
    expect(body).toMatchObject({ metadata: { partitions: 2 }, msgInCounter: 2, partitions: expect.anything() });
    expect(Object.keys((body as { readonly partitions: object }).partitions).toSorted()).toEqual([
      `${topic}-partition-0`,
      `${topic}-partition-1`,
    ]);
  });

  behaviour("returns internal statistics", async ({ topic, connectRaw }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subscription: "sub" });
    const { ledgerId } = await (await createProducer(client, topic)).sendForId("x");
    const { body } = await ask("GET", topic, "/internalStats");
    expect(body).toMatchObject({
      entriesAddedCounter: 1,
      numberOfEntries: 1,
      lastConfirmedEntry: `${ledgerId}:0`,
      state: "LedgerOpened",
      currentLedgerEntries: 1,
      ledgers: [{ ledgerId, entries: 0 }],
      cursors: { sub: { markDeletePosition: expect.stringMatching(/^\d+:-1$/u), readPosition: expect.any(String) } },
    });
  });

  behaviour("returns the last message id", async ({ topic, connectRaw }) => {
    const ids = await (await createProducer(await connectRaw(), topic)).sendAll(["a", "b"]);
    expect((await ask("GET", topic, "/lastMessageId")).body).toMatchObject({ ...ids[1], partitionIndex: -1 });
  });

  behaviour("terminates a topic and returns the last message id", async ({ topic, connectRaw }) => {
    const ids = await (await createProducer(await connectRaw(), topic)).sendAll(["a", "b"]);
    const answer = await ask("POST", topic, "/terminate");
    expect(answer).toMatchObject({ status: 200, body: { ...ids[1], partitionIndex: -1 } });
  });

  behaviour("rejects a non-partitioned terminate call on a partitioned topic", async ({ topic }) => {
    await status("PUT", topic, "/partitions", 2);
    expect(await status("POST", topic, "/terminate")).toBe(405);
  });

  behaviour("returns 404 when unloading a missing topic", async ({ topic }) => {
    expect(await status("PUT", topic, "/unload")).toBe(404);
  });

  behaviour("unloads a topic", async ({ topic }) => {
    await status("PUT", topic);
    expect(await status("PUT", topic, "/unload")).toBe(204);
  });

  behaviour("lists a namespace's topics, including each partition", async ({ namespace }) => {
    await status("PUT", `persistent://${namespace}/one`);
    await status("PUT", `persistent://${namespace}/many`, "/partitions", 2);
    const list = async (path: string): Promise<unknown> =>
      ((await rest(adminUrl, "GET", path)).body as string[]).filter((name) => !name.includes("/__")).toSorted();
    const names = ["many-partition-0", "many-partition-1", "one"].map((name) => `persistent://${namespace}/${name}`);
    expect(await list(`/admin/v2/namespaces/${namespace}/topics`)).toEqual(names);
    expect(await list(`/admin/v2/persistent/${namespace}`)).toEqual(names);
    expect(await list(`/admin/v2/persistent/${namespace}/partitioned`)).toEqual([`persistent://${namespace}/many`]);
  });

  behaviour("returns a message by position, with its metadata in headers", async ({ topic, connectRaw }) => {
    const id = await (await createProducer(await connectRaw(), topic)).sendForId("hello", {
      metadata: { properties: [{ key: "k", value: "v" }] },
    });
    const url = new URL(`${pathOf(topic)}/ledger/${String(id.ledgerId)}/entry/${String(id.entryId)}`, adminUrl);
    const response = await fetch(url);
    expect(await response.text()).toBe("hello");
    expect(response.headers.get("x-pulsar-message-id")).toBe(`${String(id.ledgerId)}:${String(id.entryId)}`);
    expect(JSON.parse(response.headers.get("x-pulsar-property") ?? "")).toEqual({ k: "v" });
  });
});
