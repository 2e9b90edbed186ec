import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { namespacePath } from "@pulsewire/admin";
import { Schema } from "@pulsewire/client";
import { temporarySubscription } from "@pulsewire/client/internal";
import { PulsarEvent } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { AuthenticationToken, MessageId } from "@pulsewire/pulsar-client";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import { jsonLines, runCli } from "../../../../src/cli/run-cli.ts";
import { connectClient } from "../../../../src/pulsar-client/connect-client.ts";
import { connectNestClient, squaresController, startNestService } from "../../../../src/suite/nest-service.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import { command } from "./integration-rows.ts";
import { type Context, Scene } from "./scene.ts";

async function prepare(context: Context): Promise<{ scene: Scene; topic: string }> {
  const scene = new Scene(context, await Scene.createNamespace(context));
  const topic = scene.topic("orders");
  await scene.grantOnNamespace(["produce", "consume"]);
  await scene.create({ topic, subscription: scene.subscription });
  return { scene, topic };
}

/** Tests for `subscriptionAuthMode=Prefix`, beyond the generated names that the rows use. */
export function subscriptionPrefix(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("never changes a subscription name or prefix that the user chose", async (context) => {
    const { scene, topic } = await prepare(context);
    const client = scene.connect();
    await client.createReader({ topic, startMessageId: "latest" });
    const refused = { code: "AUTHORIZATION", message: expect.stringContaining(`like ${scene.role}-xxxx`) };
    for (const subscriptionMode of ["Durable", "NonDurable"] as const) {
      await expect(client.subscribe({ topic, subscription: "other", subscriptionMode })).rejects.toMatchObject(refused);
    }
    for (const name of [{ subscriptionName: "other" }, { subscriptionRolePrefix: "other" }]) {
      await expect(client.createReader({ topic, startMessageId: "latest", ...name })).rejects.toMatchObject(refused);
    }
    const producer = client.createProducer({ topic, initialSubscriptionName: "other" });
    await expect(producer).rejects.toMatchObject(refused);
  });

  behaviour("keeps a reader's prefixed name and position across a reconnect", async (context) => {
    const { scene, topic } = await prepare(context);
    const keyHashRanges = [{ start: 0, end: 65_535 }];
    const reader = await scene.connect().createReader({ topic, startMessageId: "earliest", keyHashRanges });
    const names = async (): Promise<string[]> => (await context.admin.topics.getSubscriptions(topic)).toSorted();
    const before = await names();
    expect(before).toEqual([scene.subscription, expect.stringMatching(`^${scene.role}-reader-[0-9a-f]{10}$`)]);
    await scene.publish(topic, "first");
    await reader.readNext();
    await context.admin.topics.unload(topic);
    await scene.publish(topic, "second");
    expect((await reader.readNext()).data.toString()).toBe("second");
    expect(await names()).toEqual(before);
  });

  behaviour("prefixes the readers of pulsar-client", async (context) => {
    const { scene, topic } = await prepare(context);
    const authentication = new AuthenticationToken({ token: context.broker.token(scene.role) });
    const client = connectClient(context, { authentication });
    await scene.publish(topic, "tea");
    for (const prefix of [{}, { subscriptionRolePrefix: scene.role }]) {
      const reader = await client.createReader({ topic, startMessageId: MessageId.earliest(), ...prefix });
      expect((await reader.readNext()).getData().toString()).toBe("tea");
    }
  });

  behaviour("passes pulsewire doctor", async (context) => {
    const { scene, topic } = await prepare(context);
    expect(await command(scene, "doctor", topic)).toContain(`may produce and consume on ${topic}`);
  });

  for (const [action, other, partitions] of [
    ["produce", "consume", undefined],
    ["produce", "consume", 2],
    ["consume", "produce", 2],
  ] as const) {
    behaviour(`passes pulsewire doctor with only ${action} on ${partitions ?? "no"} partitions`, async (context) => {
      const scene = new Scene(context, await Scene.createNamespace(context));
      const topic = scene.topic("orders");
      await scene.create({ topic, partitions, grants: [action] });
      // A refusal for the schema is not a missing grant.
      await context.admin.schemas.createSchema(topic, Schema.string);
      await context.admin.request("POST", `${namespacePath(scene.namespace)}/schemaValidationEnforced`, { body: true });
      // URLs from two sources must be compared, and the role has no grant in public/default.
      const flags = ["--service-url", context.broker.serviceUrl, "--token", context.broker.token(scene.role)];
      const { code, stdout } = await runCli(context, ["doctor", topic, ...flags], { env: { PULSAR_SERVICE_URL: "" } });
      expect([code, ...jsonLines(stdout).slice(-3)]).toEqual([
        0,
        { check: "permission", status: "ok", detail: `may ${action} on ${topic}, but not ${other}` },
        expect.objectContaining({ check: "admin API", status: "ok" }),
        expect.objectContaining({ check: "policies", status: "skip" }),
      ]);
    });
  }

  behaviour("prefixes the subscriptions of NestJS broadcasts and temporary reply topics", async (context) => {
    const { scene, topic } = await prepare(context);
    const { subscription, namespace } = scene;
    const body = { allowAutoTopicCreation: true, topicType: "non-partitioned" };
    await context.admin.request("POST", `${namespacePath(namespace)}/autoTopicCreation`, { body });
    const broadcast = new Deferred<number>();
    const news = scene.topic("news");
    @Controller()
    class Handlers {
      @PulsarEvent(news, { broadcast: true, subscription: "anything" })
      onNews(@Payload() value: number): void {
        broadcast.resolve(value);
      }
    }
    await startNestService(context, [Handlers, squaresController(topic)], {
      client: scene.settings(),
      subscription,
      namespace,
    });
    const proxy = connectNestClient(context, { client: scene.settings(), namespace });
    await firstValueFrom(proxy.emit(news, 7));
    expect(await broadcast.promise).toBe(7);
    expect(await firstValueFrom(proxy.send(topic, 3))).toBe(9);
  });

  behaviour("names replySubscription when a reply topic's subscription lacks the prefix", async (context) => {
    const { scene, topic } = await prepare(context);
    const replyTopic = scene.topic("replies");
    await scene.create({ topic: replyTopic, subscription: "caller" });
    const proxy = connectNestClient(context, { client: scene.settings(), replyTopic });
    await expect(firstValueFrom(proxy.send(topic, 3))).rejects.toThrow(
      `set replySubscription to a name that starts with "${scene.role}"`,
    );
  });

  behaviour("acknowledges in a transaction on a prefixed subscription", async (context) => {
    const { scene, topic } = await prepare(context);
    await scene.grantOnNamespace(["produce"], "pulsar/system");
    const client = scene.connect();
    const consumer = await client.subscribe({ topic, ...temporarySubscription("temporary") });
    await scene.publish(topic, "tea");
    const message = await consumer.receive();
    await client.transaction((transaction) => consumer.acknowledge(message, { transaction }));
  });
}
