import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { connect } from "node:tls";
import { PulsarAdmin } from "@pulsewire/admin";
import { afterAll, beforeAll, expect } from "vitest";
import { createAdmin, quickStart, type Standalone, startStandalone } from "../../src/index.ts";
import { it } from "./with-java.ts";

let pulsar: Standalone;
beforeAll(async () => {
  pulsar = await startStandalone({ ...quickStart, tls: { authenticate: true }, auth: true });
});
afterAll(async () => await pulsar?.close());

it("accepts only valid tokens", async () => {
  const status = async (token: string | undefined): Promise<unknown> =>
    await createAdmin(pulsar.adminUrl, token)
      .brokers.getActiveBrokers()
      .then(
        () => 200,
        (error: unknown) => (error as { readonly status: number }).status,
      );
  expect(await status(undefined)).toBe(401);
  expect(await status(pulsar.token("somebody", { expiresInMs: -60_000 }))).toBe(401);
  expect(await status(pulsar.token("somebody", { expiresInMs: 60_000 }))).toBe(200);
  expect(await status(pulsar.adminToken)).toBe(200);
});

it("presents a CA-signed certificate on the binary TLS port", async () => {
  const url = new URL(pulsar.serviceUrlTls?.replace("pulsar+ssl", "https") ?? "");
  const ca = await readFile(pulsar.tls?.caFile ?? "");
  const socket = connect({ host: url.hostname, port: Number(url.port), ca });
  await once(socket, "secureConnect");
  expect(socket.authorized).toBe(true);
  socket.destroy();
});

it("accepts a client certificate instead of a token for admin requests", async () => {
  const files = pulsar.tls?.clients["admin"];
  const tls = { ca: pulsar.tls?.caFile, cert: files?.certFile, key: files?.keyFile };
  await using admin = new PulsarAdmin({ serviceUrl: pulsar.adminUrlTls ?? "", tls });
  expect(await admin.clusters.getClusters()).toEqual(["standalone"]);
});
