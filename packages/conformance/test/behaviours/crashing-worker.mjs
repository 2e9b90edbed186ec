// A worker or NestJS handler that prints each value, and whose process ends on a value that starts with "!".
import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { MemoryCryptoKeyReader, PulsarClient, Schema } from "@pulsewire/client";

const { kind, serviceUrl, topic, privateKeys, ...settings } = JSON.parse(process.argv[2]);
const client = new PulsarClient({ serviceUrl });
const options = { subscription: "s", schema: Schema.string, maxCrashes: 3, concurrency: 4, ...settings };
if (privateKeys) options.consumer = { cryptoKeyReader: new MemoryCryptoKeyReader({ privateKeys }) };

async function handler(given) {
  const values = [given].flat();
  await sleep(1);
  if (values.some((value) => value.startsWith("!"))) process.kill(process.pid, "SIGKILL");
  await sleep(5);
  writeSync(1, `${values.join("\n")}\n`);
}

if (kind === "worker") await client.createWorker({ ...options, topic, handler });
else {
  const [{ Logger }, { PulsarServer }] = await Promise.all([import("@nestjs/common"), import("@pulsewire/nestjs")]);
  Logger.overrideLogger(false);
  const server = new PulsarServer({ client, subscription: "s" });
  server.addHandler(topic, handler, true, options);
  server.listen(() => {});
}
