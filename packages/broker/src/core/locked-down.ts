// Starts a broker as a production cluster would be, and prepares it with the code of `pulsewire apply`.
import { createHmac, randomBytes } from "node:crypto";
import type { ClusterNeeds } from "@pulsewire/admin/internal";
import { reasonOf } from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";
import type { BrokerOptions } from "../options/broker-options.ts";
import { type ResolvedBrokerOptions, resolveOptions } from "../options/resolve-options.ts";
import type { EndpointPorts } from "./broker-endpoint.ts";
import { BrokerRuntime } from "./broker-runtime.ts";

const SUPERUSER = "superuser";

/** A real cluster may provide these outside the declaration. */
const HARMLESS_PROBLEMS: readonly string[] = ["retention", "replies"];

const secrets: WeakMap<BrokerRuntime, Buffer> = new WeakMap();

/** @throws BrokerError */
export async function startRuntime(
  given: BrokerOptions,
  portsOf: (options: ResolvedBrokerOptions) => readonly EndpointPorts[],
): Promise<BrokerRuntime> {
  const resolved = resolveOptions(given);
  if (given.lockedDown === undefined) return await BrokerRuntime.start(resolved, portsOf(resolved));
  if (resolved.authentication !== undefined) throw invalid("it sets authentication and authorization, so omit those");
  const { readCluster } = await import("@pulsewire/admin/internal");
  const needs = await readCluster(given.lockedDown).catch((cause: unknown) => Promise.reject(invalid(cause)));
  if (needs.roles.has(SUPERUSER)) throw invalid(`the role "${SUPERUSER}" may do everything here, so rename it`);
  const secretKey = randomBytes(32);
  const options = resolveOptions({
    ...given,
    authentication: { token: { secretKey } },
    authorization: { superUserRoles: [SUPERUSER] },
    config: { ...given.config, allowAutoTopicCreation: false, allowAutoSubscriptionCreation: false },
  });
  const runtime = await BrokerRuntime.start(options, portsOf(options));
  secrets.set(runtime, secretKey);
  try {
    await prepare(runtime, needs);
    return runtime;
  } catch (cause) {
    await runtime.close();
    throw invalid(cause);
  }
}

/** Returns a JSON Web Token that never expires. @throws BrokerError NOT_ALLOWED */
export function tokenOf(runtime: BrokerRuntime, role: string): string {
  const secret = secrets.get(runtime);
  if (secret === undefined) throw new BrokerError("NOT_ALLOWED", "token() needs the lockedDown option");
  const signed = [{ alg: "HS256" }, { sub: role }].map((part) =>
    Buffer.from(JSON.stringify(part)).toString("base64url"),
  );
  return [...signed, createHmac("sha256", secret).update(signed.join(".")).digest("base64url")].join(".");
}

async function prepare(runtime: BrokerRuntime, needs: ClusterNeeds): Promise<void> {
  const [
    { PulsarAdmin },
    { applyChanges, familyNamespaces, POLICY_PROBLEM_KINDS, planCluster, wantedNamespaces },
    { TokenAuthentication },
  ] = await Promise.all([import("@pulsewire/admin"), import("@pulsewire/admin/internal"), import("@pulsewire/client")]);
  const { catalog, config } = runtime.parts;
  const namespaces = wantedNamespaces(needs);
  for (const [tenant = ""] of namespaces.map((name) => name.split("/"))) {
    if (!catalog.tenant(tenant)) catalog.putTenant(tenant, { adminRoles: [], allowedClusters: [config.clusterName] });
  }
  const authentication = new TokenAuthentication(tokenOf(runtime, SUPERUSER));
  const admin = new PulsarAdmin({ serviceUrl: runtime.endpoint(0).address.webServiceUrl, authentication });
  try {
    // A test may want to see a policy refuse its service.
    const allow = [...HARMLESS_PROBLEMS, ...POLICY_PROBLEM_KINDS];
    const { changes, problems } = await planCluster(admin, needs, { allow });
    const harmful = problems.filter(({ kind }) => !allow.includes(kind));
    if (harmful.length > 0) throw new Error(harmful.map(({ text }) => text).join("; "));
    await applyChanges(admin, needs, changes, {}, () => {});
    const withFamily = familyNamespaces(needs);
    for (const name of new Set(["public/default", ...namespaces])) {
      await admin.namespaces.setIsAllowAutoUpdateSchema(name, withFamily.has(name));
    }
    // A plan fails until an operator has done the same.
    for (const name of withFamily) {
      await admin.namespaces.setAutoTopicCreation(name, { allowAutoTopicCreation: true, topicType: "non-partitioned" });
      await admin.namespaces.setAutoSubscriptionCreation(name, { allowAutoSubscriptionCreation: true });
    }
  } finally {
    await admin.close();
  }
}

function invalid(cause: unknown): BrokerError {
  return new BrokerError("INVALID_OPTIONS", `invalid lockedDown option: ${reasonOf(cause)}`, { cause });
}
