// The commands and their help. Each loads its implementation on demand, which keeps --help fast.

import { Command } from "commander";
import { duration, oneOf, position, positiveInteger, property, repeated, wholeNumber } from "./arguments.ts";
import type { Context } from "./context.ts";
import type { UrlName } from "./settings.ts";
import { escapeLines } from "./terminal/escape.ts";

const POSITION = "earliest, latest, a time (2025-03-01T09:30Z), an age (15m) or a message id";
const SCALABLE = "topic://public/default/orders";
const SUBSCRIPTION_TYPE = oneOf("Exclusive", "Failover", "Shared", "Key_Shared");

/** Takes the command's arguments in order, then its flags. */
type Implementation = (context: Context, ...args: never[]) => Promise<void>;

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
    .option("-y, --yes", "do not ask before deleting")
    .version(version, "-v, --version", "print the version");
  addMessageCommands(program.commandsGroup("Messages:"));
  addAdminCommands(program.commandsGroup("Administration:"));
  addToolCommands(program.commandsGroup("Tools:"));
  program.helpCommand("help [command]", "show the help of a command");
  return program.addHelpText(
    "after",
    `${examples(["broker", "produce orders hello", "read orders", "topics list"])}

Exit codes:
  0 done, 1 failed, 2 invalid arguments or input, 3 cannot connect, 4 not found,
  5 access denied, 130 interrupted`,
  );
}

function addMessageCommands(program: Command): void {
  define(program, "produce <topic> [values...]", "publish arguments, or lines of standard input", {
    run: async () => (await import("./commands/produce.ts")).produce,
    examples: [
      "produce orders hello world",
      "produce orders --key eu --property source=import < lines.txt",
      `produce orders --json '{"key":"eu","properties":{"a":"b"},"value":"hello"}'`,
      "read orders --json | pulsewire produce orders-copy --json",
    ],
  })
    .option("-k, --key <key>", "the key of messages that have none")
    .option("-p, --property <name=value>", "add a property; may be repeated", property)
    .option("--batch", "batch messages: faster, but unsuitable for Key_Shared");

  define(program, "read <topic>", "print messages without a subscription", {
    run: async () => (await import("./commands/read.ts")).read,
    examples: ["read orders --count 10", "read orders --from 15m --json", "read orders --from latest --follow"],
  })
    .option("--from <position>", `${POSITION} (default: earliest)`, position)
    .option("-n, --count <n>", "stop after this many messages", positiveInteger)
    .option("-f, --follow", "wait for new messages")
    .option("--raw", "print only the values");

  define(program, "consume <topic>", "print and acknowledge the messages of a subscription", {
    run: async () => (await import("./commands/consume.ts")).consume,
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

  const deadLetters = group(program, "dead-letters", "list and replay dead letters");
  const load = () => import("./commands/dead-letters.ts");
  const list = define(deadLetters, "list <dead-letter-topic>", "show the origin and reason of each dead letter", {
    run: async () => (await load()).list,
    examples: ["dead-letters list orders-billing-DLQ", "dead-letters list orders-billing-DLQ --reason timeout"],
  });
  const replay = define(
    deadLetters,
    "replay <dead-letter-topic>",
    "publish dead letters again, then acknowledge them",
    {
      run: async () => (await load()).replay,
      examples: [
        "dead-letters replay orders-billing-DLQ",
        "dead-letters replay orders-billing-DLQ --key eu --to retries",
      ],
    },
  )
    .option("--to <topic>", "publish here instead of to each message's origin")
    .option("--force", "publish even if the target is missing or may not retain the messages");
  for (const command of [list, replay]) {
    command
      .option("-s, --subscription <name>", "the subscription that holds the dead letters (default: the only one)")
      .option("--origin <topic>", "only those from this topic")
      .option("--reason <text>", "only those whose reason contains this text")
      .option("-k, --key <key>", "only those with this key")
      .option("-p, --property <name=value>", "only those with this property; may be repeated", property)
      .option("--id <id>", "only the one with this message id; may be repeated", repeated)
      .option("-n, --count <n>", "stop after this many", positiveInteger);
  }
}

function addAdminCommands(program: Command): void {
  const topics = group(program, "topics", "list, show, create, delete and scale topics");
  const loadTopics = () => import("./commands/topics.ts");
  define(topics, "list [namespace]", "list the topics of a namespace (default: public/default)", {
    run: async () => (await loadTopics()).list,
    examples: ["topics list", "topics list public/staging"],
  });
  define(topics, "show <topic>", "show a topic's statistics", {
    run: async () => (await loadTopics()).show,
    examples: ["topics show orders"],
  });
  define(topics, "create <topic>", "create a topic", {
    run: async () => (await loadTopics()).create,
    examples: [
      "topics create orders",
      "topics create public/staging/orders --partitions 4",
      `topics create ${SCALABLE} --segments 2`,
    ],
  })
    .option("--partitions <n>", "make it a partitioned topic", positiveInteger)
    .option("--segments <n>", "the initial segments of a topic:// name (default: 1)", positiveInteger);
  define(topics, "delete <topic>", "delete a topic with its messages, subscriptions and schema", {
    run: async () => (await loadTopics()).remove,
    examples: ["topics delete orders", "topics delete orders --force --yes"],
  }).option("--force", "disconnect its producers and consumers");
  const loadScalable = () => import("./commands/scalable-topics.ts");
  define(topics, "split <topic>", "split a segment of a scalable topic in two", {
    run: async () => (await loadScalable()).split,
    examples: [`topics split ${SCALABLE} 0`],
  }).argument("<segment>", 'an active segment, as listed by "topics show"', wholeNumber);
  define(topics, "merge <topic>", "merge two segments of a scalable topic", {
    run: async () => (await loadScalable()).merge,
    examples: [`topics merge ${SCALABLE} 1 2`],
  })
    .argument("<first>", 'an active segment, as listed by "topics show"', wholeNumber)
    .argument("<second>", "an active segment next to it", wholeNumber);
  define(topics, "migrate <topic>", "permanently make a topic and its subscriptions scalable", {
    run: async () => (await loadScalable()).migrate,
    examples: ["topics migrate orders"],
  }).option("--force", "migrate even while clients use the old name, or a subscription must be left behind");

  const subscriptions = group(program, "subscriptions", "manage subscriptions and their backlog");
  const loadSubscriptions = () => import("./commands/subscriptions.ts");
  define(subscriptions, "list <topic>", "list a topic's subscriptions", {
    run: async () => (await loadSubscriptions()).list,
    examples: ["subscriptions list orders"],
  });
  define(subscriptions, "show <topic> <subscription>", "show a subscription's statistics and consumers", {
    run: async () => (await loadSubscriptions()).show,
    examples: ["subscriptions show orders billing"],
  });
  define(subscriptions, "create <topic> <subscription>", "create a subscription", {
    run: async () => (await loadSubscriptions()).create,
    examples: ["subscriptions create orders billing --from earliest"],
  })
    .option("--from <end>", "earliest or latest (default)", oneOf("earliest", "latest"))
    .option(
      "-t, --type <type>",
      "the consumers' type, which only a scalable topic stores (default: Exclusive)",
      SUBSCRIPTION_TYPE,
    );
  define(subscriptions, "delete <topic> <subscription>", "delete a subscription with its backlog", {
    run: async () => (await loadSubscriptions()).remove,
    examples: ["subscriptions delete orders billing"],
  }).option("--force", "disconnect its consumers; not possible on a scalable topic");
  define(subscriptions, "backlog <topic> [subscription]", "count unacknowledged entries; a batch is one entry", {
    run: async () => (await loadSubscriptions()).backlog,
    examples: ["subscriptions backlog orders", "subscriptions backlog orders billing"],
  });
  define(subscriptions, "seek <topic> <subscription>", "move a subscription back or forward", {
    run: async () => (await loadSubscriptions()).seek,
    examples: ["subscriptions seek orders billing earliest", "subscriptions seek orders billing 2h"],
  }).argument("<position>", POSITION, position);
  define(subscriptions, "clear <topic> <subscription>", "acknowledge a subscription's whole backlog", {
    run: async () => (await loadSubscriptions()).clear,
    examples: ["subscriptions clear orders billing"],
  });

  const namespaces = group(program, "namespaces", "list, show, create and delete namespaces");
  const loadNamespaces = () => import("./commands/namespaces.ts");
  define(namespaces, "list [tenant]", "list the namespaces of a tenant (default: public)", {
    run: async () => (await loadNamespaces()).list,
    examples: ["namespaces list"],
  });
  define(namespaces, "show <namespace>", "show a namespace's policies", {
    run: async () => (await loadNamespaces()).show,
    examples: ["namespaces show public/default"],
  });
  define(namespaces, "create <namespace>", "create a namespace in an existing tenant", {
    run: async () => (await loadNamespaces()).create,
    examples: ["namespaces create public/staging"],
  });
  define(namespaces, "delete <namespace>", "delete an empty namespace", {
    run: async () => (await loadNamespaces()).remove,
    examples: ["namespaces delete public/staging"],
  });

  const schemas = group(program, "schemas", "list, show, create and delete a topic's schemas");
  const loadSchemas = () => import("./commands/schemas.ts");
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
      "schemas show orders | pulsewire schemas create orders-copy",
    ],
  }).option("-t, --type <type>", "avro or json for an Avro definition, or a primitive type such as string");
  define(schemas, "delete <topic>", "delete a topic's schema", {
    run: async () => (await loadSchemas()).remove,
    examples: ["schemas delete orders"],
  });
}

