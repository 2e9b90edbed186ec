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
    notes: `
Lists the unacknowledged messages of the dead letter topic's subscription, which
may have consumers. It creates nothing, needs the admin API, and does not accept
topic:// names. --id exits with 4 if the topic stores no such message.

--source-topic finds the dead letter topics with default names: the shared one,
and those of each partition and retry topic. From the namespace-wide
<subscription>-DLQ, it takes only the source topic's messages. The role must be
able to list the namespace's topics. A consumer of several topics may name its
dead letter topic after the first; use that as the source, with --origin.

The reason is the pw-reason property that workers, listeners and NestJS handlers
set, or a "reason" property, or the number of retries.`,
  });
  const replay = define(
    deadLetters,
    "replay [dead-letter-topic]",
    "return dead letters to their subscription, then acknowledge them",
    {
      run: async () => (await import("../commands/dead-letters/replay.ts")).replay,
      examples: [
        "dead-letters replay orders-billing-DLQ",
        "dead-letters replay --source-topic orders --source-subscription billing --dry-run",
        "dead-letters replay orders-billing-DLQ --key eu --to retries",
      ],
      notes: `
Selects messages as "dead-letters list" does, and prints one result for each
topic. The subscription must have no consumers. If the topic has no
subscription, the command creates pulsewire-replay.

Only the subscription that failed gets the copy, through its retry topic. Without
a usable one, the copy goes to its origin. If that has another subscription, a
reader or compaction, the command publishes nothing and exits with 2, unless you
pass --all-subscriptions. The role needs produce and consume on the retry topic.

A retry topic in --to must be usable too. Any other target is checked like the
origin if it is the origin, if it has the subscription that failed, or if the
dead letter names no origin. On a custom retryLetterTopic, the copy is a new
message. If a dead letter names no subscription, that comes from its topic's
default name or --source-subscription. Without either, the origin may have one.

The copy keeps the payload, schema, keys, event time, encryption, context.id and
all properties except those about the failure, so its attempts start again.
REPLAYED_MESSAGE_ID has the original's message id. A Pulsewire dead letter piped
into "produce" also keeps its context.id.

A JSON message adds no schema version to a JSON topic. If it goes to an origin
that lacks its schema, it gets the latest JSON version, or none. Other types
register their schema there, with a warning. With --to, every type registers it.

The target must exist, be persistent, and have a retention policy or a durable
subscription on every partition. A scalable topic needs a subscription. A role
that may not read the target's stats needs --force, which can discard dead
letters, and so needs --yes in a script.

It takes only the dead letters that exist when it starts, and a repeated replay
publishes nothing twice. Those that are filtered out or cannot be replayed stay
on the subscription. On Ctrl-C, it has five seconds to acknowledge what it has
published. It fails if --id names no dead letter.

Apache Pulsar 4.0 by default forgets acknowledgements inside a batch. So the
command records replayed parts in the subscription's pulsewire.replayed.*
properties, for about 5,000 batches of a partition. Other consumers ignore the
record. "subscriptions seek" clears it, but a seek by another tool does not.

An entry that a consumer could not decode is never replayed, even with --force.
The command reports it and exits with 1. "list --json" prints its bytes.`,
    },
  )
    .option("--all-subscriptions", "publish to each message's origin, where every subscription gets it again")
    .option("--to <topic>", "publish to this topic instead")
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
