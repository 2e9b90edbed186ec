// The lists are enough, and nothing in them is needless.
import { setTimeout as sleep } from "node:timers/promises";
import { Logger as NestLogger } from "@nestjs/common";
import { checkRole, type GrantAction, PulsarAdmin } from "@pulsewire/admin";
import { planCluster, readCluster } from "@pulsewire/admin/internal";
import { EmbeddedBroker } from "@pulsewire/broker";
import { type Logger, PulsarClient, TokenAuthentication } from "@pulsewire/client";
import { Deferred, reasonOf, silentLogger } from "@pulsewire/protocol/internal";
import { beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import { createShop } from "./shop.ts";

/** A feature that works takes a few milliseconds to get past the place where it was refused. */
const STUCK_MS = 1500;

const GRANTS = `
api produce orders
api consume invoices
api consume audit
api produce ticks
api consume api-replies
api produce shipping-control
billing consume orders
billing produce orders-billing-RETRY
billing consume orders-billing-RETRY
billing produce orders-billing-DLQ
billing consume orders-billing-DLQ
billing produce pulsewire-crashes-billing
billing consume pulsewire-crashes-billing
billing produce invoices
billing produce audit
shipping produce shipments
shipping consume shipments
shipping produce pulsar/system
shipping produce shipments-shipping-DLQ
shipping consume shipments-shipping-DLQ
shipping consume ticks
shipping consume shipping-control
shipping produce labels
shipping produce api-replies
pages produce chat
pages consume chat
clerk consume legacy
clerk produce legacy-old-DLQ
clerk consume legacy-old-DLQ
clerk produce ledger
clerk produce pulsar/system
analyst consume ledger
watcher consume .`
  .trim()
  .split("\n");

// Nest's logger is global, so each test looks for its own namespace.
const nestListeners = new Set<(text: string) => void>();
beforeAll(() => {
  const report = (text: unknown): void => {
    for (const listener of nestListeners) listener(String(text));
  };
  const spies = (["warn", "error"] as const).map((level) =>
    vi.spyOn(NestLogger.prototype, level).mockImplementation(report),
  );
  return () => {
    for (const spy of spies) spy.mockRestore();
  };
});

let count = 0;

async function start({ onTestFinished }: TestContext) {
  const namespace = `shop/n${++count}x`;
  const shop = createShop(namespace);
  const broker = await EmbeddedBroker.start({ lockedDown: shop.cluster });
  const closers: (() => unknown)[] = [() => broker.close()];
  onTestFinished(async () => {
    for (const close of closers.toReversed()) await close();
  });
  const onEnd = (close: () => unknown): void => void closers.push(close);
  const credentials = (role: string) => ({ authentication: new TokenAuthentication(broker.token(role)) });
  const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl, ...credentials("superuser") });
  onEnd(() => admin.close());
  const check = async (role: string): Promise<string[]> => {
    await using client = new PulsarClient({
      serviceUrl: broker.serviceUrl,
      ...credentials(role),
      logger: { ...silentLogger },
    });
    return await checkRole(client, shop.cluster, role);
  };
  const plan = async (overrides = {}) =>
    (await planCluster(admin, { ...(await readCluster(shop.cluster)), ...overrides }, {})).changes;
  const refusal = new Deferred<string>();
  const listen = (text: string): void => {
    if (/may not|not allowed|grant/u.test(text) && !text.startsWith("the cluster lacks")) refusal.resolve(text);
  };
  const listenToNest = (text: string): void => void (text.includes(namespace) && listen(text));
  nestListeners.add(listenToNest);
  onEnd(() => nestListeners.delete(listenToNest));
  const log: Logger["error"] = (text, fields) => listen(`${text}: ${reasonOf(fields?.["error"] ?? "")}`);
  const run = () => shop.run(broker, { ...silentLogger, warn: log, error: log }, onEnd);
  return { namespace, roles: Object.keys(shop.cluster), admin, check, plan, run, refusal: refusal.promise };
}

it("runs every feature with exactly these grants", async (context) => {
  const { namespace, roles, admin, check, plan, run, refusal } = await start(context);
  expect(await plan()).toEqual([]);
  expect(await Promise.all(roles.map(check))).toEqual(roles.map(() => []));
  expect(await Promise.race([run().then(() => "works"), refusal])).toBe("works");

  const lines = (permissions: object, name: string): string[] =>
    Object.entries(permissions).flatMap(([role, actions]) =>
      actions.map((action: string) => `${role} ${action} ${name}`),
    );
  const { auth_policies: grants } = (await admin.namespaces.getPolicies(namespace)) as {
    auth_policies: { namespace_auth: object; destination_auth: Record<string, object> };
  };
  const found = [
    ...Object.entries<object>(grants.destination_auth).flatMap(([topic, each]) =>
      lines(each, topic.replace(/.*\//u, "")),
    ),
    ...lines(grants.namespace_auth, "."),
    ...lines(await admin.namespaces.getPermissions("pulsar/system"), "pulsar/system"),
  ];
  expect(found.sort()).toEqual(GRANTS.toSorted());
});

describe.concurrent("without one grant, the plan and the start check name it, and a feature fails", () => {
  it.for(GRANTS)("%s", { timeout: 60_000 }, async (line, context) => {
    const { namespace, admin, check, plan, run, refusal } = await start(context);
    const [role, action, name] = line.split(" ") as [string, GrantAction, string];
    const isNamespace = name === "." || name.includes("/");
    const domain = name.endsWith("-control") ? "non-persistent" : "persistent";
    const target = isNamespace ? name.replace(".", namespace) : `${domain}://${namespace}/${name}`;
    if (isNamespace) await admin.namespaces.revokePermissionsOnNamespace(target, role);
    else {
      const others = (await admin.topics.getPermissions(target))[role]?.filter((each) => each !== action) ?? [];
      await admin.topics.grantPermission(target, role, others);
    }

    // Inspecting the topics takes most of the time, and the grants do not depend on it.
    context.expect(await plan({ topics: [] })).toMatchObject([{ kind: "grant", role, target, actions: [action] }]);
    const place = isNamespace ? `the namespace ${target}` : target;
    context.expect(await check(role)).toEqual([`the cluster lacks the grant "${action}" on ${place}`]);
    const stuck = refusal.then((text) => sleep(STUCK_MS, text));
    const outcome = await Promise.race([run().then(() => "works", reasonOf), stuck]);
    context.expect(outcome).toMatch(/may not|not allowed|grant|AUTHORIZATION|refused|status 403/u);
  });
});
