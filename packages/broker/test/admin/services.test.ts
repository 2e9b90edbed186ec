import { describe, expect, it } from "vitest";
import { startAdmin, store } from "./admin-fixture.ts";

const P = "/admin/v2/persistent/public/default";
const SCHEMAS = "/admin/v2/schemas/public/default";

describe("schemas over HTTP", () => {
  const string = { type: "STRING", schema: "", properties: {} };

  it("keeps versions of a schema", async () => {
    const { call } = await startAdmin();
    expect((await call("GET", `${SCHEMAS}/t/schema`)).json).toEqual({ reason: "Schema not found" });
    expect((await call("POST", `${SCHEMAS}/t/schema`, string)).json).toEqual({ version: { version: 0 } });
    expect((await call("POST", `${SCHEMAS}/t/schema`, string)).json).toEqual({ version: { version: 0 } });
    const shown = { version: 0, type: "STRING", timestamp: expect.any(Number), data: "", properties: {} };
    expect((await call("GET", `${SCHEMAS}/t/schema`)).json).toEqual(shown);
    expect((await call("GET", `${SCHEMAS}/t-partition-0/schema/0`)).json).toEqual(shown);
    expect((await call("GET", `${SCHEMAS}/t/schema/7`)).status).toBe(404);
    expect((await call("GET", `${SCHEMAS}/t/schemas`)).json).toEqual({ getSchemaResponses: [shown] });
    expect((await call("POST", `${SCHEMAS}/t/version`, string)).json).toEqual({ version: 0 });
    expect((await call("POST", `${SCHEMAS}/t/version`, { ...string, type: "INT32" })).json).toEqual({ version: -1 });
  });

  it("rejects incompatible and invalid schemas", async () => {
    const { call } = await startAdmin();
    await call("POST", `${SCHEMAS}/t/schema`, string);
    expect((await call("POST", `${SCHEMAS}/t/schema`, { ...string, type: "INT32" })).status).toBe(409);
    expect(await call("POST", `${SCHEMAS}/t/compatibility`, string)).toMatchObject({
      status: 202,
      json: { schemaCompatibilityStrategy: "FULL", compatibility: true },
    });
    expect((await call("POST", `${SCHEMAS}/t/compatibility`, { ...string, type: "INT32" })).status).toBe(500);
    expect(
      (await call("POST", `${SCHEMAS}/u/schema`, { type: "AVRO", schema: "no JSON", properties: {} })).status,
    ).toBe(422);
    expect((await call("POST", `${SCHEMAS}/u/schema`, { ...string, type: "NOPE" })).status).toBe(422);
    expect((await call("POST", `${SCHEMAS}/u/schema`, "garbage")).status).toBe(400);
  });

  it("deletes a schema, permanently with force", async () => {
    const { call } = await startAdmin();
    await call("POST", `${SCHEMAS}/t/schema`, string);
    expect((await call("DELETE", `${SCHEMAS}/t/schema`)).json).toEqual({ version: 1 });
    expect((await call("GET", `${SCHEMAS}/t/schema`)).status).toBe(404);
    expect((await call("GET", `${SCHEMAS}/t/schemas`)).json).toEqual({ getSchemaResponses: [] });
    expect((await call("DELETE", `${SCHEMAS}/t/schema?force=true`)).json).toEqual({ version: -1 });
  });

  it("round-trips a key/value schema as one string", async () => {
    const { call } = await startAdmin();
    const record = { type: "record", name: "V", fields: [{ name: "x", type: "int" }] };
    const schema = JSON.stringify({ key: "", value: record });
    const properties = {
      "key.schema.name": "K",
      "key.schema.type": "STRING",
      "key.schema.properties": "{}",
      "value.schema.name": "V",
      "value.schema.type": "AVRO",
      "value.schema.properties": "{}",
      "kv.encoding.type": "INLINE",
    };
    expect((await call("POST", `${SCHEMAS}/kv/schema`, { type: "KEY_VALUE", schema, properties })).status).toBe(200);
    expect((await call("GET", `${SCHEMAS}/kv/schema`)).json).toMatchObject({ data: schema, properties });
  });
});

