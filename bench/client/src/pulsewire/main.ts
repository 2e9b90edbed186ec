import { PulsarClient } from "@pulsewire/client";
import type { Job, Outcome } from "../job.ts";
import { consume, produce, roundTrip, sendAndReceive } from "./jobs.ts";

// Benchmarks the Pulsewire client. Takes a JSON job as its argument and prints the result as JSON.
const job = JSON.parse(process.argv[2] ?? "{}") as Job;
await using client = new PulsarClient({ serviceUrl: job.serviceUrl });
console.log(JSON.stringify(await run()));

function run(): Promise<Outcome> {
  switch (job.kind) {
    case "produce":
      return produce(client, job);
    case "consume":
      return consume(client, job);
    case "round-trip":
      return roundTrip(client, job);
    case "latency":
      return sendAndReceive(client, job);
  }
}
