import { silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { createConsumer } from "../../src/create/create-consumer.ts";
import { type Outcome, rateLimited, UNSETTLED } from "../../src/handling/calls/outcome.ts";
import type { Attempt } from "../../src/handling/dispatch.ts";
import { Processor } from "../../src/handling/processor.ts";
import { HandlingReports } from "../../src/handling/reports/handling-reports.ts";
import { planWorker } from "../../src/worker/worker-options.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { single } from "../consumer/entries.ts";
import { nth, outcome } from "../test-kit.ts";
import { base } from "../worker/worker-fixture.ts";

/** Creates a processor that fails each first attempt, and leaves later ones to the test. */
function create(failure: Outcome = { kind: "failed", reason: "not now" }) {
  const broker = new FakeConsumerBroker();
  const { context, clock } = broker;
  const { signal } = new AbortController();
  const attempts: Attempt[] = [];
  const options = { ...base, retry: { mode: "inline" }, handler() {} } as const;
  const processor = new Processor(planWorker(options), {
    clock,
    client: {} as never,
    rate: undefined,
    reports: new HandlingReports({ name: "w" }, { clock, logger: { ...silentLogger } }, new TypedEmitter(silentLogger)),
    createDispatch: () => ({
      screen: () => undefined,
      call([attempt]): Outcome {
        attempts.push(attempt);
        return attempt.number === 1 ? failure : UNSETTLED;
      },
    }),
  });
  const resolved = resolveConsumerOptions(processor.consumerOptions, context.random);
  const subscribe = () => processor.subscribe(() => createConsumer(resolved, context, signal), signal);
  const deliver = async (waitMs: number): Promise<void> => {
    broker.connection.deliver(single(0, "a"));
    await outcome(Promise.resolve());
    await clock.advance(waitMs);
  };
  return { broker, processor, attempts, subscribe, deliver };
}

it("keeps the attempt count, but not the backoff, when it leaves and subscribes again", async () => {
  const { processor, attempts, subscribe, deliver } = create();
  const first = await subscribe();
  await deliver(5);
  await processor.leave();
  expect([first.state, processor.consumer]).toEqual(["closed", undefined]);
  await subscribe();
  await deliver(5);
  expect([processor.state, attempts.map(({ number }) => number)]).toEqual(["ready", [1, 2]]);
});

it("keeps a topic's pause when it leaves and subscribes again", async () => {
  const { broker, processor, attempts, subscribe, deliver } = create(rateLimited("busy", 10_000));
  await subscribe();
  await deliver(5);
  await processor.leave();
  await subscribe();
  await deliver(9000);
  expect(attempts).toHaveLength(1);
  await broker.clock.advance(1000);
  expect(attempts).toHaveLength(2);
});

it("closes a consumer that subscribes after the shutdown has begun", async () => {
  const { processor, subscribe } = create();
  const subscribing = subscribe();
  await processor.drain(1000);
  expect((await subscribing).state).toBe("closed");
});

it("keeps a first attempt in its handler's batch once a retry is planned", async () => {
  const { attempts, subscribe, deliver } = create();
  await subscribe();
  await deliver(1100);
  expect(attempts.map(({ runsAlone }) => runsAlone)).toEqual([false, true]);
});

it("lets only the latest attempt settle a message", async () => {
  const { broker, attempts, subscribe, deliver } = create();
  await subscribe();
  await deliver(1100);
  await nth(attempts, 0).ack();
  await broker.clock.advance(5);
  expect(broker.connection.acked).toEqual([]);
  await nth(attempts, 1).ack();
  await broker.clock.advance(5);
  expect(broker.connection.acked).toEqual(["1:0"]);
});
