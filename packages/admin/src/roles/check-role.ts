import { AlreadyClosedError, type PulsarClient } from "@pulsewire/client";
import { internalsOf } from "@pulsewire/client/internal";
import { invalidArgument } from "../paths.ts";
import { type ClusterDeclaration, readCluster } from "./cluster-declaration.ts";

/** A check that takes longer continues in the background. */
const TIMEOUT_MS = 10_000;

/**
 * Checks a role's whole list with the service's own client. It creates nothing, and needs no admin role. One warning names
 * what is missing, and the client's readiness check fails until the cluster has it.
 *
 * Workers, NestJS and callers check their own lists without this. It adds what they cannot know: the grants between a
 * caller and a service, transactions, and the producers and readers that you create later.
 *
 * Resolves within 10 seconds, with a sentence for each item that is missing or could not be checked. It looks only at
 * a topic's first partition. On a scalable topic, it sees only whether the topic exists, and whether the role has any
 * grant.
 *
 * The service needs this package at run time, so install it without `--dev`. To avoid loading the other services' code,
 * pass a short declaration instead of the cluster file, such as
 * `{ shop: { topic: "api-replies", actions: ["produce"] } }`.
 *
 * @throws InvalidConfigurationError if the declaration is invalid or lacks the role, or AlreadyClosedError
 */
export async function checkRole(client: PulsarClient, cluster: ClusterDeclaration, role: string): Promise<string[]> {
  const { roles } = await readCluster(cluster);
  const needs = roles.get(role);
  if (needs === undefined) throw invalidArgument("role", role, `one of ${[...roles.keys()].join(", ")}`);
  const check = internalsOf(Object(client))?.startCheck;
  if (check === undefined)
    throw invalidArgument("client", client, "a PulsarClient of the same version as this package");
  if (client.state !== "open") throw new AlreadyClosedError("the client is closed");
  check.add(needs, true);
  return (await check.check(TIMEOUT_MS)).map(({ text }) => text);
}
