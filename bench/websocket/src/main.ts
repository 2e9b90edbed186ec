// Compares the gateway and the embedded broker with Apache Pulsar's WebSocket service.
import { publishResults } from "@pulsewire/bench-client/results";
import { WarmUp } from "@pulsewire/bench-client/warm-up";
import { parsePlan } from "./arguments.ts";
import { startLoad } from "./load.ts";
import { startServices } from "./services.ts";
import { compare, renderRow, type Side } from "./turns.ts";

const plan = parsePlan(process.argv.slice(2));
const warmUp = new WarmUp(plan.warmUpSeconds);
const lines = [
  "| Case | Apache Pulsar, k msg/s | Gateway + Apache Pulsar | Ratio | Embedded broker | Ratio | CPU seconds per million |",
  `| --- |${" ---: |".repeat(6)}`,
];
const { services, close } = await startServices();
try {
  for (const load of plan.loads) {
    const sides = services.map(
      (service): Side => ({
        name: service.name,
        service,
        pids: service.pids,
        start: (topic, subscription) => startLoad(load, service, topic, subscription),
      }),
    );
    lines.push(renderRow(load, await compare(load, sides, plan, warmUp)));
  }
} finally {
  await close();
}
lines.push(...warmUp.notes());
await publishResults(new URL("../README.md", import.meta.url), "gateway", lines.join("\n"), plan.write);
