import type { Command } from "commander";
import { DRY_RUN, oneOf, position, positiveInteger, wholeNumber } from "../arguments.ts";
import { define, group, POSITION, SUBSCRIPTION_TYPE } from "./define.ts";

export function addSubscriptionCommands(program: Command): void {
  const subscriptions = group(program, "subscriptions", "manage subscriptions and their backlog");
  const loadShow = () => import("../commands/subscriptions/show.ts");
  const loadLifecycle = () => import("../commands/subscriptions/lifecycle.ts");
  const loadMove = () => import("../commands/subscriptions/move.ts");
  define(subscriptions, "list <topic>", "list a topic's subscriptions", {
    run: async () => (await loadShow()).list,
    examples: ["subscriptions list orders"],
  });
  define(subscriptions, "show <topic> <subscription>", "show a subscription's statistics and consumers", {
    run: async () => (await loadShow()).show,
    examples: ["subscriptions show orders billing"],
    notes: `
Lists each partition, and each consumer once with its address.

For a durable subscription, it names the oldest unacknowledged entry, which
"read --id" prints. In JSON, that is "oldestUnacknowledged", with "topic", "id"
and "publishTime". It needs the consume permission, and is null on a scalable
topic.`,
  });
  define(subscriptions, "create <topic> <subscription>", "create a subscription, or add the partitions that it lacks", {
    run: async () => (await loadLifecycle()).create,
    examples: ["subscriptions create orders billing --from earliest"],
  })
    .option("--from <end>", "earliest or latest (default)", oneOf("earliest", "latest"))
    .option(
      "-t, --type <type>",
      "the consumers' type, which only a scalable topic stores (default: Exclusive)",
      SUBSCRIPTION_TYPE,
    );
  define(subscriptions, "delete <topic> <subscription>", "delete a subscription with its backlog", {
    run: async () => (await loadLifecycle()).remove,
    examples: ["subscriptions delete orders billing"],
    notes: `
Without --force, nothing changes while any partition has a consumer. Deleting
__compaction also deletes the compacted ledger, which table views read.`,
  })
    .option("--force", "disconnect its consumers; not possible on a scalable topic")
    .option(...DRY_RUN);
  define(subscriptions, "backlog <topic> [subscription]", "count unacknowledged entries; a batch is one entry", {
    run: async () => (await loadShow()).backlog,
    examples: ["subscriptions backlog orders", "subscriptions backlog orders billing"],
  });
  define(subscriptions, "seek <topic> <subscription>", "move a subscription back or forward", {
    run: async () => (await loadMove()).seek,
    examples: ["subscriptions seek orders billing earliest", "subscriptions seek orders billing 2h"],
    notes: `
Disconnects the consumers, and restores the acknowledged messages after the
position. It asks, or needs --yes in a script, only if it discards something.

A time without a zone is local. A message id, such as 12:7:-1, is inclusive and
selects its partition. A scalable topic cannot seek to an id, and a
non-persistent topic cannot seek at all.`,
  })
    .argument("<position>", POSITION, position)
    .option(...DRY_RUN);
  define(subscriptions, "skip <topic> <subscription>", "acknowledge the oldest entries of a backlog", {
    run: async () => (await loadMove()).skip,
    examples: ["subscriptions skip orders billing 1", "subscriptions skip orders billing 10 --partition 2 --dry-run"],
    notes: `
Skipping one entry can discard many messages, or break a chunked one. Connected
consumers still process what they have already received. It works on every
subscription type, but not on a scalable topic.`,
  })
    .argument("<entries>", "how many; a batch is one entry, and so is each chunk", positiveInteger)
    .option("--partition <n>", "the partition, which a partitioned topic requires", wholeNumber)
    .option(...DRY_RUN);
  define(subscriptions, "clear <topic> <subscription>", "acknowledge a subscription's whole backlog", {
    run: async () => (await loadMove()).clear,
    examples: ["subscriptions clear orders billing"],
    notes: `
Connected consumers still process what they have already received.`,
  }).option(...DRY_RUN);
}
