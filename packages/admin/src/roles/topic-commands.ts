import { COMPACTION_THRESHOLD_MB } from "@pulsewire/client/internal";
import { isScalable, parentTopicOf, withoutDomain } from "@pulsewire/protocol/internal";
import { type Declaration, type DeclaredTopic, readDeclarations } from "../declare/declarations.ts";
import { schemaBodyOf } from "../schemas.ts";
import { type ClusterChange, creationOf } from "./cluster-change.ts";
import { type ClusterDeclaration, type ClusterNeeds, joinRoles } from "./cluster-declaration.ts";
import {
  familyNamespaces,
  isNamespace,
  isSystemNamespace,
  wantedGrants,
  wantedNamespaces,
  wantedRetention,
  wantedSchemas,
} from "./wanted.ts";

const REPLACES = "# A grant replaces the role's actions on its topic or namespace, and a policy replaces the topic's.";
const FAMILY_POLICIES = "the policies auto-topic-creation, auto-subscription-creation and schema-auto-update";

/**
 * Returns the `pulsar-admin` commands that create the declared topics and subscriptions, one per line and quoted for a
 * POSIX shell. Needs no connection. A command that creates something that exists fails and changes nothing. A table
 * view's topic also gets a command that sets or replaces its compaction threshold.
 *
 * Given the lists of all roles, without promises, it also covers namespaces, schemas, grants and policies. Those commands
 * replace a role's grant or a topic's policy. `pulsewire plan --commands` merges them with what the cluster has.
 *
 * @throws InvalidConfigurationError listing every invalid declaration, or InvalidTopicNameError
 */
export function topicCommands(topics: readonly Declaration[] | ClusterDeclaration): string {
  const isCluster = typeof topics === "object" && topics !== null && !Array.isArray(topics);
  if (isCluster) return allCommandsOf(joinRoles(topics as ClusterDeclaration)).join("\n");
  return readDeclarations(topics as readonly Declaration[])
    .flatMap(creationWithCompaction)
    .map(commandOf)
    .join("\n");
}

/** Returns the commands for a cluster that has nothing but the tenants. */
export function allCommandsOf(needs: ClusterNeeds): string[] {
  const namespaces = wantedNamespaces(needs).filter((name) => !isSystemNamespace(name));
  const changes: ClusterChange[] = [
    ...namespaces.map((target) => ({ kind: "namespace", target }) as const),
    ...needs.topics.flatMap(creationWithCompaction),
  ];
  for (const [target, uses] of wantedSchemas(needs)) {
    const registered = uses.filter(({ isWriter }, index) => isWriter || index === 0);
    for (const { info } of registered) changes.push({ kind: "schema", target, schema: info });
  }
  for (const grant of wantedGrants(needs)) changes.push({ kind: "grant", ...grant, kept: [] });
  for (const { topic: target, kind, subscriptions } of needs.topics) {
    if (kind !== "persistent") continue;
    const minutes = wantedRetention(needs, target);
    if (minutes > 0) changes.push({ kind: "retention", target, minutes, megabytes: -1 });
    if (subscriptions.size === 0) changes.push({ kind: "keep-idle", target });
  }
  // Like apply, the commands leave these policies to the operator.
  const notes = Array.from(familyNamespaces(needs), (name) => `# For topicPer, ${name} also needs ${FAMILY_POLICIES}.`);
  return [REPLACES, ...notes, ...changes.map(commandOf)];
}

function creationWithCompaction(declared: DeclaredTopic): ClusterChange[] {
  const changes = creationOf(declared);
  return declared.needsCompaction ? [...changes, { kind: "compaction", target: declared.topic }] : changes;
}

export function commandOf(change: ClusterChange): string {
  const command = wordsOf(change).map(quote).join(" ");
  if (change.kind !== "schema") return command;
  return `printf %s ${quote(JSON.stringify(schemaBodyOf(change.schema)))} | ${command}`;
}

// With "=", a value that starts with "-" or "@" is not read as an option or a file of arguments.
function wordsOf(change: ClusterChange): string[] {
  const { target } = change;
  const admin = (group: string, verb: string, ...flags: string[]): string[] => [
    "pulsar-admin",
    group,
    verb,
    target,
    ...flags,
  ];
  switch (change.kind) {
    case "namespace":
      return admin("namespaces", "create");
    case "topic":
      if (change.segments) {
        return ["pulsar-admin", "scalable-topics", "create", withoutDomain(target), `--segments=${change.segments}`];
      }
      return change.partitions
        ? admin("topics", "create-partitioned-topic", `--partitions=${change.partitions}`)
        : admin("topics", "create");
    case "partitions":
      return admin("topics", "update-partitioned-topic", `--partitions=${change.to}`);
    case "missing-partitions":
      return admin("topics", "create-missed-partitions");
    case "subscription": {
      if (!isScalable(target)) {
        return admin(
          "topics",
          "create-subscription",
          `--subscription=${change.name}`,
          `--messageId=${change.position}`,
        );
      }
      // `pulsar-admin` has no command that creates a subscription on a scalable topic.
      const options = ["--from=earliest", `--type=${change.type === "QUEUE" ? "Shared" : "Exclusive"}`];
      return ["pulsewire", "subscriptions", "create", ...options, "--", target, change.name];
    }
    case "schema":
      return ["pulsar-admin", "schemas", "upload", withoutDomain(target), "--filename=/dev/stdin"];
    case "grant": {
      if (isScalable(target))
        return ["pulsewire", "permissions", "grant", "--", target, change.role, ...change.actions];
      const flags = [`--role=${change.role}`, `--actions=${[...change.kept, ...change.actions].join(",")}`];
      return admin(isNamespace(target) ? "namespaces" : "topics", "grant-permission", ...flags);
    }
    case "retention": {
      const size = Number(change.megabytes) < 0 ? "-1" : `${change.megabytes}M`;
      return admin("topicPolicies", "set-retention", `--time=${change.minutes}m`, `--size=${size}`);
    }
    case "compaction": {
      const threshold = `--threshold=${COMPACTION_THRESHOLD_MB}M`;
      return ["pulsar-admin", "topicPolicies", "set-compaction-threshold", parentTopicOf(target), threshold];
    }
    case "keep-idle": {
      // The command requires the last two flags, although they have no effect.
      const flags = [
        "--disable-delete-while-inactive",
        "--max-inactive-duration=1m",
        "--delete-mode=delete_when_no_subscriptions",
      ];
      return admin("topicPolicies", "set-inactive-topic-policies", ...flags);
    }
  }
}

function quote(word: string): string {
  return /^\w[\w.:/=-]*$|^--[\w.:/=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
