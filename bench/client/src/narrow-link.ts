// Sends a burst through a narrow link with Pulsewire and with Java, and sends each failed message again.
import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient } from "@pulsewire/client";
import { startBroker } from "./broker.ts";
import { javaCommand } from "./peers.ts";

const COUNT = 3000;
const SIZE_BYTES = 1000;
const BYTES_PER_MS = 256 / 8;
const LIMIT_SECONDS = 300;
/** Loopback buffers megabytes, unlike a narrow link. Node cannot set these two options. */
const SHRINK_BUFFERS =
  "from socket import *; s = socket(fileno=3); s.setsockopt(IPPROTO_TCP, TCP_MAXSEG, 1400); s.setsockopt(SOL_SOCKET, SO_RCVBUF, 16384)";

interface Outcome {
  readonly confirmed: number;
  readonly seconds: number;
}

async function throttle(from: Socket, to: Socket): Promise<void> {
  let freeAtMs = 0;
  for await (const chunk of from as AsyncIterable<Buffer>) {
    // The allowance makes up for late timers.
    freeAtMs = Math.max(freeAtMs, performance.now() - 50) + chunk.length / BYTES_PER_MS;
    await sleep(Math.max(0, freeAtMs - performance.now()));
    to.write(chunk);
  }
}

/** Returns a service URL whose uploads are throttled. */
async function startLink(serviceUrl: string): Promise<string> {
  const { hostname, port } = new URL(serviceUrl);
  const server = createServer({ noDelay: true, highWaterMark: 4096 }, (near) => {
    const far = connect({ host: hostname, port: Number(port), noDelay: true });
    far.on("error", () => near.destroy()).pipe(near);
    const end = (): void => void far.destroy();
    throttle(near, far).then(end, end);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { fd } = Reflect.get(server, "_handle") as { readonly fd: number };
  execFileSync("python3", ["-c", SHRINK_BUFFERS], { stdio: ["ignore", "ignore", "inherit", fd] });
  return `pulsar://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function pulsewire(serviceUrl: string, topic: string): Promise<Outcome> {
  const producer = await new PulsarClient({ serviceUrl }).createProducer({ topic });
  const value = new Uint8Array(SIZE_BYTES);
  let confirmed = 0;
  const sendUntilConfirmed = async (): Promise<void> => {
    while ((await producer.send({ value }).catch(() => undefined)) === undefined) await sleep(1000);
    confirmed += 1;
  };
  const startMs = performance.now();
  await Promise.race([Promise.all(Array.from({ length: COUNT }, sendUntilConfirmed)), sleep(1000 * LIMIT_SECONDS)]);
  return { confirmed, seconds: Math.round((performance.now() - startMs) / 1000) };
}

async function java(serviceUrl: string, topic: string): Promise<Outcome> {
  const numbers = [COUNT, SIZE_BYTES, LIMIT_SECONDS].map(String);
  const { stdout } = await promisify(execFile)(javaFile, [...javaArguments, serviceUrl, topic, ...numbers]);
  return JSON.parse(stdout.slice(stdout.lastIndexOf("{"))) as Outcome;
}

const [javaFile, ...javaArguments] = await javaCommand("NarrowLink");
const broker = await startBroker();
const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
// The link is the only bottleneck, so the clients run side by side, each on its own.
const rows = Object.entries({ pulsewire, java }).map(async ([client, run]) => {
  const outcome = await run(await startLink(broker.serviceUrl), client);
  return { client, ...outcome, stored: (await admin.topics.getStats(client)).msgInCounter };
});
console.table(await Promise.all(rows));
await broker.close();
process.exit(0);
