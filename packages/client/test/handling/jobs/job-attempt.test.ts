import { MessageId } from "@pulsewire/protocol";
import { Deferred, silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { resolveConsumerOptions } from "../../../src/consumer/options/resolve-consumer-options.ts";
import { createConsumer } from "../../../src/create/create-consumer.ts";
import { DONE, type Outcome, UNSETTLED } from "../../../src/handling/calls/outcome.ts";
import type { Attempt } from "../../../src/handling/dispatch.ts";
import { Processor } from "../../../src/handling/processor.ts";
import { HandlingReports } from "../../../src/handling/reports/handling-reports.ts";
import { planWorker } from "../../../src/worker/worker-options.ts";
import { FakeConsumerBroker } from "../../consumer/consumer-fixture.ts";
import { type Entry, single } from "../../consumer/entries.ts";
import { nth, outcome } from "../../test-kit.ts";
import { base, keyed, type Options } from "../../worker/worker-fixture.ts";

/** Delivers entries to a handler. By default it returns without settling them, as NestJS's manual mode allows. */
async function start(options: Options, entries: Entry[], result: Outcome | Promise<Outcome> = UNSETTLED) {
  const broker = new FakeConsumerBroker();
  const { context, clock } = broker;
  const { signal } = new AbortController();
  const attempts: Attempt[] = [];
  const plan = { ...planWorker({ ...base, ...options, handler() {} } as never), isManual: true };
  const processor = new Processor(plan, {
    clock,
    client: {} as never,
    rate: undefined,
    reports: new HandlingReports({ name: "w" }, { clock, logger: { ...silentLogger } }, new TypedEmitter(silentLogger)),
    createDispatch: () => ({
      screen: () => undefined,
      call([attempt]) {
        attempts.push(attempt);
        return result;
      },
    }),
  });
  const resolved = resolveConsumerOptions(processor.consumerOptions, context.random);
  await processor.subscribe(() => createConsumer(resolved, context, signal), signal);
  const { connection } = broker;
  const advance = (ms: number) => outcome(Promise.resolve()).then(() => clock.advance(ms));
  const ack = (index: number) =>
    nth(attempts, index)
      .ack()
      .then(() => advance(200));
  connection.deliver(...entries);
  await advance(5);
  return { broker, attempts, connection, advance, ack };
}

it("acknowledges a key's later entry only once the handler has settled all of its earlier batch", async () => {
  const { ack, connection } = await start({ ordering: "key" }, [keyed(0, ["a1", "b1"]), keyed(1, ["a2"])]);
  await ack(2);
  await ack(0);
  expect(connection.acked).not.toContain("1:1");
  await ack(1);
  expect(connection.acked.slice(-2)).toEqual(["1:0", "1:1"]);
});

it("withholds an acknowledgement for a minute at most if the handler never settles the earlier batch", async () => {
  const { ack, advance, connection } = await start({ ordering: "key" }, [keyed(0, ["a1", "b1"]), keyed(1, ["a2"])]);
  await ack(2);
  await advance(59_000);
  expect(connection.acked).toEqual([]);
  await advance(1000);
  expect(connection.acked).toEqual(["1:1"]);
});

it("redelivers a message after nack(), unless the handler has already acknowledged it", async () => {
  const { attempts, ack, advance, connection } = await start({ retry: { mode: "nack" } }, [
    single(0, "a"),
    single(1, "b"),
  ]);
  await ack(0);
  for (const attempt of attempts) attempt.nack(100);
  await advance(500);
  expect(connection.redeliveries).toMatchObject([{ messageIds: [{ entryId: 1 }] }]);
});

it("handles a message again after a seek, even if its earlier call ends after that seek", async () => {
  const result = new Deferred<Outcome>();
  const { broker, attempts, advance } = await start({}, [single(0, "a")], result.promise);
  await nth(attempts, 0).consumer.seek(MessageId.earliest);
  broker.connection.closeConsumer();
  await advance(1000);
  result.resolve(DONE);
  await advance(200);
  broker.connection.deliver(single(0, "a"));
  await advance(5);
  expect(attempts).toHaveLength(2);
});
