import type { BrokerOptions, EmbeddedBroker, InspectedMessage, WaitUntilHandledOptions } from "@pulsewire/broker";
import type { TestHook, TestHooks } from "@pulsewire/broker/testing";
import type { PulsarClient } from "@pulsewire/client";
import { lastValueFrom } from "rxjs";
import type { PulsarReceipt } from "../client/pulsar-client-proxy.ts";
import { RunningPulsar } from "./running-pulsar.ts";

/** A dedicated broker and helpers for one test file. Only usable inside tests and hooks. */
export interface PulsarFixture {
  /** Inspect stored messages with `broker.topics` and inject failures with `broker.faults`. */
  readonly broker: EmbeddedBroker;
  /** `pulsar://host:port` */
  readonly serviceUrl: string;
  /**
   * A client that closes with the broker. The module's server and proxy use it after
   * `overrideProvider(getPulsarClientToken()).useValue(pulsar.client)`.
   */
  readonly client: PulsarClient;

  /** Publishes an event like `PulsarClientProxy.emit`. Resolves once it is stored. */
  emit(pattern: unknown, data: unknown): Promise<PulsarReceipt>;

  /** Sends a request like `PulsarClientProxy.send`. Resolves with the last reply, if any. */
  send<T = unknown>(pattern: unknown, data: unknown): Promise<T | undefined>;

  /**
   * Waits until every message on a topic, including pending retries, is handled or dead-lettered. Meanwhile it skips
   * long retry delays. Rejects with the remaining backlog after 10 seconds, or if the topic has no subscriptions.
   *
   * @param subscription defaults to all of the topic's subscriptions
   */
  waitUntilHandled(pattern: unknown, subscription?: string, options?: WaitUntilHandledOptions): Promise<void>;

  /** Returns a subscription's stored dead letters. The `pw-reason` property holds the cause. */
  deadLetters(pattern: unknown, subscription: string): Promise<readonly InspectedMessage[]>;
}

/**
 * Runs an embedded broker for a test file: `const pulsar = usePulsar({ beforeAll, afterAll });`. Requires
 * `@pulsewire/broker`.
 *
 * @param hooks from Vitest, Jest, node:test or Mocha, as for `useEmbeddedBroker`
 * @param options passed to `EmbeddedBroker.start`
 */
export function usePulsar(hooks: TestHooks, options: BrokerOptions = {}): PulsarFixture {
  let running: RunningPulsar | undefined;
  const pulsar = (): RunningPulsar => {
    if (running !== undefined) return running;
    throw new Error("the broker is only available inside tests and hooks, not during test collection");
  };
  const [begin, end] = pairOf(hooks);
  begin(async () => {
    running = await RunningPulsar.start(options);
  });
  end(async () => {
    const ending = running;
    running = undefined;
    await ending?.close();
  });
  return {
    get broker() {
      return pulsar().broker;
    },
    get serviceUrl() {
      return pulsar().broker.serviceUrl;
    },
    get client() {
      return pulsar().client;
    },
    emit: async (pattern, data) => lastValueFrom(pulsar().caller.emit<PulsarReceipt>(pattern, data)),
    send: async <T>(pattern: unknown, data: unknown) =>
      lastValueFrom<T, undefined>(pulsar().caller.send<T>(pattern, data), { defaultValue: undefined }),
    waitUntilHandled: async (pattern, ...rest) =>
      pulsar().broker.waitUntilHandled(pulsar().caller.topicOf(pattern), ...rest),
    deadLetters: async (pattern, subscription) =>
      pulsar().broker.deadLetters(pulsar().caller.topicOf(pattern), subscription),
  };
}

function pairOf(hooks: TestHooks): readonly [TestHook, TestHook] {
  if ("beforeAll" in hooks) return [hooks.beforeAll, hooks.afterAll];
  if ("before" in hooks) return [hooks.before, hooks.after];
  return [hooks.beforeEach, hooks.afterEach];
}
