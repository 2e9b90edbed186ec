import type { Command } from "commander";
import { wholeNumber } from "../arguments.ts";
import { define, group } from "./define.ts";

export function addSchemaCommands(program: Command): void {
  const schemas = group(program, "schemas", "list, show, create and delete a topic's schemas");
  const loadSchemas = () => import("../commands/schemas.ts");
  define(schemas, "list <topic>", "list the versions of a topic's schema", {
    run: async () => (await loadSchemas()).list,
    examples: ["schemas list orders"],
  });
  define(schemas, "show <topic>", "show a topic's schema", {
    run: async () => (await loadSchemas()).show,
    examples: ["schemas show orders", "schemas show orders 0"],
  }).argument("[version]", "default: the latest", wholeNumber);
  define(schemas, "create <topic> [file]", "register a schema from a file or standard input", {
    run: async () => (await loadSchemas()).create,
    examples: [
      "schemas create orders order.avsc --type avro",
      "schemas create notes --type string",
      "schemas create orders printed-by-pulsar-admin.json",
      "schemas list orders | pulsewire schemas create orders-copy",
    ],
  }).option("-t, --type <type>", "avro or json for an Avro definition, or a primitive type such as string");
  define(schemas, "delete <topic>", "delete a topic's schema", {
    run: async () => (await loadSchemas()).remove,
    examples: ["schemas delete orders --dry-run", "schemas delete orders"],
  }).option("--dry-run", "only report what it would make unreadable");
}
