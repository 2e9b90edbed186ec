import { BrokerError, type BrokerOptions, EmbeddedBroker, type WaitUntilHandledOptions } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { monotonicNow } from "@pulsewire/protocol/internal";
import { withNestLogger } from "../logger.ts";
import { TestCaller } from "./test-caller.ts";

/** Covers the first default retry, and fits in Mocha's default timeout of two seconds. */
const REAL_TIME_MS = 1200;

/** No wait starts in real time once earlier ones have taken this long. That fits Jest's and Vitest's 5 s timeout. */
const REAL_TIME_BUDGET_MS = 2500;

/** An embedded broker with a client and a Nest client proxy. */
export class RunningPulsar {
  readonly broker: EmbeddedBroker;
  readonly client: PulsarClient;
  readonly caller: TestCaller;
  #realTimeLeftMs = REAL_TIME_BUDGET_MS;

  private constructor(broker: EmbeddedBroker) {
    this.broker = broker;
    this.client = new PulsarClient(withNestLogger({ serviceUrl: broker.serviceUrl }));
    this.caller = new TestCaller({ client: this.client });
  }

  static async start(options: BrokerOptions): Promise<RunningPulsar> {
    return new RunningPulsar(await EmbeddedBroker.start(options));
  }

  /** See `PulsarFixture`. */
  async waitUntilHandled(pattern: unknown, subscription?: string, options?: WaitUntilHandledOptions): Promise<void> {
    const topic = this.caller.topicOf(pattern);
    // Tests written for a release that skipped no delays pass no options, and may wait through a short outage.
    if (options === undefined && this.#realTimeLeftMs > 0) {
      const startedAtMs = monotonicNow();
      try {
        await this.broker.waitUntilHandled(topic, subscription, { skipDelays: false, timeoutMs: REAL_TIME_MS });
        this.#realTimeLeftMs -= monotonicNow() - startedAtMs;
        return;
      } catch (error) {
        if (!(error instanceof BrokerError && error.code === "TIMEOUT")) throw error;
        // A test that waits for several dead letters would time out if each wait took this long.
        this.#realTimeLeftMs = 0;
      }
    }
    await this.broker.waitUntilHandled(topic, subscription, options);
  }

  async close(): Promise<void> {
    await this.caller.close();
    await this.client.close();
    await this.broker.close();
  }
}
