import { LookupType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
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
