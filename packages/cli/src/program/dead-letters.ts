import type { Command } from "commander";
import { positiveInteger, property, repeated } from "../arguments.ts";
import { define, group } from "./define.ts";

export function addDeadLetterCommands(program: Command): void {
  const deadLetters = group(program, "dead-letters", "list and replay dead letters");
  const list = define(deadLetters, "list [dead-letter-topic]", "show the origin and reason of each dead letter", {
    run: async () => (await import("../commands/dead-letters/list.ts")).list,
    examples: [
      "dead-letters list orders-billing-DLQ",
      "dead-letters list --source-topic orders --source-subscription billing --reason timeout",
    ],
  });
  const replay = define(
    deadLetters,
    "replay [dead-letter-topic]",
    "publish dead letters again, then acknowledge them",
    {
      run: async () => (await import("../commands/dead-letters/replay.ts")).replay,
      examples: [
        "dead-letters replay orders-billing-DLQ",
        "dead-letters replay --source-topic orders --source-subscription billing --dry-run",
        "dead-letters replay orders-billing-DLQ --key eu --to retries",
      ],
    },
  )
    .option("--to <topic>", "publish here instead of to each message's origin")
    .option("--force", "publish even if the target is missing or may not retain the messages")
    .option("--dry-run", "count the dead letters and check their targets, but change nothing");
  for (const command of [list, replay]) {
    command
      .option("--source-topic <topic>", "use all default dead letter topics of this topic and --source-subscription")
      .option("--source-subscription <name>", "the subscription whose consumers gave up on the messages")
      .option("-s, --subscription <name>", "the subscription that holds the dead letters (default: the only one)")
      .option("--origin <topic>", "only those from this topic")
      .option("--reason <text>", "only those whose reason contains this text")
      .option("-k, --key <key>", "only those with this key")
      .option("-p, --property <name=value>", "only those with this property; may be repeated", property)
      .option("--id <id>", "only the one with this message id; may be repeated", repeated)
      .option("-n, --count <n>", "stop after this many", positiveInteger);
  }
}
