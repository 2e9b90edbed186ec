// Runs scenarios with both releases on a running broker. The parent process restarts the broker on request.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarAdmin } from "@pulsewire/admin";
import { loadOlderRelease } from "./releases.ts";
import { runScenario } from "./run-scenario.ts";
import { type Scenario, stopsBroker } from "./scenario.ts";
import { Report, scenariosOf } from "./seeds.ts";

const [serviceUrl = "", adminUrl = "", seeds = ""] = process.argv.slice(2);
const admin = new PulsarAdmin({ serviceUrl: adminUrl });
const olderRelease = await loadOlderRelease();
const report = new Report();

async function run(scenario: Scenario): Promise<void> {
  const namespace = `public/seed-${scenario.seed}`;
  await admin.namespaces.createNamespace(namespace);
  const result = runScenario(scenario, {
    serviceUrl,
    namespace,
    olderRelease,
    toleranceMs: 2000,
    createPartitionedTopic: (topic, partitions) => admin.topics.createPartitionedTopic(topic, partitions),
    unload: (topic) => admin.topics.unload(topic),
    restart(options) {
      process.send?.(options);
      return once(process, "message");
    },
  });
  await report.add(scenario, result);
}

const scenarios = scenariosOf(seeds);
for (const scenario of scenarios.filter(stopsBroker)) await run(scenario);
// The others mostly wait, so they overlap.
const others = scenarios.filter((scenario) => !stopsBroker(scenario));
await Promise.all(others.map((scenario, index) => sleep(3000 * index).then(() => run(scenario))));
report.print();
