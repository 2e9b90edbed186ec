// @module-tag long
// The changelog's steps for idempotent routes, with the real routes of 0.2.0 on the same store.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import * as current from "@pulsewire/express";
import express from "express";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { buildRelease } from "../../src/run/build-release.ts";

const TTL_MS = 86_400_000;
const broker = useEmbeddedBroker({ beforeAll, afterAll });
const scope = (request: express.Request) => request.get("X-User");
const withId = { body: ({ body }: express.Request) => ({ ...body, id: randomUUID() }) };
let older: typeof current;

beforeAll(async () => {
  const root = buildRelease("23b139fd", ["protocol", "client", "gateway", "express"]);
  older = await import(pathToFileURL(join(root, "packages/express/dist/esm/index.js")).href);
}, 300_000);

function openShop(route: object = {}) {
  const topic = broker.topic();
  const rows = new Map<string, { readonly record: current.IdempotencyRecord; readonly untilMs: number }>();
  let nowMs = 0;
  const store: current.IdempotencyStore = {
    add: async (key, record, ttlMs) => {
      const row = rows.get(key);
      return row !== undefined && row.untilMs > nowMs ? row.record : void (await store.set(key, record, ttlMs));
    },
    set: async (key, record, ttlMs) => void rows.set(key, { record, untilMs: nowMs + ttlMs }),
    delete: async (key) => void rows.delete(key),
  };

  async function deploy({ createPulsar }: typeof current, options: Partial<current.IdempotencyOptions>) {
    const pulsar = createPulsar({ serviceUrl: broker.serviceUrl, connectTimeoutMs: 30_000 });
    const idempotency = { ...options, store } as current.IdempotencyOptions;
    const app = express().post("/", express.json(), pulsar.publish({ topic, idempotency, ...route }));
    const server = app.listen(0, "127.0.0.1");
    onTestFinished(pulsar.gracefulShutdown(server, { signals: [] }));
    await once(server, "listening");
    return async (key: string, user = "ada"): Promise<number | "replay"> => {
      const { status, headers } = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, {
        method: "POST",
        headers: { "Content-Type": "application/json", "Idempotency-Key": key, "X-User": user },
        body: '{"apples":4}',
      });
      return headers.has("idempotent-replayed") ? "replay" : status;
    };
  }

  const wait = (ms: number): void => {
    nowMs += ms;
  };
  return { deploy, wait, stored: async () => (await broker.topics.get(topic).messages()).length };
}

it("stores no retry twice if 0.2.0 has had a scope for one ttlMs", async () => {
  const { deploy, wait, stored } = openShop();
  expect(await (await deploy(older, {}))("before")).toBe(202);
  const scoped = await deploy(older, { scope });
  wait(TTL_MS - 1);
  expect([await scoped("before"), await scoped("after")]).toEqual(["replay", 202]);
  wait(1);
  const upgraded = await deploy(current, { match: "request", scope });
  expect([await upgraded("after"), await stored()]).toEqual(["replay", 2]);
  expect(await upgraded("after", "bob")).toBe(202);
});

it("stores a retry twice without that step, or if it also adds match", async () => {
  const { deploy } = openShop();
  const unscoped = await deploy(older, {});
  for (const release of [current, older]) {
    const key = randomUUID();
    expect([await unscoped(key), await (await deploy(release, { match: "request", scope }))(key)]).toEqual([202, 202]);
  }
});

it.each([undefined, "request"] as const)("replays both ways beside 0.2.0 whose match is %s", async (match) => {
  const { deploy, stored } = openShop(withId);
  const before = await deploy(older, { scope, ...(match && { match }) });
  const after = await deploy(current, { match: "request", scope });
  expect([await before("k"), await after("k"), await after("l"), await before("l")]).toEqual([
    202,
    "replay",
    202,
    "replay",
  ]);
  expect(await stored()).toBe(2);
});