function addToolCommands(program: Command): void {
  define(program, "doctor [topic]", "check the connection step by step, and say what to change", {
    run: async () => (await import("./commands/doctor.ts")).doctor,
    examples: ["doctor", "doctor orders --config client.conf"],
  });

  const perf = group(program, "perf", "measure throughput and latency");
  const load = () => import("./commands/perf.ts");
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
  })
    .option("-s, --subscription <name>", "a durable subscription (default: a temporary one)")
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

function group(program: Command, name: string, description: string): Command {
  return program.command(name).description(description).helpCommand(false).configureHelp({});
}

function define(
  parent: Command,
  usage: string,
  description: string,
  definition: { readonly run: () => Promise<Implementation>; readonly examples: readonly string[] },
): Command {
  const command = parent.command(usage).description(description).addHelpText("after", examples(definition.examples));
  return command.configureHelp({ showGlobalOptions: true }).action(async (...args: unknown[]) => {
    const [{ Context }, run] = await Promise.all([import("./context.ts"), definition.run()]);
    const context = new Context(command.optsWithGlobals());
    try {
      for (const url of urlsNeededBy(parent.parent === null ? command : parent)) await context.confirmUrl(url);
      await run(context, ...(args as never[]));
    } finally {
      await context.close();
    }
  });
}

function urlsNeededBy(topLevel: Command): UrlName[] {
  const name = topLevel.name();
  // It confirms the admin URL itself, after the checks that explain a failed connection.
  if (name === "doctor") return [];
  if (name === "dead-letters") return ["serviceUrl", "adminUrl"];
  return ["produce", "consume", "read", "perf"].includes(name) ? ["serviceUrl"] : ["adminUrl"];
}

function examples(lines: readonly string[]): string {
  return `\nExamples:${lines.map((line) => `\n  pulsewire ${line}`).join("")}`;
}
