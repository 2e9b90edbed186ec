import type { Consumer } from "../../../src/consumer/consumer.ts";
import type { PatternConsumerOptions } from "../../../src/consumer/options/consumer-options.ts";
import { FakeServiceConnection } from "./fake-service-connection.ts";
import { full, TopicsFixture } from "./topics-fixture.ts";

/** The default discovery period. */
export const PERIOD_MS = 60_000;

/** A fake cluster that can list and watch topics. */
export class PatternFixture extends TopicsFixture {
  readonly services: FakeServiceConnection[] = [];
  prepareService: (service: FakeServiceConnection) => void = () => {};

  constructor(topics: readonly string[] = [], watches = true) {
    super();
    this.topics = topics.map(full);
    const connect = async (): Promise<FakeServiceConnection> => {
      const service = new FakeServiceConnection(() => this.topics, watches);
      this.prepareService(service);
      this.services.push(service);
      return service;
    };
    this.context = { ...this.context, serviceConnector: { connect } };
  }

  get service(): FakeServiceConnection {
    const newest = this.services.at(-1);
    if (newest === undefined) throw new Error("no watcher has connected yet");
    return newest;
  }

  pattern(options: Partial<PatternConsumerOptions<string>> = {}): Promise<Consumer<string>> {
    return this.subscribe({ topicsPattern: "t-.*", ...options } as PatternConsumerOptions<string>);
  }

  /** Replaces the broker's topics and notifies the watcher. */
  change(topics: readonly string[]): void {
    const before = this.topics;
    this.topics = topics.map(full);
    this.service.sendUpdate(
      this.topics.filter((topic) => !before.includes(topic)),
      before.filter((topic) => !this.topics.includes(topic)),
    );
  }
}
