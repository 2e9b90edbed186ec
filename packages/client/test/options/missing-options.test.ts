import { describe, expect, it, onTestFinished } from "vitest";
import { ClientFixture } from "../client-fixture.ts";

describe.each(["createProducer", "subscribe", "createReader", "createTableView", "createWorker"] as const)(
  "%s()",
  (method) => {
    it.each([undefined, null, "orders"])("rejects %j in place of its options", async (given) => {
      const { client } = new ClientFixture({ serviceUrl: "pulsar://entry:6650" });
      onTestFinished(() => client.close({ drain: false }));

      await expect(Reflect.apply(client[method], client, [given])).rejects.toMatchObject({
        code: "INVALID_CONFIGURATION",
      });
    });
  },
);
