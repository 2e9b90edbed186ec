import { GATEWAY_REPORT } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { FakeService } from "../util/fake-service.ts";

/** Subscribes until the client knows which service it has reached. */
async function subscribe(selection: object, deadLetterTopic?: string, isGateway = false) {
  const service = new FakeService();
  const subscribing = service.client().subscribe({
    ...(selection as { topic: string }),
    subscription: "s",
    subscriptionType: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic },
  });
  subscribing.catch(() => {});
  const session = await service.next();
  await session.accept();
  if (isGateway) await session.deliver(GATEWAY_REPORT);
  await session.deliver({ endOfTopic: false });
  return { service, subscribing, session };
}

it.each([
  [{ topic: "orders" }, undefined, undefined, "orders-s-DLQ"],
  [{ topics: ["b", "a"] }, undefined, undefined, "b-s-DLQ"],
  [{ topicsPattern: "persistent://a/b/orders-.*" }, undefined, "persistent://a/b/DLQ-s", "persistent://a/b/DLQ-s"],
  [{ topicsPattern: "orders-.*" }, undefined, "DLQ-s", "DLQ-s"],
  [{ topicsPattern: "orders-.*" }, "dead", "dead", "dead"],
  [{ topicsPattern: "orders-\\d+" }, undefined, undefined, "orders-\\d+-s-DLQ"],
  [{ topicsPattern: "orders-.*+" }, undefined, undefined, "orders-.*+-s-DLQ"],
])("creates the subscription on Apache Pulsar for %j and the topic %s", async (selection, given, sent, topics) => {
  const { service, subscribing, session } = await subscribe(selection, given);
  expect(session.parameters["deadLetterTopic"]).toBe(sent);
  const retaining = await service.next();
  expect(retaining.url.pathname).toBe("/ws/v3/consumer/s");
  expect(retaining.parameters).toMatchObject({ topics, subscriptionInitialPosition: "Earliest", pullMode: "true" });
  await retaining.accept();
  await subscribing;
  expect([session.end, retaining.end, retaining.received]).toEqual(["open", "closed by the client", []]);
});

it.each([
  ["a/b/.*", undefined],
  ["persistent://public/default/orders-.*", "orders-dead"],
  ["orders-\\d{1,2}", undefined],
])("rejects the pattern %s with the dead letter topic %s, except on the gateway", async (topicsPattern, topic) => {
  const apache = await subscribe({ topicsPattern }, topic);
  await expect(apache.subscribing).rejects.toMatchObject({
    code: "INVALID_CONFIGURATION",
    problems: [{ option: "deadLetterPolicy.deadLetterTopic" }],
  });
  expect(apache.session.end).toBe("closed by the client");
  const gateway = await subscribe({ topicsPattern }, topic, true);
  await gateway.subscribing;
  expect(gateway.service.sessions).toHaveLength(1);
});

it("closes the consumer if Apache Pulsar refuses the subscription", async () => {
  const { service, subscribing, session } = await subscribe({ topic: "orders" });
  await (await service.next()).refuse(403);
  await expect(subscribing).rejects.toMatchObject({ code: "AUTHORIZATION", topic: "orders-s-DLQ" });
  expect(session.end).toBe("closed by the client");
});
