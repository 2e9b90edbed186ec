import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { inspect } from "node:util";
import { MessageId, Schema, TokenAuthentication } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { PulsarAdmin, PulsarAdminOptions } from "../src/index.ts";
import { adminOf, type FakeService, never, type Respond, reply, serve } from "./fake-service.ts";

const redirect =
  (location: string): Respond =>
  (response) =>
    response.writeHead(307, { location }).end();

describe("a pending request", () => {
  it.each<[string, Respond]>([
    ["the response", never],
    ["the rest of the body", (response) => response.writeHead(200).write("[")],
  ])("times out while it waits for %s", async (_, respond) => {
    const { url } = await serve(respond);
    await expect(adminOf(url, { operationTimeoutMs: 50 }).tenants.getTenants()).rejects.toMatchObject({
      code: "TIMEOUT",
      message: `timed out after 50 ms waiting for GET /admin/v2/tenants at ${new URL(url).host}`,
    });
  });

  it("times out while it waits for a token", async () => {
    const authentication = new TokenAuthentication(() => new Promise<string>(() => {}));
    const admin = adminOf((await serve()).url, { authentication, operationTimeoutMs: 20 });
    await expect(admin.tenants.getTenants()).rejects.toMatchObject({ code: "TIMEOUT" });
  });

  it("rejects with the signal's reason and closes its connection", async () => {
    const abort = new AbortController();
    const reason = new Error("no longer needed");
    let closed: Promise<unknown> | undefined;
    const { url } = await serve((response) => {
      closed = once(response, "close");
      abort.abort(reason);
    });
    await expect(adminOf(url).tenants.getTenants({ signal: abort.signal })).rejects.toBe(reason);
    await closed;
  });

  it("rejects when the admin client closes, as do later requests", async () => {
    const { url, requests } = await serve(() => admin.close());
    const admin = adminOf(url);
    await expect(admin.tenants.getTenants()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await expect(admin.tenants.getTenants()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(requests).toHaveLength(1);
  });
});

it("sends nothing if the signal is already aborted, in every method", async () => {
  const { url, requests } = await serve();
  const admin = adminOf(url);
  const signal = AbortSignal.abort(new Error("aborted"));
  const methods = Object.values(admin).flatMap((group: object) =>
    Object.getOwnPropertyNames(Object.getPrototypeOf(group))
      .filter((name) => name !== "constructor")
      .map((name) => ({
        name,
        method: Reflect.get(group, name).bind(group) as (...all: unknown[]) => Promise<unknown>,
      })),
  );
  expect(methods.length).toBeGreaterThan(50);
  // Each method accepts at least one of these combinations.
  const retention = { retentionTimeInMinutes: 1, retentionSizeInMB: 1 };
  const others = [
    [retention],
    [{ allowedClusters: ["c"] }],
    [MessageId.parse("1:1")],
    ["r", ["consume"]],
    [1],
    [1, 2],
    [true],
    [Schema.string],
    ["s", 1],
    ["s", "latest"],
    ["s", "STREAM"],
  ];
  const definition = defineTopic({ name: "t", schema: Schema.string });
  const member = defineTopic({ name: "t", schema: Schema.string, topicPer: { of: String, subscription: "s" } }).for(
    "a",
  );
  const combinations = ["t", "t/ns", definition, member].flatMap((first) => others.map((more) => [first, ...more]));
  for (const { name, method } of methods) {
    // The methods from the policy table have no length. Its setters share their code, so one stands for all.
    const isSetter = name.startsWith("set");
    if (method.length === 0 && isSetter && name !== "setRetention") continue;
    const length = method.length || (isSetter ? 3 : 2);
    const attempts = combinations.map((all) =>
      method(...all.slice(0, length - 1), { signal }).catch((error: unknown) => error),
    );
    expect(await Promise.all(attempts), name).toContain(signal.reason);
  }
  expect(requests).toEqual([]);
});

describe("a redirect", () => {
  it("is followed with the same method, body and credentials", async () => {
    const owner = await serve();
    const { url } = await serve(redirect(`${owner.url}/there?authoritative=true`));
    await adminOf(url, { authentication: new TokenAuthentication("secret") }).topics.createPartitionedTopic("t", 4);
    expect(owner.requests.slice(-1)).toMatchObject([
      { line: "PUT /there?authoritative=true", body: "4", headers: { authorization: "Bearer secret" } },
    ]);
  });

  it.each([
    ["/again", /exceeded 20 redirects/],
    ["http://[", /invalid URL/],
    ["ftp://127.0.0.1/", /insecure redirect/],
  ])("to %s is rejected", async (location, message) => {
    const { url } = await serve(redirect(location));
    await expect(adminOf(url).tenants.getTenants()).rejects.toMatchObject({
      code: "LOOKUP",
      message: expect.stringMatching(message),
    });
  });
});

describe("with several hosts", () => {
  /** Starts at the first host. */
  function adminOfAll(services: Pick<FakeService, "url">[], options?: Partial<PulsarAdminOptions>): PulsarAdmin {
    const random = vi.spyOn(Math, "random").mockReturnValue(0);
    const admin = adminOf(services.map(({ url }) => url).join(), options);
    random.mockRestore();
    return admin;
  }

  // Another test's server could take the port of a server that has stopped.
  const stopped = (port: 1 | 2) => ({ url: `http://127.0.0.1:${port}` });

  const failures: [string, Respond][] = [
    ["a lost connection", (response) => response.destroy()],
    ["HTTP 503", reply(503)],
  ];

  it("sends a change to the next host if one refuses the connection", async () => {
    const working = await serve();
    await adminOfAll([stopped(1), working]).topics.skipMessages("t", "s", 1);
    expect(working.requests).toHaveLength(1);
  });

  it.each(failures)("repeats a read on the next host after %s", async (_, respond) => {
    const failing = await serve(respond);
    const admin = adminOfAll([failing, await serve(reply(200, '["public"]'))]);
    for (let round = 0; round < 2; round++) expect(await admin.tenants.getTenants()).toEqual(["public"]);
    expect(failing.requests).toHaveLength(1);
  });

  it.each(failures)("does not repeat a change after %s, but sends the next one elsewhere", async (_, respond) => {
    const working = await serve();
    const admin = adminOfAll([await serve(respond), working]);
    await expect(admin.topics.skipMessages("t", "s", 1)).rejects.toThrow(/failed/);
    expect(working.requests).toEqual([]);
    await admin.topics.skipMessages("t", "s", 1);
    expect(working.requests).toHaveLength(1);
  });

  it("does not repeat a change whose TLS response is damaged", async () => {
    const pem = (name: string): Buffer =>
      readFileSync(new URL(`../../client/test/connection/certificates/${name}`, import.meta.url));
    let connection: Socket | undefined;
    let requests = 0;
    const server = createServer({ cert: pem("localhost.pem"), key: pem("localhost.key") }, () => {
      requests++;
      connection?.end("not a TLS record");
    });
    server.on("connection", (socket: Socket) => {
      connection = socket;
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const { port } = server.address() as AddressInfo;
    const hosts = ["localhost", "127.0.0.1"].map((host) => ({ url: `https://${host}:${port}` }));
    const admin = adminOfAll(hosts, { tls: { ca: pem("ca.pem").toString() } });
    await expect(admin.topics.skipMessages("t", "s", 1)).rejects.toMatchObject({
      code: "TLS",
      message: expect.stringContaining("https://localhost"),
    });
    expect(requests).toBe(1);
  });

  it("uses the next host after a timeout", async () => {
    const working = await serve(never);
    const admin = adminOfAll([await serve(never), working], { operationTimeoutMs: 20 });
    await expect(admin.tenants.getTenants()).rejects.toMatchObject({ code: "TIMEOUT" });
    await expect(admin.tenants.getTenants()).rejects.toThrow(`at ${new URL(working.url).host}`);
  });

  it("rejects once every host has failed", async () => {
    await expect(adminOfAll([stopped(1), stopped(2)]).tenants.getTenants()).rejects.toMatchObject({
      code: "CONNECT",
      message: expect.stringContaining("ECONNREFUSED"),
    });
  });
});

it("reuses a connection, and closes it before the server would", async () => {
  const { url, server } = await serve((response) => response.writeHead(204, { "keep-alive": "timeout=2" }).end());
  server.keepAliveTimeout = 0;
  const sockets: Socket[] = [];
  server.on("connection", (socket) => void sockets.push(socket));
  const admin = adminOf(url);
  for (let round = 0; round < 2; round++) await admin.topics.delete("t");
  expect(sockets).toHaveLength(1);
  await Promise.all(sockets.map((socket) => once(socket, "end")));
});

it("asks for the token on every request, and keeps it out of errors and logs", async () => {
  const { url, requests } = await serve(reply(401, "Authentication required"));
  const admin = adminOf(url, { authentication: new TokenAuthentication(() => `secret-${requests.length}`) });
  const attempt = (): Promise<unknown> => admin.tenants.getTenants().catch((error: unknown) => error);
  const errors = [await attempt(), await attempt()];
  expect(requests.map(({ headers }) => headers.authorization)).toEqual(["Bearer secret-0", "Bearer secret-1"]);
  expect(inspect([errors, admin], { depth: 10 })).not.toContain("secret");
});
