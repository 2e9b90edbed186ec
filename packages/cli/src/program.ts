// The commands and their help. Each loads its implementation on demand, which keeps --help fast.

import { Command } from "commander";
import { duration } from "./arguments.ts";
import { addContextCommands } from "./program/contexts.ts";
import { addDeadLetterCommands } from "./program/dead-letters.ts";
import { examples } from "./program/define.ts";
import { addMessageCommands } from "./program/messages.ts";
import { addNamespaceCommands } from "./program/namespaces.ts";
import { addPermissionCommands } from "./program/permissions.ts";
import { addPlanCommands } from "./program/plan.ts";
import { addPolicyCommands } from "./program/policies.ts";
import { addSchemaCommands } from "./program/schemas.ts";
import { addStatusCommand } from "./program/status.ts";
import { addSubscriptionCommands } from "./program/subscriptions.ts";
import { addToolCommands } from "./program/tools.ts";
import { addTopicCommands } from "./program/topics.ts";
import { escapeLines } from "./terminal/escape.ts";

export function createProgram(version: string): Command {
  const program = new Command("pulsewire")
    .description("Work with Apache Pulsar from the command line.")
    .exitOverride()
    .configureHelp({ subcommandTerm: (command) => command.name() })
    // The value of a misspelled flag may be a secret.
    .configureOutput({
      outputError: (text, write) => write(escapeLines(text.replace(/(unknown option '[^=]*)=.*'/s, "$1'"))),
    })
    .showHelpAfterError("Add --help for usage and examples.")
    .option("--service-url <url>", "the broker (PULSAR_SERVICE_URL, or pulsar://localhost:6650)")
    .option("--admin-url <url>", "its admin API (PULSAR_ADMIN_URL, or port 8080 of the broker)")
    .option("--context <name>", "a saved context (PULSEWIRE_CONTEXT, or the selected one)")
    .option("--config <file>", "Pulsar's client.conf (PULSAR_CLIENT_CONF)")
    .option("--token <token>", "a token, file:PATH or env:NAME (PULSAR_TOKEN)")
    .option("--auth-plugin <name>", "token, tls, basic, oauth2 or a Java class name")
    .option("--auth-params <params>", "the plugin's parameters, as in client.conf")
    .option("--tls-trust-certs <file>", "trusted certificate authorities, PEM")
    .option("--listener-name <name>", "the advertised listener to connect to")
    .option("--proxy-url <url>", "an SNI proxy, such as pulsar+ssl://proxy:4443")
    .option("--socks5-proxy <host:port>", "a SOCKS5 proxy (PULSAR_SOCKS5_PROXY)")
    .option("--timeout <duration>", "time limit for each request (default: 30s)", duration)
    .option("--json", "JSON lines (default in a pipe)")
    .option("--no-json", "text and tables (default on a terminal)")
    .option("-y, --yes", "do not ask before deleting or discarding")
    .version(version, "-v, --version", "print the version");
  addMessageCommands(program.commandsGroup("Messages:"));
  addDeadLetterCommands(program);
  program.commandsGroup("Administration:");
  addPlanCommands(program);
  addTopicCommands(program);
  addSubscriptionCommands(program);
  addNamespaceCommands(program);
  addPolicyCommands(program);
  addPermissionCommands(program);
  addSchemaCommands(program);
  addStatusCommand(program.commandsGroup("Tools:"));
  addContextCommands(program.commandsGroup("Tools:"));
  addToolCommands(program);
  program.helpCommand("help [command]", "show the help of a command");
  return program.addHelpText(
    "after",
    `${examples(["broker", "produce orders hello", "read orders", "topics list"])}

Exit codes:
  0 done, 1 failed, 2 invalid arguments or input, 3 cannot connect, 4 not found,
  5 access denied, 6 plan found changes, 7 plan or apply found problems,
  130 interrupted`,
  );
}
