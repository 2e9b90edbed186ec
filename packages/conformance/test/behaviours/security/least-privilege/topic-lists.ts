import { expect } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import { Scene } from "./scene.ts";

/** Tests what listing a namespace's topics over HTTP needs. */
export function topicLists(behaviour: DeclareBehaviour<OwnBroker>): void {
  behaviour("lists topics over HTTP for a role with a grant on the namespace", async (context) => {
    const scene = new Scene(context, await Scene.createNamespace(context));
    const { namespace, subscription } = scene;
    const { adminUrl } = context.broker;
    const topic = scene.topic("orders-1");
    await scene.create({ topic, subscription, grants: ["consume"] });
    const headers = { authorization: `Bearer ${context.broker.token(scene.role)}` };
    const paths = [`namespaces/${namespace}/topics`, `persistent/${namespace}`, `persistent/${namespace}/partitioned`];
    const statusOf = async (path: string): Promise<number> => {
      const response = await fetch(new URL(`/admin/v2/${path}`, adminUrl), { headers });
      await response.arrayBuffer();
      return response.status;
    };
    const client = context.connect({ ...scene.settings(), serviceUrl: adminUrl });
    const options = { topicsPattern: scene.topic("orders-.*"), subscription };
    expect(await Promise.all(paths.map(statusOf))).toEqual([403, 403, 403]);
    await expect(client.subscribe(options)).rejects.toMatchObject({ code: "AUTHORIZATION" });

    await scene.grantOnNamespace(["consume"]);
    expect(await Promise.all(paths.map(statusOf))).toEqual([200, 200, 200]);
    const consumer = await client.subscribe(options);
    await scene.publish(topic, "tea");
    expect((await consumer.receive()).topic).toBe(topic);
  });
}
