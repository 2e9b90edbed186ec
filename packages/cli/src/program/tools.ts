import type { Command } from "commander";
import { DRY_RUN, duration, oneOf, positiveInteger } from "../arguments.ts";
import { define, group, SUBSCRIPTION_TYPE } from "./define.ts";

export function addToolCommands(program: Command): void {
  define(program, "doctor [topic]", "check the connection step by step, and say what to change", {
    run: async () => (await import("../commands/doctor.ts")).doctor,
    examples: ["doctor", "doctor orders --config client.conf"],
    notes: `
With a topic, it briefly attaches a consumer and a producer, and reports whether
the role may produce, consume or both. One of the two is enough to pass. It also
reports missing partitions, and fails if the two URLs name different clusters.
It publishes nothing, and creates no persistent topic, partition or durable
subscription.

It warns of policies that delete waiting messages, retries or dead letters. It
reads those of the topic, of its retry and dead letter topics with default names,
and of its namespace (without a topic, public/default). That needs a tenant
admin, and some of the broker's defaults need a superuser.`,
  });

  const perf = group(program, "perf", "measure throughput and latency");
  const load = () => import("../commands/perf.ts");
  const produce = define(perf, "produce <topic>", "publish, and measure the time to each receipt", {
    run: async () => (await load()).produce,
    examples: ["perf produce load --duration 30s", "perf produce load --rate 1000 --size 100"],
  })
    .option("-r, --rate <n>", "messages per second (default: unlimited)", positiveInteger)
    .option("--size <bytes>", "payload size", positiveInteger, 1024)
    .option("--max-pending <n>", "messages that may await a receipt", positiveInteger, 1000)
    .option("--compression <type>", "LZ4, ZLIB, ZSTD or SNAPPY", oneOf("NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"))
    .option("--no-batch", "send each message on its own");
  const consume = define(perf, "consume <topic>", "consume, and measure the time since each message was published", {
    run: async () => (await load()).consume,
    examples: ["perf consume load --duration 30s", "perf consume load --from earliest --count 100000"],
    notes: `
Latency is in whole milliseconds, and includes any difference between the two
clocks. If --subscription exists or cannot be checked, the command asks first,
or needs --yes in a script. Otherwise it creates the subscription and says so.
The total counts the discarded messages.`,
  })
    .option(
      "-s, --subscription <name>",
      "a durable subscription, whose messages it discards (default: a temporary one)",
    )
    .option(...DRY_RUN)
    .option("-t, --type <type>", "Exclusive (default), Failover, Shared or Key_Shared", SUBSCRIPTION_TYPE)
    .option(
      "--from <end>",
      "where a new subscription starts: earliest or latest (default)",
      oneOf("Earliest", "Latest"),
    );
  for (const command of [produce, consume]) {
    command
      .option("-n, --count <n>", "stop after this many messages", positiveInteger)
      .option("-d, --duration <duration>", "stop after this time, such as 30s", duration)
      .option("--interval <duration>", "time between reports (default: 5s)", duration);
  }

  const servers = { broker: "run a broker for development and tests", gateway: "serve Pulsar's WebSocket API" };
  // main() runs these, unless a flag comes first.
  for (const [name, description] of Object.entries(servers)) {
    const command = program.command(name).description(description).allowUnknownOption().allowExcessArguments();
    command.action(() => command.error(`error: put the flags after "${name}"`));
  }
}
