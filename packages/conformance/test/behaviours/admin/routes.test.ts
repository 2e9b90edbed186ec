// @module-tag long-on-pulsar
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { expect } from "vitest";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { rest } from "../../../src/suite/rest.ts";
import { comparable, RouteTable, rowFor } from "../../../src/suite/route-table.ts";

const folder = new URL("routes/", import.meta.url);
const tables = readdirSync(folder)
  .filter((name) => name.endsWith(".txt"))
  .flatMap((name) => readFileSync(new URL(name, folder), "utf8").split(/^# /m).slice(1))
  .map((section) => section.trim().split(/\r?\n(?! )/));

async function check(table: RouteTable, row: string): Promise<void> {
  const [, sent = "", status, body = ""] = /^(.*?) -> (\d+) ?(.*)$/.exec(row) ?? [];
  const response = await table.send(sent);
  expect(response.status, `${row}\n${response.body}`).toBe(Number(status));
  if (body.startsWith("~")) expect(comparable(response.body), row).toMatchObject(comparable(body.slice(1)) as object);
  else if (body !== "*") expect(comparable(response.body), row).toEqual(comparable(body));
}

onEachBroker("admin REST: routes", (behaviour, { adminUrl, version }) => {
  for (const [title = "", ...rows] of tables) {
    behaviour(title, async ({ connectRaw }) => {
      const table = new RouteTable(adminUrl, await connectRaw());
      await table.createNamespace();
      for (const row of rows.map((lines) => rowFor(version, lines).replace("$version", version))) {
        if (!row.includes(" -> ")) await table.prepare(row);
        // Pulsar applies policies and expires messages after it has responded.
        else if (row.startsWith("GET")) await eventually(() => check(table, row));
        else await check(table, row);
      }
    });
  }

  behaviour("accepts a DELETE with the unframed body that http.request sends", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    const path = `/admin/v2/${topic.replace("://", "/")}`;
    const sent = request(adminUrl, { method: "DELETE", path, agent: false, headers: { connection: "keep-alive" } });
    sent.write("{}");
    const [response] = (await once(sent.end(), "response")) as [IncomingMessage];
    // Pulsar follows up with a 400 for the stray bytes.
    sent.on("error", () => {}).destroy();
    expect(response.statusCode).toBe(204);
    expect((await rest(adminUrl, "DELETE", path)).status).toBe(404);
  });
});
