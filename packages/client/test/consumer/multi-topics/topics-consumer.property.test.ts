import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fuzzBudget } from "../../../../protocol/test/fuzz-budget.ts";
import type { MultiTopicsConsumer } from "../../../src/consumer/multi-topics/multi-topics-consumer.ts";
import { AuthorizationError, BrokerMetadataError } from "../../../src/errors.ts";
import { reactions } from "../../util/manual-clock.ts";
import { single } from "../entries.ts";
import { full, TopicsFixture } from "./topics-fixture.ts";

const PERIOD_MS = 1000;
const TOPICS = ["a", "b", "c"];
const NAMES = ["a", "b-partition-0", "b-partition-1", "c-partition-0", "c-partition-1"];

type Step =
  | { readonly kind: "add" | "remove" | "unsubscribe" | "grow"; readonly topic: string }
  | { readonly kind: "refuse" | "hold" | "allow" | "cut" | "fail" | "deliver"; readonly name: string }
  | { readonly kind: "receive" | "pause" | "resume" }
  | { readonly kind: "pass"; readonly ms: number };

const topic = fc.constantFrom(...TOPICS);
const name = fc.constantFrom(...NAMES);
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constantFrom("add", "remove", "unsubscribe", "grow"), topic }) },
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constantFrom("refuse", "hold", "allow", "cut", "fail", "deliver"), name }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom("receive", "pause", "resume") }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant("pass"), ms: fc.constantFrom(1, 100, PERIOD_MS) }) },
) as fc.Arbitrary<Step>;

/** A multi-topic consumer on a cluster that may reject or stall requests. */
class Scenario {
  readonly fixture = new TopicsFixture();
  readonly #refused: Set<string> = new Set();
  readonly #held: Set<string> = new Set();
  readonly #waiting: Set<() => void> = new Set();
  readonly #calls: Promise<unknown>[] = [];
  /** Topics that may have been only partially unsubscribed. */
  readonly #partial: Set<string> = new Set();
  #entry = 0;
  consumer: MultiTopicsConsumer<string> | undefined;

  async start(): Promise<MultiTopicsConsumer<string>> {
    const { fixture } = this;
    fixture.partitions.set(full("b"), 2).set(full("c"), 1);
    fixture.prepare = (of, connection) => {
      for (const type of ["SUBSCRIBE", "UNSUBSCRIBE"] as const) {
        connection.answers.set(type, async () => {
          while (this.#held.has(of)) await new Promise<void>((resolve) => this.#waiting.add(resolve));
          if (!this.#refused.has(of)) return {};
          throw type === "SUBSCRIBE" ? new AuthorizationError("no") : new BrokerMetadataError("no");
        });
      }
    };
    this.consumer = await fixture.subscribeTopics(["a", "b"], { autoUpdatePartitionsIntervalMs: PERIOD_MS });
    return this.consumer;
  }

  async take(consumer: MultiTopicsConsumer<string>, action: Step): Promise<void> {
    const { fixture } = this;
    switch (action.kind) {
      case "add":
        this.#call(consumer.addTopic(action.topic));
        break;
      case "remove":
        this.#call(consumer.removeTopic(action.topic));
        break;
      case "unsubscribe":
        this.#partial.add(action.topic);
        this.#call(consumer.removeTopic(action.topic, { unsubscribe: true }));
        break;
      case "grow":
        if (action.topic === "c") fixture.partitions.set(full("c"), 2);
        break;
      case "refuse":
        this.#refused.add(full(action.name));
        break;
      case "hold":
        this.#held.add(full(action.name));
        break;
      case "allow":
        this.#allow(full(action.name));
        break;
      case "cut":
        this.#cut(full(action.name));
        break;
      case "fail":
        this.#refused.add(full(action.name));
        this.#cut(full(action.name));
        await fixture.clock.advance(100);
        break;
      case "deliver":
        this.#entry += 1;
        fixture.all.findLast(({ topic: of }) => of === full(action.name))?.connection.deliver(single(this.#entry, "x"));
        break;
      case "receive":
        this.#call(consumer.receive({ timeoutMs: 50 }).then((message) => consumer.acknowledge(message)));
        break;
      case "pause":
      case "resume":
        consumer[action.kind]();
        break;
      case "pass":
        await fixture.clock.advance(action.ms);
        break;
    }
    await reactions();
  }

  /** Clears all faults and waits for every retry and call to finish. */
  async recover(): Promise<void> {
    for (const of of NAMES) this.#allow(full(of));
    for (let rounds = 0; rounds < 4; rounds++) await this.fixture.clock.advance(60_000);
    await Promise.all(this.#calls);
  }

  /** Short names of the partitions that should be attached. Partially unsubscribed topics may lack some. */
  expected(consumer: MultiTopicsConsumer<string>): string[] {
    const { attached } = this.fixture;
    const topics = TOPICS.filter((short) => consumer.topics.get(full(short)) === "ready");
    return topics.flatMap((short) => {
      const count = this.fixture.partitions.get(full(short)) ?? 0;
      const all = count === 0 ? [short] : Array.from({ length: count }, (_, index) => `${short}-partition-${index}`);
      return this.#partial.has(short) ? all.filter((partition) => attached.includes(partition)) : all;
    });
  }

  #call(promise: Promise<unknown>): void {
    this.#calls.push(promise.catch(() => {}));
  }

  #cut(of: string): void {
    for (const { topic: other, connection } of this.fixture.all) if (other === of) connection.close();
  }

  #allow(of: string): void {
    this.#refused.delete(of);
    this.#held.delete(of);
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}

describe("multi-topic consumer under random faults", () => {
  it("consumes exactly the partitions of its reported topics and cleans up on close", async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 40 }), async (steps) => {
        const scenario = new Scenario();
        const { fixture } = scenario;
        const consumer = await scenario.start();
        for (const action of steps) await scenario.take(consumer, action);
        await scenario.recover();
        for (const state of consumer.topics.values()) expect(["ready", "failed"]).toContain(state);
        expect(fixture.attached).toEqual(scenario.expected(consumer));
        const hasFailed = consumer.state === "failed";
        expect(consumer.state).toBe(hasFailed ? "failed" : "ready");
        if (hasFailed) expect(fixture.attached).toEqual([]);
        await consumer.close();
        expect(fixture.attached).toEqual([]);
        expect(fixture.clock.pendingTimers).toBe(0);
      }),
      fuzzBudget(8),
    );
  }, 120_000);
});
