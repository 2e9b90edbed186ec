import type { PolicyProblemKind } from "@pulsewire/admin/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import { define } from "./define.ts";

const POLICY_PROBLEMS: Readonly<Record<PolicyProblemKind, true>> = {
  backlog: true,
  "retention-quota": true,
  "subscription-types": true,
  "subscription-permissions": true,
  "wildcard-role": true,
  "auto-topic-creation": true,
  "auto-subscription-creation": true,
  "schema-auto-update": true,
  "encryption-required": true,
  "schema-validation": true,
  "delayed-delivery": true,
  "max-producers": true,
  "max-consumers": true,
  "max-consumers-per-subscription": true,
  "max-subscriptions": true,
  "max-topics": true,
  terminated: true,
};

/** The problems that a team may have chosen, or may solve outside the file. */
const ALLOWABLE: readonly string[] = [
  "message-ttl",
  "subscription-expiry",
  "backlog-size-quota",
  "backlog-age-quota",
  "inactive-topics",
  "retention",
  "replies",
  "access",
  ...Object.keys(POLICY_PROBLEMS),
  "changes",
];

const FILE = `
The file's default export lists what each role needs:

  export default { api: publishTopics(route), billing: workerTopics(options) };

It can be TypeScript or JavaScript, and needs no build: if Node cannot load it,
the command compiles it in memory. It must not start the application.
The command needs an admin of each tenant, and a superuser for transactions.`;

const ALLOW = `
To accept a problem that a policy causes, pass its kind to --allow. Otherwise
"apply" leaves out the changes that would fail or stop a running service.`;

const UNCHECKED = `
Neither "plan" nor "apply" checks:
  - Limits on traffic: the message size, publish, dispatch and subscribe rates,
    resource groups, unacknowledged messages, and a backlog that grows later.
    Deploy a worker soon after you create its subscription.
  - Details that a list lacks: the number of instances, delays that your code
    sets, a pattern's matches, temporary reply topics, the options of gateway
    sessions, a consumer's cryptoKeyReader, the start position of a subscription
    with properties, and the clients of an entry that you write yourself.
  - An exclusive producer, or a consumer with another subscription type.
  - Persistence quorums, offloading, entry filters, isolation policies, allowed
    clusters, and limits on namespaces, connections and clients per address.
  - Retention, quotas and limits on scalable topics.
Only a superuser can check all of the broker's default policies. A problem that
cannot be proven is a warning, and does not change the exit code.`;

const COMPILING = `
If Node cannot load the file, jiti compiles it without checking types. Code that
ran before Node failed may run again. With jiti:
  - Imports can omit the extension or end in ".js". "paths" and "baseUrl" come
    from the tsconfig.json nearest to each file, and any file that it extends
    must be installed. If your root has only a tsconfig.base.json, as with Nx,
    put the cluster file in a project, or add a tsconfig.json that extends it.
  - Decorators follow experimentalDecorators and emitDecoratorMetadata. Standard
    decorators need your own loader: NODE_OPTIONS="--import tsx".
  - A type alias has the metadata Object, so give Mongoose the type of such a
    field: @Prop({ type: String }).
  - A field without an initializer is set to undefined, whatever the target.
    Mark it "declare" if a base class sets it.
  - A namespace cannot export a "let" or "var".
  - Use "import type" for a type from a file that must not run, such as main.ts.
  - customConditions have no effect, so a workspace package loads from its last
    build. Build first, or install tsx and set
    NODE_OPTIONS="--import tsx --conditions=<condition>". If your decorators
    need another tsconfig, set TSX_TSCONFIG_PATH too. tsx emits no decorator
    metadata, so build first if your code needs it.`;

function allowed(text: string, previous: readonly string[] = []): readonly string[] {
  const kinds = text.split(",");
  if (kinds.every((kind) => ALLOWABLE.includes(kind))) return [...previous, ...kinds];
  throw new InvalidArgumentError(`Expected one of ${ALLOWABLE.join(", ")}.`);
}

export function addPlanCommands(program: Command): void {
  const load = () => import("../commands/plan.ts");
  const plan = define(program, "plan <file>", "show what a cluster lacks for your services, and change nothing", {
    run: async () => (await load()).plan,
    examples: ["plan cluster.ts", "plan cluster.ts --allow changes", "plan cluster.ts --commands"],
    notes: `${FILE}

It exits with 0 if the cluster is prepared, with 6 if "apply" has changes to
make, and with 7 if there is a problem that "apply" does not fix. With
--allow changes, only a problem fails it.
${ALLOW}

With --commands or --offline, subscriptions and grants on scalable topics are
printed as commands of this tool. An offline grant replaces the role's actions
on its target, and an offline policy replaces the topic's. Any other offline
command fails harmlessly if its target exists.
${UNCHECKED}
${COMPILING}`,
  })
    .option("--commands", "print the changes as pulsar-admin commands")
    .addOption(
      new Option("--offline", "print the commands for everything, without connecting").implies({ commands: true }),
    );
  const apply = define(
    program,
    "apply <file>",
    "create the topics, subscriptions, schemas and grants that are missing",
    {
      run: async () => (await load()).apply,
      examples: ["apply cluster.ts", "apply cluster.ts --allow message-ttl"],
      notes: `${FILE}

It never deletes, revokes or moves anything, and a second run changes nothing.
It prints each change once it is made, then any problems, and exits with 7 if
there are some. After a failure, run it again to make the other changes.
${ALLOW}`,
    },
  );
  for (const command of [plan, apply]) {
    command
      .option("--add-partitions", "let existing topics grow, which can break the order of keys")
      .option("--allow <problems>", "accept these kinds of problem", allowed);
  }
}
