import { isAtLeast, type StartOptions } from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, describe, inject, it, type TestContext } from "vitest";
import type {
  BrokerAdapter,
  BrokerName,
  BrokerUnderTest,
  Capability,
  ClusterBroker,
  OwnBroker,
  OwnBrokerOptions,
  OwnCluster,
} from "../broker/broker-adapter.ts";
import { createAdapter } from "../broker/create-adapter.ts";
import type { SharedBrokerState } from "../broker/shared-broker.ts";
import { knownFailure } from "../known-failures/known-failures.ts";
import { whySkippedBehindProxy } from "../pulsar-proxy/skipped.ts";
import { whySkippedOnProfile } from "../run/needed-settings.ts";
import { type Profile, sharedSettings } from "../run/profiles.ts";
import { type BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";

/** Declares one test. `timeoutMs` defaults to 60,000. `vitest.config.ts` describes the tags. */
export type DeclareBehaviour<B extends BehaviourBroker> = (
  name: string,
  body: (context: BehaviourContext<B>) => Promise<void>,
  timeoutMs?: number,
  tags?: string[],
) => void;

type DeclareGroup = (behaviour: DeclareBehaviour<OwnBroker>, brokerName: BrokerName) => void;

/** `admin` and `adminUrl` use the first running broker. */
export interface ClusterUnderTest extends BehaviourBroker {
  readonly cluster: OwnCluster;
}

export interface GroupOptions {
  /** Runs the tests only on brokers with this Pulsar version, such as `5.0`, or a newer one. */
  readonly minVersion?: string | undefined;
}

interface OwnGroupOptions extends GroupOptions {
  /** For settings that the other broker lacks. */
  readonly only?: BrokerName;
}

interface SharedGroupOptions extends GroupOptions {
  readonly skipReason?: string | undefined;
  readonly tags?: (broker: BrokerName) => readonly string[];
}

/** Declares tests that run on the shared instance of each kind of broker, unless there is a `skipReason`. */
export function onEachBroker(
  title: string,
  declare: (behaviour: DeclareBehaviour<BrokerUnderTest>, broker: BrokerUnderTest) => void,
  { minVersion, skipReason, tags }: SharedGroupOptions = {},
): void {
  forEachAdapter(title, minVersion, (adapter, state) => {
    const reason = state.kind === "missing" ? state.reason : skipReason;
    group(title, adapter, reason, tags?.(adapter.name) ?? [], () =>
      declare(
        declarer(title, adapter, () => adapter.shared),
        adapter.shared,
      ),
    );
  });
}

/** Declares tests that run on a broker with a profile's settings. */
export function onProfile(title: string, profile: Profile, declare: DeclareGroup): void {
  // The gate has no time to start a JVM for every profile.
  const tags = profile === "transactions" || profile === "production" ? (["long-on-pulsar"] as const) : [];
  forEachAdapter(title, undefined, (adapter) =>
    brokerGroup(title, adapter, [...tags], () => adapter.borrow(profile), declare),
  );
}

/** Declares tests whose settings fit no profile. They need another JVM, so they are long tests on Apache Pulsar. */
export function onOwnBroker(
  title: string,
  { minVersion, only, ...options }: OwnBrokerOptions & OwnGroupOptions,
  declare: DeclareGroup,
): void {
  forEachAdapter(title, minVersion, (adapter) => {
    if (only === undefined || only === adapter.name)
      brokerGroup(title, adapter, ["long-on-pulsar"], () => adapter.startOwn(options), declare);
    // Without the broker's tag, no step on Apache Pulsar would choose this placeholder.
    else it.skip(`${title} (skipped: needs ${only})`, { tags: [adapter.name] }, () => {});
  });
}

/** Declares tests that start or borrow their brokers themselves. */
export function onEachAdapter(title: string, declare: (adapter: BrokerAdapter) => void): void {
  forEachAdapter(title, undefined, (adapter) =>
    group(title, adapter, whyNotStarted(adapter, "own-instance"), [], () => declare(adapter)),
  );
}

function brokerGroup(
  title: string,
  adapter: BrokerAdapter,
  tags: readonly string[],
  start: () => Promise<OwnBroker>,
  declare: DeclareGroup,
): void {
  group(title, adapter, whyNotStarted(adapter, "own-instance"), tags, () => {
    const broker = groupFixture(start, (started) => started.close());
    declare(declarer(title, adapter, broker), adapter.name);
  });
}

/** Declares tests that run on a dedicated cluster. They are long tests on Apache Pulsar. */
export function onOwnCluster(
  title: string,
  { minVersion, ...options }: StartOptions & GroupOptions & { readonly brokers?: number },
  declare: (behaviour: DeclareBehaviour<ClusterUnderTest>) => void,
): void {
  forEachAdapter(title, minVersion, (adapter) => {
    group(title, adapter, whyNotStarted(adapter, "cluster"), ["long-on-pulsar"], () => {
      const own = groupFixture(
        () => adapter.startCluster(options),
        (cluster) => cluster.close(),
      );
      declare(
        declarer(title, adapter, () => {
          const cluster = own();
          const { adminUrl, admin } = firstRunning(cluster);
          return { cluster, serviceUrl: cluster.serviceUrl, adminUrl, admin };
        }),
      );
    });
  });
}

function whyNotStarted(adapter: BrokerAdapter, capability: Capability): string | undefined {
  if (sharedSettings() !== undefined) return "PULSEWIRE_PROFILE changes only the shared broker";
  return adapter.missing(capability);
}

function firstRunning(cluster: OwnCluster): ClusterBroker {
  const broker = cluster.brokers.find(({ state }) => state === "running") ?? cluster.brokers[0];
  if (broker === undefined) throw new Error("the cluster has no broker");
  return broker;
}

function forEachAdapter(
  title: string,
  minVersion: string | undefined,
  declare: (adapter: BrokerAdapter, state: SharedBrokerState) => void,
): void {
  const states = inject("brokers").filter(({ version }) => minVersion === undefined || isAtLeast(version, minVersion));
  if (states.length === 0) it.skip(`${title} (skipped: needs Apache Pulsar ${minVersion} or newer)`, () => {});
  for (const state of states) declare(createAdapter(state), state);
}

function group(
  title: string,
  adapter: BrokerAdapter,
  reason: string | undefined,
  tags: readonly string[],
  declare: () => void,
): void {
  const options = { tags: [adapter.name, ...tags] };
  if (reason === undefined) describe(`${title} [${adapter.name}]`, options, declare);
  else describe.skip(`${title} [${adapter.name}] (skipped: ${reason})`, options, declare);
}

/** Starts a resource before a group's tests and closes it after them. Returns its getter. */
export function groupFixture<T>(start: () => Promise<T>, close: (instance: T) => Promise<void>): () => T {
  let instance: T | undefined;
  let starting: Promise<T> | undefined;
  beforeAll(async () => {
    starting = start();
    instance = await starting;
  });
  afterAll(async () => {
    // A start that outlasted its hook must be closed too, or it would keep its turn on a broker.
    await starting?.then(close, () => {});
  });
  return () => {
    if (instance === undefined) throw new Error("this group's fixture is only available inside its tests");
    return instance;
  };
}

function declarer<B extends BehaviourBroker>(
  title: string,
  adapter: BrokerAdapter,
  broker: () => B,
): DeclareBehaviour<B> {
  return (name, body, timeoutMs = 60_000, tags = []) => {
    const failure = knownFailure(adapter.name, title, name);
    const run = async ({ signal, onTestFinished }: TestContext): Promise<void> => {
      const context = new BehaviourContext(broker(), adapter.shared.version, signal);
      // Unlike a `finally`, this also runs after a timeout, when the test body is still pending.
      onTestFinished(async ({ task }) => {
        if (failure === undefined) await context.explain(task.result?.errors?.[0]);
        await context.end();
      }, timeoutMs);
      await context.begin();
      await body(context);
    };
    const skipReason = whySkippedBehindProxy(title, name) ?? whySkippedOnProfile(adapter.name, title, name);
    if (skipReason !== undefined) it.skip(`${name} (skipped: ${skipReason})`, { tags }, run);
    else if (failure === undefined) it(name, { timeout: timeoutMs, tags }, run);
    else it.fails(`${name} (known failure: ${failure})`, { timeout: timeoutMs, tags }, run);
  };
}
