import { withoutDomain } from "@pulsewire/protocol/internal";
import type { Declaration } from "./declarations.ts";
import { type DeclaredTopic, readDeclarations } from "./declarations.ts";

/**
 * Returns the `pulsar-admin` commands that create the declared topics and subscriptions, one per line and quoted for a
 * POSIX shell. Needs no connection. A command for something that exists fails and changes nothing.
 *
 * @throws InvalidConfigurationError listing every invalid declaration, or InvalidTopicNameError
 */
export function topicCommands(topics: readonly Declaration[]): string {
  return readDeclarations(topics)
    .flatMap((declared) => (declared.kind === "scalable" ? scalableCommands(declared) : classicCommands(declared)))
    .map((words) => words.map(quote).join(" "))
    .join("\n");
}

function classicCommands({ topic, kind, partitions = 0, subscriptions }: DeclaredTopic): string[][] {
  const create =
    partitions === 0 ? ["create", topic] : ["create-partitioned-topic", topic, `--partitions=${partitions}`];
  // With "=", a name that starts with "-" or "@" is not read as an option or a file of arguments.
  const subscribe = [...subscriptions].map(([name, { position }]) => [
    "create-subscription",
    topic,
    `--subscription=${name}`,
    `--messageId=${position}`,
  ]);
  return (kind === "partition" ? subscribe : [create, ...subscribe]).map((words) => [
    "pulsar-admin",
    "topics",
    ...words,
  ]);
}

/** `pulsar-admin` has no command that creates a subscription on a scalable topic. */
function scalableCommands({ topic, segments = 1, subscriptions }: DeclaredTopic): string[][] {
  return [
    ["pulsar-admin", "scalable-topics", "create", withoutDomain(topic), `--segments=${segments}`],
    ...[...subscriptions].map(([name, { type }]) => {
      const options = ["--from=earliest", `--type=${type === "QUEUE" ? "Shared" : "Exclusive"}`];
      return ["pulsewire", "subscriptions", "create", ...options, "--", topic, name];
    }),
  ];
}

function quote(word: string): string {
  return /^\w[\w.:/=-]*$|^--[\w.:/=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
