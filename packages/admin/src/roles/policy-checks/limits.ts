// The limits on each partition's producers, consumers and subscriptions. A list does not say how many instances
// run, so these checks count one for each role.
import type { GrantAction } from "@pulsewire/client";
import { isSideSubscription } from "@pulsewire/client/internal";
import { domainOf, isScalable } from "@pulsewire/protocol/internal";
import type { TopicStats } from "../../stats.ts";
import type { ClusterChange } from "../cluster-change.ts";
import type { ClusterState } from "../cluster-state.ts";
import { requiredGrants } from "./permissions.ts";
import { type Finding, missingGrants, onPartition, type Scope } from "./policy-check.ts";

type Limit = "max-producers" | "max-consumers" | "max-consumers-per-subscription" | "max-subscriptions";

/** A partition's clients, now and in the lists. */
interface Partition extends Pick<TopicStats, "publishers">, Pick<Scope, "uses" | "declared"> {
  readonly subscriptions: ReadonlyMap<string, TopicStats["subscriptions"][string]>;
  readonly grants: readonly ClusterChange[];
}

interface Count {
  readonly subject: string;
  readonly needed: number;
  /** How many are connected, if a new instance would add to them. */
  readonly connected: number;
  readonly heldBack: readonly ClusterChange[];
}

interface Client {
  readonly role: string;
  readonly subscription?: string | undefined;
}

export async function* checkProducerCount(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  if (producersOf(scope).length === 0) return;
  yield* checkLimit("max-producers", scope, cluster, (partition) => [
    countClients(partition, "producers", "produce", producersOf(partition), partition.publishers.length),
  ]);
}

export async function* checkConsumerCount(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  if (consumersOf(scope).length === 0) return;
  const bySubscription = (partition: Partition): Count[] => {
    const listed = consumersOf(partition);
    const names = new Set(listed.flatMap(({ subscription = [] }) => subscription));
    return [...names].map((name) => {
      const clients = listed.filter(({ subscription }) => subscription === name);
      const connected = partition.subscriptions.get(name)?.consumers.length ?? 0;
      return countClients(partition, `consumers of "${name}"`, "consume", clients, connected);
    });
  };
  yield* checkLimit("max-consumers-per-subscription", scope, cluster, bySubscription);
  yield* checkLimit("max-consumers", scope, cluster, (partition) => {
    const { subscriptions } = partition;
    const connected = [...subscriptions.values()].flatMap(({ consumers }) => consumers).length;
    const isUnused = ({ subscription }: Client): boolean =>
      subscription !== undefined && !subscriptions.get(subscription)?.consumers.length;
    return [countClients(partition, "consumers", "consume", consumersOf(partition), connected, isUnused)];
  });
}

/** Each reader has a subscription too. Those that exist keep working above the limit. */
export async function* checkSubscriptionCount(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  if (domainOf(scope.target) !== "persistent") return;
  yield* checkLimit("max-subscriptions", scope, cluster, (partition) => {
    const { subscriptions: existing, declared } = partition;
    const consumers = consumersOf(partition);
    const names = new Set([
      ...declared.flatMap(({ subscriptions }) => [...subscriptions.keys()]),
      ...consumers.flatMap(({ subscription = [] }) => subscription),
    ]);
    const added = [...names].filter((name) => !existing.has(name)).length;
    const readers = consumers.filter(({ subscription }) => subscription === undefined);
    if (added + readers.length === 0) return [];
    const temporary = [...existing].filter(([name, { isDurable }]) => !isDurable && !names.has(name)).length;
    const { needed, heldBack } = countClients(partition, "readers", "consume", readers, temporary);
    const named = existing.size - temporary + added;
    return [
      {
        subject: readers.length + temporary > 0 ? "subscriptions and readers" : "subscriptions",
        needed: named + Math.max(needed, temporary),
        connected: readers.length > 0 ? named + temporary : 0,
        heldBack: [...heldBack, ...scope.changes.filter(({ kind }) => kind === "subscription")],
      },
    ];
  });
}

async function* checkLimit(
  kind: Limit,
  scope: Scope,
  cluster: ClusterState,
  count: (partition: Partition) => Count[],
): AsyncIterable<Finding> {
  const { target } = scope;
  // The clients of a scalable topic are spread over its segments.
  const limit = isScalable(target) ? 0 : ((await cluster.policy<number>(kind, target)) ?? 0);
  if (limit <= 0) return;
  const all = await cluster.stats(target);
  const grants = await requiredGrants(scope, cluster);
  const names = all.size > 0 ? [...all.keys()] : scope.declared.map(({ topic }) => topic);
  const counts = names.flatMap((name) => {
    const { publishers = [], subscriptions = {} } = all.get(name) ?? {};
    const listed = { uses: onPartition(scope.uses, scope, name), declared: onPartition(scope.declared, scope, name) };
    // A running client's check does not last.
    const lasting = Object.entries(subscriptions).filter(
      ([each, { isDurable }]) => isDurable || !isSideSubscription(each),
    );
    return count({ ...listed, grants, publishers, subscriptions: new Map(lasting) });
  });
  for (const { subject, needed, connected, heldBack } of counts) {
    if (needed > limit) {
      yield {
        kind,
        heldBack,
        text: `${target} would have ${needed} ${subject}, but its ${kind} is ${limit}; raise that limit`,
      };
    } else if (connected >= limit) {
      const text = `the ${subject} on ${target} have reached its ${kind} of ${limit}, so a new instance cannot start before an old one stops`;
      yield { kind, text, isUncertain: true };
    }
  }
}

/** The statistics name no roles. So a listed client may be one of those connected, unless it still lacks its grant. */
function countClients(
  { grants }: Partition,
  subject: string,
  action: GrantAction,
  clients: readonly Client[],
  connected: number,
  isAbsent: (client: Client) => boolean = () => false,
): Count {
  const grantsOf = ({ role }: Client): ClusterChange[] => missingGrants(grants, role, action);
  const added = clients.filter((client) => isAbsent(client) || grantsOf(client).length > 0).length;
  const running = Math.max(clients.length - added, connected);
  // Clients that connected before the limit was set stay connected.
  return {
    subject,
    connected,
    needed: added > 0 ? running + added : clients.length,
    heldBack: clients.flatMap(grantsOf),
  };
}

function producersOf({ uses }: Pick<Scope, "uses">): Client[] {
  // Exclusive producers take turns.
  const writers = uses.filter(({ actions, isExclusive }) => actions?.includes("produce") && !isExclusive);
  return distinct(writers.map(({ role }) => ({ role })));
}

function consumersOf({ uses }: Pick<Scope, "uses">): Client[] {
  return distinct(
    uses.flatMap(({ role, consumers = [] }) => consumers.map(({ subscription }) => ({ role, subscription }))),
  );
}

function distinct(clients: readonly Client[]): Client[] {
  return [...new Map(clients.map((client) => [JSON.stringify(client), client])).values()];
}
