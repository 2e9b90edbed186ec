import { Controller, Module } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { callerTopics } from "@pulsewire/admin";
import { applyChanges, planCluster, readCluster } from "@pulsewire/admin/internal";
import { TokenAuthentication } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarRequest } from "@pulsewire/nestjs";
import { clientTopics, moduleTopics } from "@pulsewire/nestjs/admin";
import { silentLogger } from "@pulsewire/protocol/internal";
import { defineRequest } from "@pulsewire/protocol/topics";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { z } from "zod";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";

const WAIT = { timeout: 60_000, interval: 100 };
const namespace = "public/unstored";
const shape = { name: `${namespace}/price`, validator: z.object({ apples: z.int() }), reply: z.int() };
const price = defineRequest({ ...shape, storeRequests: false });

@Controller()
class Pricing {
  @PulsarRequest(price)
  quote(@Payload() { apples }: { apples: number }): number {
    return apples * 50;
  }
}

const controllers = [Pricing, squaresController("square")];

@Module({ controllers })
class AppModule {}

const server = { namespace, subscription: "pricing", storeRequests: false };
const api = { replyTopic: `${namespace}/api-replies`, checkRoutes: [price] };
const web = {
  namespace,
  replyTopic: "web-replies",
  checkRoutes: ["square"],
  storeRequests: false,
  requestTimeoutMs: 2000,
};
const config = { allowAutoTopicCreation: false, allowAutoSubscriptionCreation: false };

onOwnBroker("unstored requests on a locked-down cluster", { authorization: true, config }, (behaviour) => {
  behaviour(
    "need only what apply provides, also after an unload and a restart",
    async (context) => {
      const { admin, broker } = context;
      const connect = (role: string) =>
        context.connect({ authentication: new TokenAuthentication(broker.token(role)), logger: { ...silentLogger } });
      const cluster = { api: callerTopics(api), web: clientTopics(web), pricing: moduleTopics(AppModule, { server }) };
      expect(cluster.api.map(({ topic }) => topic)).toEqual(
        ["price", "api-replies"].map((name) => `non-persistent://${namespace}/${name}`),
      );
      await admin.namespaces.createNamespace(namespace);
      const client = connect("api");
      const replicas = [createCaller({ ...api, client }), createCaller({ ...api, client })];
      expect((await client.checkReadiness()).isReady).toBe(false);
      const needs = await readCluster(cluster);
      await applyChanges(admin, needs, (await planCluster(admin, needs, {})).changes, {}, () => {});
      await expect.poll(async () => (await client.checkReadiness()).isReady, WAIT).toBe(true);
      await startNestService(context, controllers, { ...server, client: connect("pricing") });
      const proxy = connectNestClient(context, { ...web, client: connect("web") });
      const call = () =>
        Promise.all([
          ...replicas.map((each, apples) => each.requestFrom(price, { apples }, { requestTimeoutMs: 2000 })),
          lastValueFrom(proxy.send("square", 3)),
        ]);
      for (const change of [async () => {}, () => admin.namespaces.unload(namespace), () => broker.restart()]) {
        await change();
        await expect.poll(call, WAIT).toEqual([0, 50, 9]);
      }
      expect(await planCluster(admin, needs, {})).toMatchObject({ changes: [], problems: [] });
      const mismatched = { ...cluster, api: callerTopics({ ...api, checkRoutes: [defineRequest(shape)] }) };
      expect(JSON.stringify((await planCluster(admin, await readCluster(mismatched), {})).problems)).toContain(
        "storeRequests",
      );
    },
    240_000,
    ["long"],
  );

  behaviour(
    "get topics from declareTopics that outlast an unload",
    async (context) => {
      const { admin, broker } = context;
      const client = context.connect({ authentication: new TokenAuthentication(broker.token("admin")) });
      const own = { client, namespace: "public/declared", declareTopics: { admin } };
      await admin.namespaces.createNamespace(own.namespace);
      await startNestService(context, [squaresController("square")], { ...server, ...own });
      const proxy = connectNestClient(context, { ...web, ...own });
      await proxy.connect();
      await admin.namespaces.unload(own.namespace);
      await expect.poll(() => lastValueFrom(proxy.send("square", 3)), WAIT).toBe(9);
    },
    120_000,
    ["long"],
  );
});
