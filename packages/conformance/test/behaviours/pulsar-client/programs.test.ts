import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { runProgram } from "../../../src/pulsar-client/run-program.ts";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const values = Array.from({ length: 10 }, (_, index) => `{"n":${index}}`);

onEachBroker("programs written for the official client", (behaviour) => {
  behaviour("publish, consume, listen, read and exit on their own", async ({ broker, signal, topic }) => {
    const run = (name: string) => runProgram(name, { SERVICE_URL: broker.serviceUrl, TOPIC: topic }, signal);
    expect(await run("producer.cjs")).toEqual(["sent"]);
    const [consumed, listened, read, readByListener] = await Promise.all(
      ["consumer.cjs", "consumer-listener.cjs", "reader.cjs", "reader-listener.cjs"].map(run),
    );
    expect(consumed).toEqual(values.map((value) => `${value} producer.cjs`));
    expect(listened).toEqual(values);
    expect(read).toEqual(values);
    expect(readByListener).toEqual(values.map((value) => `${value} true`));
  });

  behaviour("encrypt with key files", async (context) => {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-keys-"));
    context.onEnd(() => rm(folder, { recursive: true }));
    const [PUBLIC_KEY, PRIVATE_KEY] = [join(folder, "public.pem"), join(folder, "private.pem")];
    const { publicKey, privateKey } = createRsaKeyPair();
    await Promise.all([writeFile(PUBLIC_KEY, publicKey), writeFile(PRIVATE_KEY, privateKey)]);
    const env = { SERVICE_URL: context.broker.serviceUrl, TOPIC: context.topic, PUBLIC_KEY, PRIVATE_KEY };
    expect(await runProgram("encryption.cjs", env, context.signal)).toEqual(["a secret encryption-key", "a secret"]);
  });
});
