import { expect } from "vitest";
import { cliJson } from "../../src/cli/run-cli.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker(
  "pulsewire permissions on a scalable topic",
  (behaviour) => {
    behaviour("adds to and takes from a role's actions", async (context) => {
      const { topics, scalableTopics } = context.admin;
      const topic = context.topic.replace("persistent", "topic");
      await scalableTopics.createScalableTopic(topic, 1);
      await topics.grantPermission(topic, "scaled", ["produce"]);
      await cliJson(context, "permissions", "grant", topic, "scaled", "consume");
      const grant = { role: "scaled", actions: ["consume", "produce"], grantedOn: topic };
      expect(await cliJson(context, "permissions", "list", topic)).toContainEqual(grant);
      await cliJson(context, "permissions", "revoke", topic, "scaled");
      expect(await topics.getPermissions(topic)).not.toHaveProperty("scaled");
    });
  },
  { minVersion: "5.0" },
);
