import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fuzzBudget } from "../../../../protocol/test/fuzz-budget.ts";
import { AuthorizationError, NotConnectedError, TopicNotFoundError } from "../../../src/errors.ts";
import { reactions } from "../../util/manual-clock.ts";
import { PatternFixture, PERIOD_MS } from "./pattern-fixture.ts";
import { full } from "./topics-fixture.ts";

const NAMES = ["t-a", "t-b", "t-p-partition-0", "t-p-partition-1", "other"];

type Step =
  | { readonly kind: "toggle"; readonly name: string; readonly isNotified: boolean }
  | { readonly kind: "refuse" | "hold" | "allow" | "cut"; readonly name: string }
  | { readonly kind: "cut service" | "fail lists" | "answer lists" }
  | { readonly kind: "pass"; readonly ms: number };

const name = fc.constantFrom(...NAMES);
const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ kind: fc.constant("toggle" as const), name, isNotified: fc.boolean() }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constantFrom("refuse", "hold", "allow", "cut"), name }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom("cut service", "fail lists", "answer lists") }) },
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constant("pass" as const), ms: fc.constantFrom(1, 100, 1000, PERIOD_MS) }),
  },
) as fc.Arbitrary<Step>;

/** A cluster that creates and deletes topics, and may reject or stall requests. */
class FlakyCluster {
  readonly fixture = new PatternFixture();
  readonly #refused: Set<string> = new Set();
  readonly #held: Set<string> = new Set();
  /** Callbacks that resume stalled requests. */
  readonly #waiting: Set<() => void> = new Set();

  constructor() {
    this.fixture.prepare = (topic, connection) =>
      connection.answers.set("SUBSCRIBE", async () => {
        while (this.#held.has(topic)) await new Promise<void>((resolve) => this.#waiting.add(resolve));
        if (!this.fixture.topics.includes(topic)) throw new TopicNotFoundError("no such topic");
        if (this.#refused.has(topic)) throw new AuthorizationError("no");
        return {};
      });
  }

  async take(action: Step): Promise<void> {
    const { fixture } = this;
    switch (action.kind) {
      case "toggle":
        this.#toggle(full(action.name), action.isNotified);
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
        for (const { topic, connection } of fixture.all) if (topic === full(action.name)) connection.close();
        break;
      case "cut service":
        for (const service of fixture.services) service.close(new NotConnectedError("cut"));
        break;
      case "fail lists":
        fixture.listingError = new AuthorizationError("not now");
        break;
      case "answer lists":
        fixture.listingError = undefined;
        break;
      case "pass":
        await fixture.clock.advance(action.ms);
        break;
    }
    await reactions();
  }

  /** Clears all faults and waits for every retry. */
  async recover(): Promise<void> {
    this.fixture.listingError = undefined;
    for (const topic of NAMES) this.#allow(full(topic));
    for (let rounds = 0; rounds < 4; rounds++) await this.fixture.clock.advance(PERIOD_MS);
  }

  #toggle(topic: string, isNotified: boolean): void {
    const { fixture } = this;
    const exists = fixture.topics.includes(topic);
    fixture.topics = exists ? fixture.topics.filter((other) => other !== topic) : [...fixture.topics, topic];
    const service = fixture.services.at(-1);
    if (isNotified) service?.sendUpdate(exists ? [] : [topic], exists ? [topic] : []);
    // A broker closes the consumers of a topic that is deleted.
    if (exists) for (const { topic: of, connection } of fixture.all) if (of === topic) connection.closeConsumer();
  }

  #allow(topic: string): void {
    this.#refused.delete(topic);
    this.#held.delete(topic);
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}

describe("pattern consumer under random topic changes", () => {
  it("converges on one consumer per matching topic and cleans up on close", async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 40 }), async (steps) => {
        const cluster = new FlakyCluster();
        const { fixture } = cluster;
        const consumer = await fixture.pattern();
        for (const action of steps) await cluster.take(action);
        await cluster.recover();
        const expected = fixture.topics.filter((topic) => topic !== full("other")).sort();
        expect(fixture.attached.map(full)).toEqual(expected);
        expect([...consumer.topics.values()].every((state) => state === "ready")).toBe(true);
        expect(consumer.state).toBe("ready");
        const created = fixture.all.filter(({ connection }) =>
          connection.subscribes.some(({ forceTopicCreation }) => forceTopicCreation !== false),
        );
        expect(created).toEqual([]);
        await consumer.close();
        expect(fixture.attached).toEqual([]);
        expect(fixture.services.some(({ hasWatcher }) => hasWatcher)).toBe(false);
        expect(fixture.clock.pendingTimers).toBe(0);
      }),
      fuzzBudget(8),
    );
  }, 120_000);
});
