import type { Context } from "../context.ts";
import { aligned, textOf } from "../terminal/text.ts";

export async function list({ admin, signal, terminal }: Context, tenant = "public"): Promise<void> {
  const namespaces = await admin.namespaces.getNamespaces(tenant, { signal });
  const rows = namespaces.sort().map((namespace) => ({ namespace }));
  await terminal.list(rows, `No namespaces in ${tenant}.`);
}

export async function show({ admin, signal, terminal }: Context, namespace: string): Promise<void> {
  const policies = { namespace, ...(await admin.namespaces.getPolicies(namespace, { signal })) };
  // Most policies are unset.
  const set = Object.entries(policies).filter(([, value]) => !/^(null|\{\}|\[\]|)$/.test(textOf(value)));
  await terminal.result(policies, ...aligned(set));
}

export async function create(context: Context, namespace: string): Promise<void> {
  await context.admin.namespaces.createNamespace(namespace, { signal: context.signal });
  await context.reportChange({ namespace }, `Created namespace ${namespace}`);
}

export async function remove(context: Context, namespace: string): Promise<void> {
  const { admin, signal } = context;
  await context.confirm(`Delete namespace ${namespace}`);
  await admin.namespaces.deleteNamespace(namespace, { signal });
  await context.reportChange({ namespace, deleted: true }, `Deleted namespace ${namespace}`);
}
