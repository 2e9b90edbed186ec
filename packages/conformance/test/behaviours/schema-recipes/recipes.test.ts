// @module-tag long
import { expect } from "vitest";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { definitionOf, runCommand } from "./guide.ts";
import { type Recipe, Rollout } from "./rollout.ts";

const id = 7;
const ADD: Recipe = {
  heading: "Adding a field",
  sent: { before: { id }, after: { id, note: "gift" } },
  read: { "after from before": { id, note: "none" } },
};
const REMOVE: Recipe = {
  heading: "Removing a field",
  sent: { before: { id, fax: "555" }, step1: { id, fax: "555" }, step2: { id } },
  read: { "step1 from step2": { id, fax: "" } },
};
const RENAME: Recipe = {
  heading: "Renaming a field",
  sent: {
    before: { id, cents: 5 },
    step1: { id, cents: 5, amount: 5 },
    step2: { id, amount: 5 },
    reverted: { id, cents: 5 },
    final: { id, amount: 5 },
  },
  read: { "final from before": "invalid" },
};
const REPLACE: Recipe = {
  heading: "Replacing a type",
  sent: { before: { id, shop: 12 }, step1: { id, shop: 12, shopCode: "12" }, step2: { id, shopCode: "12" } },
};
const WIDEN: Recipe = {
  heading: "Widening a type",
  sent: { before: { id, quantity: 2 }, after: { id, quantity: 2.5 } },
  read: { "after from before": { id, quantity: 2 }, "before from after": "invalid" },
};
const ADD_KIND: Recipe = {
  heading: "Adding a kind of event",
  sent: { before: { type: "cancelled", reason: "late" }, after: { type: "refunded", cents: 450 } },
  read: { "after from before": { type: "cancelled", reason: "late" }, "before from after": "invalid" },
};
const OLD_CONSUMERS = "Old consumers beside a wider schema";
const ADMINISTRATORS = "Where only administrators register schemas";
const REFUSED = { code: "INCOMPATIBLE_SCHEMA" };

function expectDeadLetter(rollout: Rollout, field: string): Promise<void> {
  return eventually(async () => expect(rollout.deadLetterReasons.join("\n")).toContain(`${field}: `));
}

/** Every step of a rollout starts the command line, which takes several times as long beside the load tests. */
const TIMEOUT_MS = 180_000;

onEachBroker("the recipes for schema changes", (declare) => {
  const behaviour: typeof declare = (name, body) => declare(name, body, TIMEOUT_MS);
  const eachStepAndBack = ["step1", "before", "step1", "step2", "step1"];
  for (const [title, recipe, versions] of [
    ["adds a field", ADD, ["after", "before"]],
    ["removes a field", REMOVE, eachStepAndBack],
    ["renames a field", RENAME, [...eachStepAndBack, "reverted"]],
    ["replaces a type", REPLACE, eachStepAndBack],
  ] as const) {
    behaviour(`${title}, and rolls each step back`, async (context) => {
      const rollout = await Rollout.start(context, recipe);
      for (const version of versions) await rollout.deploy(version);
    });
  }

  for (const [title, recipe, field] of [
    ["widens a type", WIDEN, "quantity"],
    ["adds a kind of event", ADD_KIND, "type"],
  ] as const) {
    behaviour(`${title}, rolls back, and replays what the old worker could not read`, async (context) => {
      const rollout = await Rollout.start(context, recipe);
      await rollout.deploy("after", "workers");
      await runCommand(context, recipe.heading);
      await rollout.deploy("after", "producers");

      await rollout.deploy("before", "producers");
      await expect(rollout.deploy("before", "workers")).rejects.toMatchObject(REFUSED);
      await runCommand(context, OLD_CONSUMERS);
      await rollout.deploy("before", "workers");
      await expectDeadLetter(rollout, field);
      await rollout.deploy("after", "workers");
    });

    behaviour(`${title} in a service that both publishes and consumes`, async (context) => {
      const rollout = await Rollout.start(context, recipe);
      await runCommand(context, OLD_CONSUMERS);
      await rollout.deploy("after");
      await runCommand(context, recipe.heading);
      await rollout.reconnect();
    });
  }

  behaviour("recovers the old messages after whenMissing is removed too early", async (context) => {
    const rollout = await Rollout.start(context, RENAME);
    for (const version of ["step1", "step2", "final"]) await rollout.deploy(version);
    await expectDeadLetter(rollout, "amount");
    await rollout.deploy("step2");
  });

  behaviour("renames a field where only administrators register schemas", async (context) => {
    const register = (version: string) =>
      context.admin.schemas.registerDefinition(definitionOf(context, RENAME.heading, version));
    await runCommand(context, ADMINISTRATORS);
    await register("before");
    const rollout = await Rollout.start(context, RENAME);
    await expect(rollout.deploy("step1", "producers")).rejects.toMatchObject(REFUSED);
    for (const version of ["step1", "step2"]) {
      await register(version);
      await rollout.deploy(version);
    }
    await rollout.deploy("step1");
  });

  behaviour("adds a kind of event where only administrators register schemas", async (context) => {
    const register = (version: string) =>
      context.admin.schemas.registerDefinition(definitionOf(context, ADD_KIND.heading, version));
    await runCommand(context, ADMINISTRATORS);
    await register("before");
    const rollout = await Rollout.start(context, ADD_KIND);
    await rollout.deploy("after", "workers");
    await runCommand(context, "Setting the strategy of a namespace");
    await register("after");
    await rollout.deploy("after", "producers");
  });
});