describe("lookup over HTTP", () => {
  it("assigns an owner and returns its address", async () => {
    const { call } = await startAdmin();
    const answer = await call("GET", "/lookup/v2/topic/persistent/public/default/t");
    expect(answer.json).toMatchObject({
      brokerUrl: "pulsar://127.0.0.1:6650",
      nativeUrl: "pulsar://127.0.0.1:6650",
      brokerUrlSsl: "",
    });
    expect((await call("GET", "/lookup/v2/topic/persistent/public/default/b/bundle")).text).toBe(
      "0x40000000_0x80000000",
    );
    expect(await call("GET", "/lookup/v2/topic/persistent/public/none/t")).toMatchObject({
      status: 404,
      json: { reason: "Namespace not found" },
    });
    expect((await call("POST", "/lookup/v2/topic/persistent/public/default/t")).status).toBe(405);
  });

  it("redirects the first lookup to the new owner and answers later ones directly", async () => {
    const { callEndpoint, core } = await startAdmin({}, 2);
    // The topics are in different bundles, so the second goes to the idle broker.
    expect((await callEndpoint(0, "GET", "/lookup/v2/topic/persistent/public/default/b")).status).toBe(200);
    const other = await callEndpoint(0, "GET", "/lookup/v2/topic/persistent/public/default/orders?x=y");
    expect(other.status).toBe(307);
    const owner = core.ownership.brokers[1];
    const location = new URL(other.headers.get("location") ?? "");
    expect(location.origin).toBe(owner?.webServiceUrl);
    expect(location.pathname).toBe("/lookup/v2/topic/persistent/public/default/orders");
    expect(location.searchParams.get("authoritative")).toBe("true");
    const known = await callEndpoint(0, "GET", "/lookup/v2/topic/persistent/public/default/orders");
    expect(known.json).toMatchObject({ brokerUrl: owner?.serviceUrl });
  });
});

describe("other HTTP routes", () => {
  it("describes the cluster and its brokers", async () => {
    const { call, listeners } = await startAdmin();
    expect((await call("GET", "/admin/v2/clusters")).json).toEqual(["standalone"]);
    expect((await call("GET", "/admin/v2/clusters/standalone")).json).toMatchObject({
      brokerServiceUrl: "pulsar://127.0.0.1:6650",
    });
    expect((await call("GET", "/admin/v2/clusters/none")).status).toBe(404);
    expect((await call("GET", "/admin/v2/brokers/standalone")).json).toEqual([`127.0.0.1:${listeners[0]?.port}`]);
    expect((await call("GET", "/admin/v2/brokers/health")).text).toBe("ok");
    expect((await call("GET", "/admin/v2/brokers/ready")).text).toBe("ok");
    expect((await call("GET", "/admin/v2/brokers/version")).text).toBe("4.0.7");
  });

  it("returns 404 for unknown paths, 405 for wrong methods and 400 for malformed paths", async () => {
    const { call } = await startAdmin();
    expect(await call("GET", "/admin/v2/zork")).toMatchObject({ status: 404, json: { reason: expect.any(String) } });
    expect((await call("GET", "/")).status).toBe(404);
    const wrong = await call("PATCH", P);
    expect([wrong.status, wrong.headers.get("allow")]).toEqual([405, "GET"]);
    expect((await call("GET", `${P}/%E0%A4%A/stats`)).status).toBe(400);
    expect((await call("GET", `${P}/${"x".repeat(9000)}/stats`)).status).toBe(414);
  });

  it("returns a transaction's metadata", async () => {
    const { call, core } = await startAdmin();
    const txn = core.transactions.open(60_000, undefined);
    core.transactions.addPartitions(txn, ["persistent://public/default/t"]);
    core.transactions.addSubscriptions(txn, [{ topic: "persistent://public/default/t", subscription: "s" }]);
    const path = "/admin/v3/transactions/transactionMetadata";
    expect((await call("GET", `${path}/${txn.mostBits}/${txn.leastBits}`)).json).toMatchObject({
      txnId: `(${txn.mostBits},${txn.leastBits})`,
      status: "OPEN",
      producedPartitions: { "persistent://public/default/t": { aborted: false } },
      ackedPartitions: { "persistent://public/default/t": { s: {} } },
    });
    expect(await call("GET", `${path}/0/99`)).toMatchObject({
      status: 404,
      json: { reason: "The transaction with this txdID `(0,99)`not found " },
    });
    expect((await call("GET", `${path}/5/0`)).json).toEqual({ reason: "Transaction coordinator with id 5 not found!" });
    expect((await call("GET", "/admin/v3/transactions/coordinators")).json).toEqual([
      { id: 0, brokerServiceUrl: "pulsar://127.0.0.1:6650" },
    ]);
  });

  it("exposes metrics under Pulsar's names", async () => {
    const { call, core } = await startAdmin();
    await call("PUT", `${P}/t"t/subscription/s%22`.replace('"', "%22"));
    await store(core, 't"t', "a");
    const { text, headers } = await call("GET", "/metrics");
    expect(headers.get("content-type")).toContain("text/plain; version=0.0.4");
    const labels = 'cluster="standalone",namespace="public/default",topic="persistent://public/default/t\\"t"';
    expect(text).toContain(`pulsar_msg_backlog{${labels}} 1\n`);
    expect(text).toContain(`pulsar_subscription_back_log{${labels},subscription="s\\""} 1\n`);
    expect(text).toContain('pulsar_topics_count{cluster="standalone",namespace="public/default"} 1\n');
    expect(text).toContain("# TYPE pulsar_in_messages_total gauge\n");
  });
});

