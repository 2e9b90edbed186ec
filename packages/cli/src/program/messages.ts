import { type Command, Option } from "commander";
import { oneOf, position, positiveInteger, property } from "../arguments.ts";
import { define, POSITION, SUBSCRIPTION_TYPE } from "./define.ts";

export function addMessageCommands(program: Command): void {
  define(program, "produce <topic> [values...]", "publish arguments, lines of standard input, or a file", {
    run: async () => (await import("../commands/produce.ts")).produce,
    examples: [
      "produce orders hello world",
      "produce orders --key eu --property source=import < lines.txt",
      `produce orders --json '{"key":"eu","properties":{"a":"b"},"value":"hello"}'`,
      "read orders --json | pulsewire produce orders-copy --json",
      "produce invoices --file invoice.pdf",
    ],
  })
    .option("-k, --key <key>", "the key of messages that have none")
    .option("-p, --property <name=value>", "add a property; may be repeated", property)
    .option("--file <path>", "publish a file as one message, byte for byte; - is standard input")
    .option("--batch", "batch messages: faster, but unsuitable for Key_Shared");

  define(program, "read <topic>", "print messages without a subscription", {
    run: async () => (await import("../commands/read.ts")).read,
    examples: [
      "read orders --count 10",
      "read orders --from 15m --json",
      "read orders --from latest --follow",
      "read orders --id 12:7:-1",
    ],
  })
    .option("--from <position>", `${POSITION} (default: earliest)`, position)
    .option("-n, --count <n>", "stop after this many messages", positiveInteger)
    .option("-f, --follow", "wait for new messages, and for a topic that does not exist yet")
    .option("--compacted", "read the compacted topic, which has the latest message of each key")
    .addOption(new Option("--id <id>", "print only the message with this id").conflicts(["from", "follow"]))
    .option("--raw", "print only the values");

  define(program, "consume <topic>", "print and acknowledge the messages of a subscription", {
    run: async () => (await import("../commands/consume.ts")).consume,
    examples: ["consume orders -s audit", "consume orders -s audit --from earliest --count 100 > orders.jsonl"],
  })
    .requiredOption("-s, --subscription <name>", "the subscription, which is created if it does not exist")
    .option("-t, --type <type>", "Exclusive (default), Failover, Shared or Key_Shared", SUBSCRIPTION_TYPE)
    .option(
      "--from <end>",
      "where a new subscription starts: earliest or latest (default)",
      oneOf("Earliest", "Latest"),
    )
    .option("-n, --count <n>", "stop after this many messages", positiveInteger)
    .option("--raw", "print only the values");
}
