// `pnpm simulate-requests SEEDS [--older] [--frames]`. It replaces the timers and sockets of its process.
// biome-ignore-all assist/source/organizeImports: the timers must be replaced first
import { remoteClock, runOnVirtualTime } from "./virtual-time.ts";
import { resetNetwork } from "./memory-network.ts";
import "./seeded-crypto.ts";
import { parseArgs } from "node:util";
import { NestFactory } from "@nestjs/core";
import { EmbeddedBroker } from "@pulsewire/broker";
import type { FaultProxy } from "../fault-proxy/fault-proxy.ts";
import { pass } from "../fault-proxy/frame-hook.ts";
import { seededRandom } from "../fault-proxy/random-faults.ts";
import type { History, Process } from "../requests/history.ts";
import { loadOlderRelease } from "../requests/releases.ts";
import { runScenario } from "../requests/run-scenario.ts";
import type { Scenario } from "../requests/scenario.ts";
import { Report, scenariosOf } from "../requests/seeds.ts";

const { values: flags, positionals } = parseArgs({
  options: { older: { type: "boolean" }, frames: { type: "boolean" } },
  allowPositionals: true,
});
const olderRelease = flags.older ? await loadOlderRelease() : undefined;
// Nest loads modules on first use. That takes real time, which a scenario must never wait for.
await (await NestFactory.createMicroservice(class {}, { logger: false })).init();

// Most errors are expected, and their stacks are slow to build.
if (!flags.frames) Error.stackTraceLimit = 0;

function printFrames({ name }: Process, network: FaultProxy): void {
  network.onFrame(({ command: { type, body }, bytes, payloadStart }) => {
    const fields = JSON.stringify(body, (_, value) => (typeof value === "bigint" ? Number(value) : value));
    const payload = bytes.toString("latin1", payloadStart).replace(/[^ -~]+/g, " ");
    process.stdout.write(`${performance.now().toFixed(1)} ${name} ${type} ${fields} ${payload}\n`);
    return pass;
  });
}

async function simulate(scenario: Scenario): Promise<History> {
  const { seed, batchIndexAckEnabled } = scenario;
  resetNetwork(seededRandom(seed + 1));
  Math.random = seededRandom(seed + 2);
  let history: History = { calls: [], disruptions: [] };
  const run = async (): Promise<void> => {
    await using broker = await EmbeddedBroker.start({ clock: remoteClock, config: { batchIndexAckEnabled } });
    history = await runScenario(scenario, {
      serviceUrl: broker.serviceUrl,
      namespace: "public/default",
      olderRelease,
      toleranceMs: 50,
      createPartitionedTopic: (topic, partitions) => broker.createPartitionedTopic(topic, partitions),
      // The topic of a crashed caller may be gone.
      unload: (topic) => broker.unload(topic).catch(() => {}),
      restart: (options) => broker.restart(options),
      ...(flags.frames && { onStart: printFrames }),
    });
  };
  await runOnVirtualTime(run, () => {});
  return history;
}

const report = new Report();
for (const scenario of scenariosOf(positionals[0] ?? "0-999")) await report.add(scenario, simulate(scenario));
report.print();