describe("HTTP access control", () => {
  const options = {
    authentication: { basic: { users: { admin: "a", tom: "t", eve: "e" } } },
    authorization: { superUserRoles: ["admin"] },
  };
  const as = (user: string, password: string): Record<string, string> => ({
    authorization: `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}`,
  });

  it("requires authentication except for metrics", async () => {
    const { call } = await startAdmin(options);
    expect((await call("GET", "/admin/v2/tenants")).status).toBe(401);
    expect((await call("GET", "/admin/v2/tenants", undefined, as("admin", "wrong"))).status).toBe(401);
    expect((await call("GET", "/admin/v2/tenants", undefined, as("admin", "a"))).status).toBe(200);
    expect((await call("GET", "/metrics")).status).toBe(200);
  });

  it("enforces the permissions of superusers, tenant administrators and granted roles", async () => {
    const { call } = await startAdmin(options);
    const status = async (user: string, method: string, path: string, body?: unknown): Promise<number> =>
      (await call(method, path, body, as(user, user.charAt(0)))).status;
    const tenant = { adminRoles: ["tom"], allowedClusters: ["standalone"] };
    expect(await status("tom", "PUT", "/admin/v2/tenants/t1", tenant)).toBe(401);
    expect(await status("admin", "PUT", "/admin/v2/tenants/t1", tenant)).toBe(204);
    expect(await status("tom", "PUT", "/admin/v2/namespaces/t1/n")).toBe(204);
    expect(await status("eve", "PUT", "/admin/v2/namespaces/t1/m")).toBe(401);
    expect(await status("tom", "PUT", "/admin/v2/persistent/t1/n/t")).toBe(204);
    expect(await status("eve", "GET", "/lookup/v2/topic/persistent/t1/n/t")).toBe(401);
    expect(await status("tom", "POST", "/admin/v2/persistent/t1/n/t/permissions/eve", ["consume"])).toBe(204);
    expect(await status("eve", "GET", "/lookup/v2/topic/persistent/t1/n/t")).toBe(200);
    expect(await status("eve", "PUT", "/admin/v2/persistent/t1/n/t/subscription/s")).toBe(204);
    expect(await status("eve", "PUT", "/admin/v2/persistent/t1/n/t/compaction")).toBe(401);
  });
});
