import { LookupType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { AlreadyClosedError } from "../../src/errors.ts";
import { reactions } from "../util/manual-clock.ts";
import { LookupFixture } from "./lookup-fixture.ts";

const found = { response: LookupType.Connect, brokerServiceUrl: "pulsar://b1:6650" };

it.each(["lookup", "partitions"] as const)("dials again after %s() gets ServiceNotReady", async (method) => {
  const fixture = new LookupFixture();
  const { broker, lookup } = fixture;
  const notReady = { error: ServerError.ServiceNotReady };
  fixture.onLookup = () => (broker.peers.length === 1 ? notReady : found);
  fixture.onPartitions = () => (broker.peers.length === 1 ? notReady : { response: 0 });
  await expect(lookup[method]("t")).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  await lookup[method]("t");
  expect(broker.peers.map(({ isDestroyed }) => isDestroyed)).toEqual([true, false]);
});

it.each(["MetadataError", "UnknownError"] as const)("tries each host once after %s", async (serverError) => {
  const fixture = new LookupFixture({ hosts: ["a", "b"] });
  const failed = { response: LookupType.Failed, error: ServerError[serverError] };
  fixture.onLookup = (host) => (host === "a" ? failed : found);
  expect(await fixture.lookup.lookup("t")).toMatchObject({ logical: { host: "b1" } });
  fixture.onLookup = () => failed;
  await expect(fixture.lookup.lookup("t")).rejects.toMatchObject({ serverError });
  expect(fixture.broker.peers.map((peer) => peer.commands("LOOKUP").length)).toEqual([2, 2]);
});

it.each(["answered", "closed"])("lets a pending lookup be %s after another gets ServiceNotReady", async (end) => {
  const fixture = new LookupFixture();
  const { broker, lookup } = fixture;
  fixture.onLookup = (_, { topic }) => ({ moving: { error: ServerError.ServiceNotReady }, later: found })[topic];
  const slow = lookup.lookup("slow").catch((error: unknown) => error);
  await expect(lookup.lookup("moving")).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  const first = broker.peer;
  await lookup.lookup("later");
  expect(broker.peers.map(({ isDestroyed }) => isDestroyed)).toEqual([false, false]);
  if (end === "answered") first.send("LOOKUP_RESPONSE", { requestId: 0, ...found });
  else fixture.link.close(new AlreadyClosedError("closed"));
  expect(await slow).toMatchObject(end === "answered" ? { logical: { host: "b1" } } : { code: "ALREADY_CLOSED" });
  expect(first.isDestroyed).toBe(true);
});

it("limits the rate of new connections to a proxy without brokers, and warns once", async () => {
  const fixture = new LookupFixture();
  fixture.onLookup = () => ({ error: ServerError.ServiceNotReady, message: "Connection refused" });
  for (let elapsedMs = 0; elapsedMs < 5000; elapsedMs += 10) {
    fixture.lookup.lookup("t").catch(() => {});
    await reactions();
    await fixture.clock.advance(10);
  }
  expect(fixture.broker.peers.length).toBeLessThanOrEqual(21);
  expect(fixture.warnings).toEqual([expect.stringMatching(/Connection refused.*check the brokers behind it/)]);
});

it("does not warn of an outage that a lookup has since disproved", async () => {
  const fixture = new LookupFixture();
  fixture.onLookup = (_, { topic }) => (topic === "moving" ? { error: ServerError.ServiceNotReady } : found);
  await expect(fixture.lookup.lookup("moving")).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  await fixture.lookup.lookup("t");
  await fixture.clock.advance(10_000);
  await expect(fixture.lookup.lookup("moving")).rejects.toMatchObject({ code: "SERVICE_NOT_READY" });
  expect(fixture.warnings).toEqual([]);
});
