// @module-tag long
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Controller } from "@nestjs/common";
import { namespacePath } from "@pulsewire/admin";
import { type CryptoKeyReader, MemoryCryptoKeyReader, PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { systemClock } from "@pulsewire/protocol/internal";
import { firstValueFrom, interval, lastValueFrom, type Observable, take } from "rxjs";
import { expect } from "vitest";
import { cliJson } from "../../src/cli/run-cli.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createCurveKeyPair, createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { connectNestClient, squaresController, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { SOON } from "./worker-instances.ts";

type Context = BehaviourContext<BehaviourBroker>;
type KeyName = keyof typeof pairs;

const PROGRAM = fileURLToPath(new URL("crashing-worker.mjs", import.meta.url));
const pairs = { alice: createRsaKeyPair(), bob: createCurveKeyPair() };
/** Longer than a test's timeout, so a refusal must not be retried. */
const NO_TIMEOUT = { operationTimeoutMs: 600_000 };
const REFUSAL = { code: "BROKER_METADATA", message: expect.stringContaining("without encryptionRequired") };

/** Like a secret store, it needs a key's version, and throws for an unknown key. */
function privateKeyOf(name: KeyName): CryptoKeyReader {
  return {
    getPublicKey: () => undefined,
    async getPrivateKey(wanted, { version }) {
      if (wanted !== name || version !== "7") throw new Error("no such secret");
      return { key: pairs[name].privateKey };
    },
  };
}

function encryptedFor(...encryptionKeys: KeyName[]) {
  const cryptoKeyReader: CryptoKeyReader = {
    getPublicKey: (name) => ({ key: pairs[name as KeyName].publicKey, metadata: { version: "7" } }),
    getPrivateKey: () => undefined,
  };
  return { encryptionKeys, cryptoKeyReader, schema: Schema.string };
}

function requireEncryption({ admin, namespace }: Context, body = true): Promise<unknown> {
  return admin.request("POST", `${namespacePath(namespace)}/encryptionRequired`, { body });
}

async function otherNamespace({ admin, namespace }: Context): Promise<string> {
  await admin.namespaces.createNamespace(`${namespace}-plain`);
  return `${namespace}-plain`;
}

function recordingLogger() {
  const lines: string[] = [];
  const record = (text: string): void => void lines.push(text);
  return { lines, logger: { debug() {}, info() {}, warn: record, error: record } };
}

const quiet = { logger: recordingLogger().logger };
const crashTopicOf = ({ namespace }: Context): string => `persistent://${namespace}/pulsewire-crashes-s`;

function startWorker(client: PulsarClient, topic: string, name: KeyName | undefined, handler = (_: string) => {}) {
  const consumer = { cryptoKeyReader: name && privateKeyOf(name) };
  return client.createWorker({ topic, subscription: "s", schema: Schema.string, maxCrashes: 3, consumer, handler });
}

/** Returns the records that are published from now on, and that a holder of the key can read. */
async function followRecords(context: Context, name: KeyName) {
  const records: { readonly marks: string[]; readonly keys: string[] }[] = [];
  await context.connect(quiet).createReader({
    topic: crashTopicOf(context),
    startMessageId: "latest",
    cryptoKeyReader: privateKeyOf(name),
    readerListener: ({ data, encryptionContext }) =>
      void records.push({ marks: JSON.parse(String(data)).marks, keys: [...(encryptionContext?.keys.keys() ?? [])] }),
  });
  return records;
}

/** Runs a process with Bob's key until it crashes, or the backlog is empty. Returns whether it crashed. */
async function crashes(context: Context, kind: string): Promise<boolean> {
  const { topic, broker } = context;
  const settings = { kind, serviceUrl: broker.serviceUrl, topic, privateKeys: { bob: pairs.bob.privateKey } };
  const child = spawn(process.execPath, [PROGRAM, JSON.stringify(settings)], { stdio: "ignore", timeout: 50_000 });
  const closed = once(child, "close");
  const hasEnded = (): boolean => (child.exitCode ?? child.signalCode) !== null;
  while (!hasEnded() && (await backlogOf(context, topic, "s")) !== 0) await sleep(100);
  const hasCrashed = hasEnded();
  child.kill("SIGKILL");
  await closed;
  return hasCrashed;
}

async function sendPoison(context: Context) {
  const { topic, connect, admin } = context;
  await requireEncryption(context);
  await admin.topics.createSubscription(topic, "s", "earliest");
  await (await connect().createProducer({ topic, ...encryptedFor("alice", "bob") })).send({ value: "!" });
  const cryptoKeyReader = new MemoryCryptoKeyReader({ privateKeys: { alice: pairs.alice.privateKey } });
  return connect().subscribe({ topic: `${topic}-s-DLQ`, subscription: "s", cryptoKeyReader });
}

onEachBroker("maxCrashes where encryption is required", (behaviour) => {
  for (const kind of ["worker", "nest"]) {
    behaviour(
      `dead-letters a message that ends its process, with one of its private keys (${kind})`,
      async (context) => {
        const deadLetters = await sendPoison(context);
        const results: boolean[] = [];
        for (let count = 0; count < 4; count++) results.push(await crashes(context, kind));
        expect(results).toEqual([true, true, true, false]);
        const { data, properties } = await deadLetters.receive();
        expect([String(data), properties["pw-reason"]]).toEqual([
          "!",
          expect.stringContaining("the message is encrypted"),
        ]);
      },
    );
  }

  behaviour("counts the earlier crashes for a handler that starts after one with another key", async (context) => {
    const deadLetters = await sendPoison(context);
    for (let count = 0; count < 3; count++) await crashes(context, "worker");
    const client = context.connect(quiet);
    await startWorker(client, context.newTopic(), "alice");
    const handled: string[] = [];
    await startWorker(client, context.topic, "bob", (value) => void handled.push(value));
    await expect.poll(() => backlogOf(context, context.topic, "s"), SOON).toBe(0);
    expect(handled).toEqual([]);
    expect(String((await deadLetters.receive()).data)).toBe("!");
  });

  behaviour("encrypts a record for the keys of all handlers, and withdraws it when they close", async (context) => {
    await requireEncryption(context);
    const records = await followRecords(context, "bob");
    const { lines, logger } = recordingLogger();
    const client = context.connect({ logger });
    const workers = [];
    for (const name of ["alice", "bob"] as const) {
      const topic = context.newTopic();
      const handled: string[] = [];
      workers.push(await startWorker(client, topic, name, (value) => void handled.push(value)));
      await (await client.createProducer({ topic, ...encryptedFor(name) })).send({ value: "a" });
      await expect.poll(() => handled, SOON).toEqual(["a"]);
    }
    for (const worker of workers) await worker.close();
    await expect.poll(() => records.at(-1)?.marks, SOON).toEqual([]);
    expect(records[0]).toEqual({ marks: [expect.stringContaining("|held")], keys: ["alice", "bob"] });
    expect(lines).toEqual([]);
  });

  behaviour("writes plain records until the policy is turned on, and then encrypts them", async (context) => {
    const { topic, connect } = context;
    const records = await followRecords(context, "alice");
    const { lines, logger } = recordingLogger();
    let calls = 0;
    // A retry is always recorded.
    await startWorker(connect({ logger }), topic, "alice", (value) => {
      if (value === "fails once" && ++calls === 1) throw new Error("try again");
    });
    const producer = await connect().createProducer({ topic, ...encryptedFor("alice") });
    await producer.send({ value: "a" });
    await expect.poll(() => records[0], SOON).toEqual({ marks: [expect.any(String)], keys: [] });
    await requireEncryption(context);
    await eventually(() => expect(connect().createProducer({ topic: crashTopicOf(context) })).rejects.toThrow());
    await producer.send({ value: "fails once" });
    await expect.poll(() => records, SOON).toContainEqual({ marks: [expect.any(String)], keys: ["alice"] });
    expect(lines.filter((line) => /crashes/.test(line))).toEqual([]);
  });

  behaviour("warns about a record that it cannot decrypt, deletes it, and continues", async (context) => {
    const { topic, connect, admin } = context;
    await requireEncryption(context);
    await admin.topics.createSubscription(crashTopicOf(context), "s", "earliest");
    // An old record is deleted sooner.
    const clock = Object.assign(Object.create(systemClock), { now: () => Date.now() - 60_000 });
    const other = new PulsarClient({ serviceUrl: context.broker.serviceUrl }, { clock });
    context.onEnd(() => other.close());
    const stranger = await other.createProducer({ topic: crashTopicOf(context), ...encryptedFor("bob") });
    await stranger.send({ value: "{}" });
    const { lines, logger } = recordingLogger();
    const records = await followRecords(context, "alice");
    await startWorker(connect({ logger }), topic, "alice");
    await expect.poll(() => backlogOf(context, crashTopicOf(context), "s"), SOON).toBe(0);
    await expect.poll(() => lines, SOON).toEqual([expect.stringContaining("a record cannot be decrypted")]);
    await (await connect().createProducer({ topic, ...encryptedFor("alice") })).send({ value: "a" });
    await expect.poll(() => records[0], SOON).toEqual({ marks: [expect.any(String)], keys: ["alice"] });
  });

  behaviour("handles an older plain message, and warns that it has no key for its record", async (context) => {
    const { topic, connect, admin } = context;
    await admin.topics.createSubscription(topic, "s", "earliest");
    await (await connect().createProducer({ topic, schema: Schema.string })).send({ value: "a" });
    await requireEncryption(context);
    const { lines, logger } = recordingLogger();
    await startWorker(connect({ logger }), topic, "alice");
    await expect.poll(() => backlogOf(context, topic, "s"), SOON).toBe(0);
    expect(lines).toEqual([expect.stringMatching(/cannot count crashes.*requires encryption.*received no message/)]);
  });

  behaviour("rejects a handler without a cryptoKeyReader at once", async (context) => {
    await requireEncryption(context);
    const client = context.connect(NO_TIMEOUT);
    const refusal = { code: "BROKER_METADATA", message: expect.stringMatching(/requires encryption.*Set consumer\./) };
    await expect(startWorker(client, context.topic, undefined)).rejects.toMatchObject(refusal);
    await startWorker(client, context.newTopic(), "alice");
    await expect(startWorker(client, context.topic, undefined)).rejects.toMatchObject(refusal);

    @Controller()
    class Orders {
      @PulsarEvent(context.topic, { maxCrashes: 3 })
      bill(): void {}
    }
    await expect(startNestService(context, [Orders], { client, startup: "retry" })).rejects.toThrow(/Set consumer\./);
  });
});

onEachBroker("a producer that does not encrypt", (behaviour) => {
  for (const domain of ["persistent", "non-persistent"]) {
    behaviour(`is disconnected once encryption is required, and reports why (${domain})`, async (context) => {
      const { lines, logger } = recordingLogger();
      const topic = context.topic.replace("persistent", domain);
      const producer = await context.connect({ logger }).createProducer({ topic, sendTimeoutMs: 500 });
      await requireEncryption(context);
      await expect.poll(() => lines, SOON).toContainEqual(expect.stringMatching(/is refused.*Encryption is required/));
      await expect(producer.send({ value: null })).rejects.toMatchObject({ code: "TIMEOUT", cause: REFUSAL });
    });
  }

  behaviour("keeps its pending messages until the policy is turned off again", async (context) => {
    const { lines, logger } = recordingLogger();
    const producer = await context.connect({ logger }).createProducer({ topic: context.topic });
    await requireEncryption(context);
    await expect.poll(() => lines, SOON).not.toEqual([]);
    const sent = producer.send({ value: Buffer.from("a") });
    await requireEncryption(context, false);
    expect((await sent).entry).toBe(0);
  });

  behaviour("is refused at once on a partitioned topic", async (context) => {
    await requireEncryption(context);
    await context.admin.declareTopics([{ topic: context.topic, partitions: 3 }]);
    await expect(context.connect(NO_TIMEOUT).createProducer({ topic: context.topic })).rejects.toMatchObject(REFUSAL);
  });

  behaviour("cannot store the dead letter of an older plain message", async (context) => {
    const { topic } = context;
    const client = context.connect({ ...NO_TIMEOUT, ...quiet });
    const consumer = await client.subscribe({ topic, subscription: "s", deadLetterPolicy: { maxRedeliverCount: 1 } });
    await (await client.createProducer({ topic })).send({ value: Buffer.from("a") });
    await requireEncryption(context);
    await expect(consumer.deadLetter(await consumer.receive())).rejects.toMatchObject(REFUSAL);
    expect(await backlogOf(context, topic, "s")).toBe(1);
  });

  behaviour("cannot reply, which the caller's timeout explains", async (context) => {
    await requireEncryption(context);
    const namespace = await otherNamespace(context);
    const client = context.connect({ ...NO_TIMEOUT, ...quiet });
    await startNestService(context, [squaresController("squares")], { client, namespace });
    const caller = connectNestClient(context, { client, namespace, replyTopic: context.topic, requestTimeoutMs: 2000 });
    await expect(firstValueFrom(caller.send("squares", 3))).rejects.toMatchObject({ code: "TIMEOUT", cause: REFUSAL });
  });

  behaviour("cannot send heartbeats, so the caller's later streams use none", async (context) => {
    await requireEncryption(context);
    const namespace = await otherNamespace(context);

    @Controller()
    class Streams {
      @PulsarRequest("ticks")
      ticks(): Observable<number> {
        return interval(200).pipe(take(30));
      }
    }
    const client = context.connect({ ...NO_TIMEOUT, ...quiet });
    const controlTopic = `${context.namespace}/control`;
    await startNestService(context, [Streams], { client, namespace, controlTopic });
    const caller = connectNestClient(context, { client, namespace, requestTimeoutMs: 1500 });
    await lastValueFrom(caller.send("ticks", 0)).catch(() => {});
    expect(await lastValueFrom(caller.send("ticks", 0))).toBe(29);
  });

  behaviour("lets pulsewire doctor confirm the permission to produce", async (context) => {
    await requireEncryption(context);
    await context.admin.topics.createSubscription(context.topic, "s", "earliest");
    const permission = { check: "permission", status: "ok", detail: expect.stringContaining("may produce") };
    expect(await cliJson(context, "doctor", context.topic)).toContainEqual(expect.objectContaining(permission));
  });
});
