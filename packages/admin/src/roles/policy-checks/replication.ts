import { isDenied } from "../../requests.ts";
import type { ClusterState } from "../cluster-state.ts";
import { namespaceOf } from "../wanted.ts";
import type { Finding, Scope } from "./policy-check.ts";

/** Names all of a topic's clusters, because only a superuser can read which of them this one is. */
export async function* checkReplication({ target }: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const inherited = cluster.policiesOf(target)?.replication_clusters ?? [];
  const inEffect = await cluster.policy<string[]>("replication", target).catch((error: unknown) => {
    // This policy refuses no service, so a role that may not read it needs no warning for each topic.
    if (!isDenied(error)) throw error;
  });
  const clusters = inEffect ?? inherited;
  if (clusters.length < 2) return;
  const names = listOf(clusters);
  const isInherited = names === listOf(inherited);
  const text =
    `${isInherited ? namespaceOf(target) : target} is replicated between the clusters ${names}, and this run covers ` +
    'only one. Each needs "pulsewire apply": an unprepared cluster deletes the messages that it receives';
  yield { kind: "topic", isUncertain: true, text };
}

function listOf(clusters: readonly string[]): string {
  return new Intl.ListFormat("en-GB").format(clusters.toSorted());
}
