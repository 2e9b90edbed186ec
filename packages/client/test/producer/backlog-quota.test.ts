import { expect, it } from "vitest";
import { NotConnectedError } from "../../src/errors.ts";
import { brokerError } from "../test-kit.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

it.each([
  ["ProducerBlockedQuotaExceededException", "PRODUCER_BLOCKED_QUOTA_EXCEEDED"],
  ["ProducerBlockedQuotaExceededError", "pending"],
] as const)("after %s, pending and waiting sends are %s", async (serverError, expected) => {
  const broker = new FakeBroker();
  const producer = await broker.create({ maxPendingMessages: 1, blockIfQueueFull: true });
  const sends = ["pending", "waiting"].map((value) => send(producer, { value }));
  broker.prepare = (connection) => {
    connection.producerAnswer = brokerError(serverError);
  };
  broker.connection.close(new NotConnectedError("lost"));
  await broker.reconnect();
  expect(await outcomes(sends)).toEqual([expected, expected]);
  expect(producer.state).toBe("reconnecting");
});

it("rejects the rest of a list along with the pending sends", async () => {
  const broker = new FakeBroker();
  const producer = await broker.create({ maxPendingMessages: 1, blockIfQueueFull: true });
  const sent = producer.sendMany(["pending", "waiting", "paused"].map((value) => ({ value })));
  sent.catch(() => {});
  broker.prepare = (connection) => {
    connection.producerAnswer = brokerError("ProducerBlockedQuotaExceededException");
  };
  broker.connection.close(new NotConnectedError("lost"));
  await broker.reconnect();
  expect(await outcomes([sent])).toEqual(["SEND_MANY"]);
});
