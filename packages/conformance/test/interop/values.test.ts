// @module-tag long
import { Schema } from "@pulsewire/client";
import { expect, inject } from "vitest";
import { exchangedValues } from "../../src/interop/exchanged-values.ts";
import type { PeerName } from "../../src/interop/prepare-peers.ts";
import { withPeer } from "../../src/interop/with-peer.ts";
import { compact } from "../../src/suite/compact.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { receive } from "../../src/suite/receiving.ts";

const TIMEOUT_MS = 20_000;

/** The schemas tested with each peer. */
const schemasOf: Readonly<Record<PeerName, readonly string[]>> = {
  java: exchangedValues.map(({ name }) => name),
  python: ["STRING", "JSON", "AVRO", "PROTOBUF_NATIVE"],
  go: ["PROTOBUF", "PROTOBUF_NATIVE"],
  rust: [],
};

/** Normalizes a value: Avro records are class instances, and Java omits null fields from JSON. */
const plain = (value: unknown, name: string): unknown => {
  if (typeof value !== "object" || value === null || value instanceof Date) return value;
  return structuredClone(name === "JSON" ? { host: null, ...value } : { ...value });
};

for (const state of inject("peers")) {
  const names = schemasOf[state.name];
  if (names.length === 0) continue;
  withPeer(state.name, `values exchanged with the ${state.name} client`, (behaviour, peer) => {
    for (const { name, schema, values, isSelfDescribing } of exchangedValues.filter((each) =>
      names.includes(each.name),
    )) {
      const ours = values.map((value) => value.ours);
      const theirs = values.map((value) => value.theirs);

      behaviour(`the peer decodes our ${name} values`, async ({ connect, topic }) => {
        const producer = await connect().createProducer({ topic, schema });
        await Promise.all(ours.map((value) => producer.send({ value })));
        const request = { topic, subscription: "s", schema: name, count: ours.length, timeoutMs: TIMEOUT_MS };
        expect(await peer().receiveValues(request)).toEqual(theirs);
      });

      // The Go peer only receives values.
      if (state.name === "go") continue;
      behaviour(`we decode the peer's ${name} values`, async ({ connect, topic }) => {
        await peer().produceValues(topic, name, theirs);
        const client = connect();
        const earliest = { topic, subscriptionInitialPosition: "Earliest" } as const;
        const consumer = await client.subscribe({ ...earliest, subscription: "s", schema });
        expect((await receive(consumer, ours.length)).map(({ value }) => plain(value, name))).toEqual(ours);
        const any = await client.subscribe({ ...earliest, subscription: "any", schema: Schema.autoConsume });
        const records = await receive(any, ours.length);
        if (isSelfDescribing) expect(records.map(({ value }) => plain(value?.value, name))).toEqual(ours);
        else expect(() => records[0]?.value).toThrow(`cannot decode ${name} values`);
      });
    }

    if (state.name !== "java") return;
    behaviour("the peer's table keeps a Protobuf value that has only defaults", async ({ connect, topic, admin }) => {
      const { schema, values = [] } = exchangedValues.find(({ name }) => name === "PROTOBUF_NATIVE") ?? {};
      const [set, zero] = values.map(({ ours }) => ours);
      const client = connect();
      await keepMessages(client, topic);
      const producer = await client.createProducer({ topic, schema });
      for (const key of ["zero", "deleted"]) await producer.send({ key, value: set });
      await producer.send({ key: "zero", value: zero });
      await producer.send({ key: "deleted", value: null });
      expect([...(await peer().readTable(topic)).keys()]).toEqual(["zero"]);
      await compact(admin, topic);
      expect([...(await peer().readTable(topic)).keys()]).toEqual(["zero"]);
      const request = { topic, subscription: "s", schema: "AUTO_CONSUME", count: 3, timeoutMs: TIMEOUT_MS };
      expect((await peer().receiveValues(request))[2]).toEqual({ seconds: "0", nanos: "0" });
    });

    behaviour("the peer decodes our values with AUTO_CONSUME", async ({ connect, newTopic }) => {
      const client = connect();
      const request = { subscription: "s", schema: "AUTO_CONSUME", count: 1, timeoutMs: TIMEOUT_MS };
      const first = async (name: string): Promise<unknown> => {
        const topic = newTopic();
        const exchanged = exchangedValues.find((each) => each.name === name);
        const producer = await client.createProducer({ topic, schema: exchanged?.schema });
        await producer.send({ value: exchanged?.values[0]?.ours });
        return (await peer().receiveValues({ ...request, topic }))[0];
      };
      expect(await first("AVRO")).toMatchObject({ value: "9007199254740993" });
      expect(await first("PROTOBUF_NATIVE")).toMatchObject({ seconds: "9007199254740993" });
      expect(await first("INT64")).toBe("-9223372036854775808");
    });
  });
}
