// Lists every command, and checks that none discards a message in a script without --yes.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import type { Command } from "commander";
import { afterAll, expect, it } from "vitest";
import { createProgram } from "../src/program.ts";
import { CLEAN_ENV } from "./environment.ts";

const BIN = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));

/** The arguments with which a command discards messages, or makes them unreadable. */
const DISCARDING: Readonly<Record<string, string>> = {
  "perf consume": "orders --subscription billing --count 1",
  "dead-letters replay": "orders --to nowhere --force",
  "topics delete": "orders",
  "subscriptions delete": "orders billing",
  "subscriptions seek": "orders billing latest",
  "subscriptions skip": "orders billing 1",
  "subscriptions clear": "orders billing",
  "policies set": "orders message-ttl 1s",
  "policies remove": "orders retention",
  "schemas delete": "orders",
};

/** Needs Pulsar 5, so conformance's scalable/admin.test.ts checks it. */
const MIGRATE = "topics migrate";

const KEEPING: Readonly<Record<string, string>> = {
  // `consume` acknowledges only what it has printed, like any consumer.
  "": "produce read consume plan apply status doctor broker gateway",
  "dead-letters": "list",
  topics: "list show create add-partitions split merge",
  subscriptions: "list show create backlog",
  // The broker deletes only an empty namespace.
  namespaces: "list show create delete",
  policies: "list get",
  permissions: "list grant revoke",
  schemas: "list show generate create",
  context: "add list show use delete",
  perf: "produce",
};

const broker = await EmbeddedBroker.start();
const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
afterAll(async () => {
  await Promise.all([client.close(), admin.close()]);
  await broker.close();
});
await admin.topics.createSubscription("orders", "billing", "earliest");
await admin.topicPolicies.setRetention("orders", { retentionTimeInMinutes: 60, retentionSizeInMB: -1 });
const producer = await client.createProducer({ topic: "orders", schema: Schema.string });
await producer.send({ value: "placed" });
await producer.close();

function namesOf(command: Command): string[] {
  return command.commands.flatMap((each) =>
    each.commands.length === 0 ? [each.name()] : namesOf(each).map((name) => `${each.name()} ${name}`),
  );
}

it("says of every command whether it discards messages", () => {
  const keeping = Object.entries(KEEPING).flatMap(([group, names]) =>
    names.split(" ").map((name) => `${group} ${name}`.trim()),
  );
  expect([...Object.keys(DISCARDING), MIGRATE, ...keeping].sort()).toEqual(namesOf(createProgram("0")).sort());
});

it.for(Object.entries(DISCARDING))("%s needs --yes in a script", async ([command, args]) => {
  const env = { ...CLEAN_ENV, PULSAR_SERVICE_URL: broker.serviceUrl, PULSAR_ADMIN_URL: broker.webServiceUrl };
  const result = await new Promise((resolve) => {
    const words = `${command} ${args}`.split(" ");
    execFile(process.execPath, [BIN, ...words], { env }, (error, _, stderr) => resolve({ code: error?.code, stderr }));
  });
  expect(result).toEqual({ code: 2, stderr: expect.stringContaining("Pass --yes to confirm") });
  expect((await admin.topics.getStats("orders")).subscriptions["billing"]?.msgBacklog).toBe(1);
});
