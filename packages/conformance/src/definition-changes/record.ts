// Runs the generated changes with the client of a release. The argument is a built checkout of that release.
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { EmbeddedBroker } from "@pulsewire/broker";
import { changesOf, SUITES, type Suite } from "./changes.ts";
import { hashOf, RECORDING, type Recording } from "./last-release.ts";
import { type Version, validatorOf } from "./validators.ts";

/** Keeps the recording small. */
const DEFINITIONS_PER_SUITE = 100;

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error("usage: pnpm record-definition-changes CHECKOUT");
const load = (path: string) => import(pathToFileURL(resolve(checkout, "packages", path, "index.js")).href);
const { PulsarClient, Schema }: typeof import("@pulsewire/client") = await load("client/dist/esm");
const { defineTopic }: typeof import("@pulsewire/protocol/topics") = await load("protocol/dist/esm/definitions");

const recording: Recording = { suites: {}, definitions: {} };
for (const suite of Object.keys(SUITES) as Suite[]) {
  const broker = await EmbeddedBroker.start();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const changes = changesOf(suite);
  let started = "";
  for (const [index, [first, second]] of changes.entries()) {
    const name = randomUUID();
    const define = (version: Version) => defineTopic({ name, validator: validatorOf(version) });
    const [older, topic] = [define(first), define(second)];
    const owner = await client.createProducer({ topic: older }).catch(() => undefined);
    const consumer = await client.subscribe({ topic, subscription: "s" }).catch(() => undefined);
    const producer = await client.createProducer({ topic }).catch(() => undefined);
    started += owner ? (consumer ? 1 : 0) + (producer ? 2 : 0) : 0;
    if (owner && index < DEFINITIONS_PER_SUITE && first.library !== "zod-4.0") recordDefinition(first);
    for (const each of [owner, consumer, producer]) await each?.close();
  }
  recording.suites[suite] = { hash: hashOf(...changes.flat()), started };
  await client.close();
  await broker.close();
}
writeFileSync(RECORDING, `${JSON.stringify(recording, null, 2)}\n`);

function recordDefinition(version: Version): void {
  const definition = new TextDecoder().decode(Schema.json({ validator: validatorOf(version) }).info?.schemaData);
  const hashes = new Set(recording.definitions[definition]?.split(" ")).add(hashOf(version));
  recording.definitions[definition] = [...hashes].join(" ");
}
