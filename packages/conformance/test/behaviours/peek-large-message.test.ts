import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker("the admin API", (behaviour) => {
  behaviour("shows a message that exceeds the size limit once decompressed", async ({ admin, connect, topic }) => {
    const client = connect();
    await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic, compressionType: "ZLIB", batchingEnabled: false });
    await producer.send({ value: Buffer.from(JSON.stringify("x".repeat(6_000_000))) });
    const path = `/admin/v2/${topic.replace("://", "/")}/subscription/s/position/1`;
    expect(await admin.request("GET", path)).toHaveLength(6_000_000);
  });
});
