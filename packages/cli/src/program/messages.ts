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
    notes: `
Input is UTF-8, or UTF-16 with a byte order mark. For other bytes, use --file or
valueBase64. Lines end with LF or CRLF, or with CR in text without any LF. Blank
lines are skipped. The command says so when it creates the topic.

It stops at the first bad line, and reports its number and how many messages
were stored. Only the lines before it are stored. If instead the broker rejects
a message, some later ones may already be stored.

--file takes up to 2 GiB. A message over the broker's limit is sent in chunks,
or rejected on a non-persistent topic. On a topic with a schema, the file must
be an encoded payload. A warning says if that cannot be checked, as for
PROTOBUF.

With --batch, Key_Shared routes a whole batch by one key. Apache Pulsar 4.0 by
default also redelivers a partly acknowledged batch.

Values are encoded with the topic's latest schema:
  Avro       JSON, with base64 for bytes, ISO 8601 for times, and strings for
             decimals and "NaN"
  JSON       stored with its own digits. Java's forms of BigDecimal, Date and
             similar classes are accepted. A missing number or boolean field
             gives a warning
  key/value  {"key":...,"value":...}
  Protobuf   an encoded payload: --file, valueBase64, or an unedited line of
             "read". An empty one has only defaults, and gets a filler so that
             it does not delete its key

A field that an Avro schema lacks makes a line bad. If the schema rounds a float
or a time, the command warns once per cause.

A topic without a schema gets those in the input's "schema" fields.
The output of "read" is copied exactly to a topic with the same schema, or none.`,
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
    notes: `
Prints one partition after another, each up to its current end, and creates
nothing durable. A time without a zone is local. A message id is inclusive, and
selects its partition.

--follow mixes the partitions, and runs until --count or Ctrl-C. It waits for a
missing topic or partition, and reads that from its first message. It attaches
to a missing non-persistent topic at once, unless the admin API shows that this
would create partitions. Then it waits, and may miss the first messages.

--id exits with 4 if there is no such message. An id without a batch index
prints the whole batch. A chunked message needs its full id, as in
'12:5:0;12:7:0'.

--raw warns if "produce" would not restore a value from its line, such as an
empty value or one with a line end. It keeps the spacing and digits of JSON.

A message without a schema version is printed as text or base64, even on a topic
with a schema. For JSON, use jq '.value | fromjson'.

On a scalable topic, each key stays in order across segments. Message ids and
--compacted are not supported there.`,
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
    notes: `
Mixes the partitions, and runs until --count or Ctrl-C. It says so when it
creates the topic or subscription, or cannot check that without the admin API.

A message is acknowledged only after the operating system has accepted all of
its output. The command fails unless the broker confirms. A pipe accepts more
than its reader has processed, so use --count instead of "| head".

It warns if it stops inside a batch, because Apache Pulsar 4.0 by default
redelivers the whole batch.`,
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
