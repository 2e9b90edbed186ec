import type { Command } from "commander";
import { positiveInteger, wholeNumber } from "../arguments.ts";
import { define, group } from "./define.ts";

export function addSchemaCommands(program: Command): void {
  const schemas = group(program, "schemas", "manage a topic's schemas, or generate a definition from one");
  const loadSchemas = () => import("../commands/schemas.ts");
  define(schemas, "list <topic>", "list the versions of a topic's schema", {
    run: async () => (await loadSchemas()).list,
    examples: ["schemas list orders"],
  });
  define(schemas, "show <topic>", "show a topic's schema", {
    run: async () => (await loadSchemas()).show,
    examples: ["schemas show orders", "schemas show orders 0"],
  }).argument("[version]", "default: the latest", wholeNumber);
  define(schemas, "generate <topic>", "print a TypeScript definition for another team's topic", {
    run: async () => (await import("../commands/generate.ts")).generate,
    urls: ["serviceUrl"],
    examples: ["schemas generate orders > orders.ts", "schemas generate orders --samples orders.jsonl > orders.ts"],
    notes: `
It changes nothing, and needs only the service URL and the consume permission.

The JSON that Java and Python write differs from their schemas, so it also reads
recent messages, up to 16 MiB. It marks each field that they do not confirm, and
prints none of their values. It cannot tell your own messages from the owner's.

A file of samples holds JSON values, one array of them, or the output of
"read --json". For a key/value topic, each value is {"key":…,"value":…}.

It prints TypeScript in a pipe too. With --json, that is the field "source".`,
  })
    .argument("[version]", "default: the latest", wholeNumber)
    .option("-n, --count <n>", "sample at most this many messages", positiveInteger, 200)
    .option("--samples <file>", "sample this file instead of the topic, or standard input for -");
  define(schemas, "create <topic> [file]", "register a schema from a file or standard input", {
    run: async () => (await loadSchemas()).create,
    examples: [
      "schemas create orders order.avsc --type avro",
      "schemas create notes --type string",
      "schemas create orders printed-by-pulsar-admin.json",
      "schemas list orders | pulsewire schemas create orders-copy",
    ],
    notes: `
Without --type, it reads the JSON of "schemas show" or "schemas list", a file
for "pulsar-admin schemas upload", or the output of "pulsar-admin schemas get".
It registers each version in order. Partitions share their topic's schema.

The pulsar-admin of Pulsar 4.0 omits "default": null, except with --all-version.
If a definition has no such default, each field whose first type is null gets
one, with a warning.

It stores nothing if the broker would then refuse producers, as for a default
that does not fit its type. Before Pulsar 4.1, a union's default must fit its
first branch.`,
  }).option("-t, --type <type>", "avro or json for an Avro definition, or a primitive type such as string");
  define(schemas, "delete <topic>", "delete a topic's schema", {
    run: async () => (await loadSchemas()).remove,
    examples: ["schemas delete orders --dry-run", "schemas delete orders"],
    notes: `
The messages stay, but consumers can no longer decode them. Partitions share
their topic's schema, so this affects all of them. If there is no schema, the
command succeeds and reports "deleted": false.`,
  }).option("--dry-run", "only report what it would make unreadable");
}
