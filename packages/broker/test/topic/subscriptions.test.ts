import { type SchemaInfo, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest, subscribeRequest } from "../fixtures/requests.ts";
import { HeldStorage, publish, TopicFixture } from "./topic-fixture.ts";

const STRING: SchemaInfo = { name: "s", type: "STRING", schemaData: new Uint8Array(0), properties: {} };

describe("subscriptions of a persistent topic", () => {
  it("receive messages once they are stored", async () => {
    const topic = new TopicFixture().open();
    const connection = new FakeConnection();
    (await topic.subscribe(subscribeRequest(connection))).flow(10);
    publish(await topic.addProducer(producerRequest(new FakeConnection())), 0);
    await vi.waitFor(() => expect(connection.messages).toHaveLength(1));
  });

  it("keep their position across a reload", async () => {
    const fixture = new TopicFixture();
    const topic = fixture.open();
    const producer = await topic.addProducer(producerRequest(new FakeConnection()));
    const subscription = topic.createSubscription("s", "earliest", { k: "v" });
    for (const id of [0, 1, 2]) publish(producer, id);
    subscription.skip(2);
    await topic.unload();
    const again = fixture.open().subscriptions.get("s");
    expect(again).toMatchObject({ backlog: 1, properties: { k: "v" } });
  });

  it("are auto-created only if the policies allow it", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { autoSubscriptionCreation: { allowAutoSubscriptionCreation: false } };
    const topic = fixture.open();
    await expect(topic.subscribe(subscribeRequest(new FakeConnection()))).rejects.toMatchObject({
      serverError: ServerError.SubscriptionNotFound,
      message: "Subscription does not exist",
    });
    topic.createSubscription("s", "earliest");
    await topic.subscribe(subscribeRequest(new FakeConnection()));
    await topic.subscribe(subscribeRequest(new FakeConnection(), { subscription: "reader", isDurable: false }));
  });

  it("enforce the topic's consumer limit", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { maxConsumersPerTopic: 1 };
    const topic = fixture.open();
    const consumer = await topic.subscribe(subscribeRequest(new FakeConnection()));
    const another = subscribeRequest(new FakeConnection(), { subscription: "other" });
    await expect(topic.subscribe(another)).rejects.toMatchObject({
      serverError: ServerError.ConsumerBusy,
      message: "Topic reached max consumers limit",
    });
    consumer.close();
    await topic.subscribe(another);
  });

  it("reject readCompacted on Shared", async () => {
    const request = subscribeRequest(new FakeConnection(), { readCompacted: true, type: "Shared" });
    await expect(new TopicFixture().open().subscribe(request)).rejects.toMatchObject({
      serverError: ServerError.NotAllowedError,
      message: "readCompacted only allowed on failover or exclusive subscriptions",
    });
  });

  it("cannot be both durable and non-durable", async () => {
    const topic = new TopicFixture().open();
    topic.createSubscription("s", "latest");
    await expect(topic.subscribe(subscribeRequest(new FakeConnection(), { isDurable: false }))).rejects.toMatchObject({
      serverError: ServerError.NotAllowedError,
    });
  });

  it("are removed with their consumer if non-durable", async () => {
    const topic = new TopicFixture().open();
    const reader = await topic.subscribe(subscribeRequest(new FakeConnection(), { isDurable: false }));
    expect(topic.subscriptions.size).toBe(1);
    reader.close();
    expect(topic.subscriptions.size).toBe(0);
  });

  it("require force to be deleted while in use", async () => {
    const topic = new TopicFixture().open();
    const connection = new FakeConnection();
    await topic.subscribe(subscribeRequest(connection));
    expect(() => topic.deleteSubscription("s", false)).toThrow(expect.objectContaining({ httpStatus: 412 }));
    topic.deleteSubscription("s", true);
    expect(connection.all("CLOSE_CONSUMER")).toHaveLength(1);
    expect(() => topic.deleteSubscription("s", true)).toThrow(expect.objectContaining({ httpStatus: 404 }));
  });

  it("register their schema on an idle topic and are checked against it otherwise", async () => {
    const fixture = new TopicFixture();
    const topic = fixture.open();
    await topic.subscribe(subscribeRequest(new FakeConnection(), { schema: STRING }));
    await topic.subscribe(subscribeRequest(new FakeConnection(), { subscription: "b", schema: STRING }));
    expect(fixture.schemaCalls.map((call) => call.split(" ")[0])).toEqual(["add", "check"]);
  });

  it("are notified at the end of a terminated topic", async () => {
    const topic = new TopicFixture().open();
    const connection = new FakeConnection();
    (await topic.subscribe(subscribeRequest(connection))).flow(1);
    topic.terminate();
    await vi.waitFor(() => expect(connection.all("REACHED_END_OF_TOPIC")).toHaveLength(1));
  });

  it("are not notified of the end while writes are pending", async () => {
    const storage = new HeldStorage();
    const topic = new TopicFixture({ storage }).open();
    const connection = new FakeConnection();
    (await topic.subscribe(subscribeRequest(connection))).flow(1);
    publish(await topic.addProducer(producerRequest(new FakeConnection())), 0);
    topic.terminate();
    expect(connection.all("REACHED_END_OF_TOPIC")).toEqual([]);
    storage.release();
    await vi.waitFor(() => expect(connection.messages).toHaveLength(1));
    expect(connection.all("REACHED_END_OF_TOPIC")).toEqual([]);
  });

  it("are disconnected by an unload", async () => {
    const topic = new TopicFixture().open();
    const connection = new FakeConnection();
    await topic.subscribe(subscribeRequest(connection));
    expect(topic.inactiveSinceMs).toBeUndefined();
    await topic.unload();
    expect(connection.all("CLOSE_CONSUMER")).toHaveLength(1);
    await expect(topic.subscribe(subscribeRequest(connection))).rejects.toMatchObject({
      serverError: ServerError.ServiceNotReady,
    });
  });

  it("keep the topic active until their consumers close", async () => {
    const fixture = new TopicFixture();
    const topic = fixture.open();
    const consumer = await topic.subscribe(subscribeRequest(new FakeConnection()));
    fixture.clock.advance(1000);
    consumer.close();
    expect(topic.inactiveSinceMs).toBe(fixture.clock.now());
  });
});
