import { isAtLeast, type StartOptions } from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, describe, inject, it, type TestContext } from "vitest";
import type {
  BrokerAdapter,
  BrokerName,
  BrokerUnderTest,
  ClusterBroker,
  OwnBroker,
  OwnBrokerOptions,
  OwnCluster,
} from "../broker/broker-adapter.ts";
import { createAdapter } from "../broker/create-adapter.ts";
import type { SharedBrokerState } from "../broker/shared-broker.ts";
import { knownFailure } from "../known-failures/known-failures.ts";
import { whySkippedBehindProxy } from "../pulsar-proxy/skipped.ts";
import { type BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";

/** Declares one test. `timeoutMs` defaults to 60,000. */
export type DeclareBehaviour<B extends BehaviourBroker> = (
  name: string,
  body: (context: BehaviourContext<B>) => Promise<void>,
  timeoutMs?: number,
) => void;

/** `admin` uses the first running broker. */
export interface ClusterUnderTest extends BehaviourBroker {
  readonly cluster: OwnCluster;
}

export interface GroupOptions {
  /** Runs the tests only on brokers with this Pulsar version, such as `5.0`, or a newer one. */
  readonly minVersion?: string | undefined;
}

/** Declares tests that run on the shared instance of each kind of broker, unless there is a `skipReason`. */
export function onEachBroker(
  title: string,
  declare: (behaviour: DeclareBehaviour<BrokerUnderTest>, broker: BrokerUnderTest) => void,
  { minVersion, skipReason }: GroupOptions & { readonly skipReason?: string | undefined } = {},
): void {
  forEachAdapter(title, minVersion, (adapter, state) => {
    const reason = state.kind === "missing" ? state.reason : skipReason;
    group(title, adapter, reason, () =>
      declare(
        declarer(title, adapter, () => adapter.shared),
        adapter.shared,
      ),
    );
  });
}

/** Declares tests that run on a dedicated broker, which they can configure, stop and kill. */
export function onOwnBroker(
  title: string,
  { minVersion, ...options }: OwnBrokerOptions & GroupOptions,
  declare: (behaviour: DeclareBehaviour<OwnBroker>, brokerName: BrokerName) => void,
): void {
  forEachAdapter(title, minVersion, (adapter) => {
    group(title, adapter, adapter.missing("own-instance"), () => {
      const own = groupFixture(
        () => adapter.startOwn(options),
        (broker) => broker.close(),
      );
      declare(declarer(title, adapter, own), adapter.name);
    });
  });
}

/** Declares tests that run on a dedicated cluster. */
export function onOwnCluster(
  title: string,
  { minVersion, ...options }: StartOptions & GroupOptions & { readonly brokers?: number },
  declare: (behaviour: DeclareBehaviour<ClusterUnderTest>) => void,
): void {
  forEachAdapter(title, minVersion, (adapter) => {
    group(title, adapter, adapter.missing("cluster"), () => {
      const own = groupFixture(
        () => adapter.startCluster(options),
        (cluster) => cluster.close(),
      );
      declare(
        declarer(title, adapter, () => {
          const cluster = own();
          return { cluster, serviceUrl: cluster.serviceUrl, admin: firstRunning(cluster).admin };
        }),
      );
    });
  });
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

function group(title: string, adapter: BrokerAdapter, reason: string | undefined, declare: () => void): void {
  if (reason === undefined) describe(`${title} [${adapter.name}]`, declare);
  else describe.skip(`${title} [${adapter.name}] (skipped: ${reason})`, declare);
}

/** Starts a resource before a group's tests and closes it after them. Returns its getter. */
export function groupFixture<T>(start: () => Promise<T>, close: (instance: T) => Promise<void>): () => T {
  let instance: T | undefined;
  beforeAll(async () => {
    instance = await start();
  });
  afterAll(async () => {
    if (instance !== undefined) await close(instance);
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
  return (name, body, timeoutMs = 60_000) => {
    const failure = knownFailure(adapter.name, title, name);
    const run = async ({ signal, onTestFinished }: TestContext): Promise<void> => {
      const context = new BehaviourContext(broker(), adapter.shared.version, signal);
      // Unlike a `finally`, this also runs after a timeout, when the test body is still pending.
      onTestFinished(async ({ task }) => {
        if (failure === undefined) await context.explain(task.result?.errors?.[0]);
        await context.end();
      }, timeoutMs);
      await body(context);
    };
    const skipReason = whySkippedBehindProxy(title, name);
    if (skipReason !== undefined) it.skip(`${name} (skipped: ${skipReason})`, run);
    else if (failure === undefined) it(name, { timeout: timeoutMs }, run);
    else it.fails(`${name} (known failure: ${failure})`, { timeout: timeoutMs }, run);
  };
}
