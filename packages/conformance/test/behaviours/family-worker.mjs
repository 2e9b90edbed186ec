// A worker of a family that prints each finished job. Every fifth job fails twice, and the tenant "dead" always fails.
import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { z } from "zod";

const [serviceUrl, name] = process.argv.slice(2);
const validator = z.object({ tenant: z.string(), id: z.int() });
const client = new PulsarClient({ serviceUrl, logger: { debug() {}, info() {}, warn() {}, error() {} } });
process.on("SIGTERM", () => void client.close());

await client.createWorker({
  topic: defineTopic({ name, validator, topicPer: { of: (job) => job.tenant, subscription: "s" } }),
  retry: { maxAttempts: 3, minDelayMs: 100 },
  handler: async ({ tenant, id }, { attempt }) => {
    await sleep(20);
    if (tenant === "dead" || (id % 5 === 0 && attempt < 3)) throw new Error("the endpoint is down");
    writeSync(1, `${tenant}/${id}\n`);
  },
});
