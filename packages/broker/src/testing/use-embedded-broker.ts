import { randomBytes } from "node:crypto";
import { EmbeddedBroker } from "../embedded-broker.ts";
import { BrokerError } from "../errors.ts";
import type { BrokerFaults } from "../faults/broker-faults.ts";
import type { InspectedTopics } from "../inspect/inspected-topics.ts";
import type { BrokerOptions } from "../options/broker-options.ts";

/** Registers a setup or teardown function with a test framework. */
export type TestHook = (run: () => Promise<void>) => unknown;

/**
 * A pair of test framework hooks: `{ beforeAll, afterAll }` for Vitest and Jest, `{ before, after }` for node:test and
 * Mocha, or `{ beforeEach, afterEach }` for any of them.
 */
export type TestHooks =
  | { readonly beforeAll: TestHook; readonly afterAll: TestHook }
  | { readonly before: TestHook; readonly after: TestHook }
  | { readonly beforeEach: TestHook; readonly afterEach: TestHook };

/** A broker that the test framework starts and stops. Use it only inside tests and hooks. */
export interface BrokerFixture {
  /** The running broker. @throws BrokerError ALREADY_CLOSED before setup or after teardown */
  readonly broker: EmbeddedBroker;
  /** `pulsar://host:port` */
  readonly serviceUrl: string;
  /** `http://host:port` */
  readonly webServiceUrl: string;
  readonly topics: InspectedTopics;
  readonly faults: BrokerFaults;
  /**
   * Returns a unique topic name, `persistent://public/default/<name>-<unique>`, without creating the topic. For a
   * definition, use `orders.named(pulsar.topic())`.
   *
   * @param name may contain letters, digits, `-`, `_` and `.`. Default: `topic`.
   */
  topic(name?: string): string;
}

/**
 * Runs a dedicated broker for a test file: `const broker = useEmbeddedBroker({ beforeAll, afterAll });`
 *
 * @param options passed to `EmbeddedBroker.start`
 */
export function useEmbeddedBroker(hooks: TestHooks, options: BrokerOptions = {}): BrokerFixture {
  let broker: EmbeddedBroker | undefined;
  let topics = 0;
  const running = (): EmbeddedBroker => {
    if (broker !== undefined) return broker;
    throw new BrokerError(
      "ALREADY_CLOSED",
      "the broker is only available inside tests and hooks, not during test collection",
    );
  };
  const [begin, end] = pairOf(hooks);
  begin(async () => {
    broker = await EmbeddedBroker.start(options);
  });
  end(async () => {
    const ending = broker;
    broker = undefined;
    await ending?.close();
  });
  return {
    get broker() {
      return running();
    },
    get serviceUrl() {
      return running().serviceUrl;
    },
    get webServiceUrl() {
      return running().webServiceUrl;
    },
    get topics() {
      return running().topics;
    },
    get faults() {
      return running().faults;
    },
    topic: (name = "topic") => {
      if (!/^[\w.-]+$/.test(name)) {
        throw new BrokerError(
          "INVALID_OPTIONS",
          `invalid topic name ${JSON.stringify(name)}: use only letters, digits, "-", "_" and "."`,
        );
      }
      return `persistent://public/default/${name}-${++topics}-${randomBytes(4).toString("hex")}`;
    },
  };
}

function pairOf(hooks: TestHooks): readonly [TestHook, TestHook] {
  if ("beforeAll" in hooks) return [hooks.beforeAll, hooks.afterAll];
  if ("before" in hooks) return [hooks.before, hooks.after];
  return [hooks.beforeEach, hooks.afterEach];
}
