import { type BrokerOptions, EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { withNestLogger } from "../logger.ts";
import { TestCaller } from "./test-caller.ts";

/** An embedded broker with a client and a Nest client proxy. */
export class RunningPulsar {
  readonly broker: EmbeddedBroker;
  readonly client: PulsarClient;
  readonly caller: TestCaller;

  private constructor(broker: EmbeddedBroker) {
    this.broker = broker;
    this.client = new PulsarClient(withNestLogger({ serviceUrl: broker.serviceUrl }));
    this.caller = new TestCaller({ client: this.client });
  }

  static async start(options: BrokerOptions): Promise<RunningPulsar> {
    return new RunningPulsar(await EmbeddedBroker.start(options));
  }

  async close(): Promise<void> {
    await this.caller.close();
    await this.client.close();
    await this.broker.close();
  }
}
