import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { cliJson, runCli } from "../../src/cli/run-cli.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker(
  "pulsewire produce and schemas on scalable topics",
  (behaviour) => {
    behaviour("copies messages with their schema, and previews its deletion", async (context) => {
      const { admin } = context;
      const from = `topic://${context.namespace}/data`;
      const to = `${from}-copy`;
      for (const topic of [from, to]) {
        await admin.scalableTopics.createScalableTopic(topic, 2);
        await admin.scalableTopics.createSubscription(topic, "keeper", "QUEUE");
      }
      const message = { key: "eu", value: 7, properties: { rush: "yes" } };
      await (await context.connect().createProducer({ topic: from, schema: Schema.int32 })).send(message);
      const { stdout: input } = await runCli(context, ["read", from]);
      expect(await runCli(context, ["produce", to], { input })).toMatchObject({ code: 0, stderr: "" });
      expect(await cliJson(context, "read", to)).toMatchObject([{ ...message, schema: { type: "INT32" } }]);
      expect(await cliJson(context, "schemas", "delete", to, "--dry-run")).toMatchObject([{ topic: to, versions: 1 }]);
    });
  },
  { minVersion: "5.0" },
);
