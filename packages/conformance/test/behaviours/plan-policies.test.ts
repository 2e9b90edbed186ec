// @module-tag each-pulsar
// Compares a plan's verdict with what the broker then does, for the policies in docs/reference/cluster.md.
import { Schema } from "@pulsewire/client";
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { describe, expect } from "vitest";
import { z } from "zod";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import { type DeclareBehaviour, onOwnBroker } from "../../src/suite/on-each-broker.ts";
import { DEFAULT_ROWS, POLICY_ROWS, type Row, STRICT_DEFAULTS } from "./plan-policies/rows.ts";
import { consumer, producer, type Service, worker } from "./plan-policies/services.ts";
import { Site } from "./plan-policies/site.ts";

const TIMEOUT_MS = 180_000;
const IN_GATE = ["ALWAYS_INCOMPATIBLE", "FORWARD", "FULL_TRANSITIVE"];

async function compare(site: Site, { prepare, bystander }: Row, refusal: Row["refusal"]): Promise<void> {
  const services = await prepare(site, (refused, accepted) => (refusal ? refused : accepted));
  const kindsOf = async (): Promise<string[]> => [
    ...new Set((await site.apply(services)).problems.map(({ kind }) => kind)),
  ];
  // Whatever the verdict, `apply` finishes, stops no other service, and leaves the verdict as it was.
  const kinds = await kindsOf();
  await bystander?.start(site);
  expect(await kindsOf()).toEqual(kinds);
  const outcome = await site.outcomeOf(async () => {
    if (kinds.length > 0) await site.apply(services, kinds);
    for (const service of services) await service.start(site);
    await bystander?.start(site);
  });
  expect([kinds, outcome]).toEqual(refusal ? [[refusal[0]], expect.stringMatching(refusal[1])] : [[], "works"]);
  // Running services must not count against the limits twice.
  if (!refusal) expect(await site.apply(services)).toMatchObject({ changes: [], problems: [] });
}

function declareRows(behaviour: DeclareBehaviour<OwnBroker>, rows: readonly Row[]): void {
  for (const row of rows) {
    for (const level of row.levels ?? ["namespace"]) {
      for (const refusal of new Set([row.refusal, undefined])) {
        const title = `${refusal ? "reports" : "passes"} ${row.title} (${level})`;
        behaviour(title, async (context) => compare(await new Site(context, level).create(), row, refusal), TIMEOUT_MS);
      }
    }
  }
}

/** A field that ends in `?` has a default. */
function withFields(style: "Avro" | "definitions", topic: string, names: readonly string[]): object {
  const fields = names.map((each) => ({
    name: each.replace("?", ""),
    type: "string",
    ...(each.endsWith("?") && { default: "" }),
  }));
  if (style === "Avro") return { topic, schema: Schema.avro({ type: "record", name: "Order", fields }) };
  const shape = fields.map((field) => [field.name, "default" in field ? z.string().optional() : z.string()]);
  return { topic: defineTopic({ name: topic, validator: z.object(Object.fromEntries(shape)) }) };
}

/** The stored versions, and the fields of the service. */
const SCHEMA_EDITS: readonly (readonly [string[][], string[]])[] = [
  [[["a"]], ["a"]],
  [[["a"]], ["a", "b?"]],
  [[["a"]], ["a", "b"]],
  [[["a", "b"]], ["a"]],
  [
    [["a"], ["a", "b"]],
    ["a", "b"],
  ],
  [
    [["a"], ["a", "b"]],
    ["a", "b", "c?"],
  ],
  [
    [["a", "b"], ["a"]],
    ["a", "c?"],
  ],
];

async function compareSchemas(site: Site, strategy: string, style: "Avro" | "definitions"): Promise<void> {
  const value = { a: "", b: "", c: "" };
  const services = new Map<string, Service>();
  await site.set("schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
  for (const [index, [stored, fields]] of SCHEMA_EDITS.entries()) {
    const topic = `${site.topic}-${index}`;
    for (const version of stored) await producer("admin", withFields(style, topic, version), value).start(site);
    // The consumer is first, because it adds no version.
    services.set(
      `reads ${fields.join()} after ${stored.join("; ")}`,
      consumer("billing", withFields(style, topic, fields)),
    );
    services.set(
      `writes ${fields.join()} after ${stored.join("; ")}`,
      producer("api", withFields(style, topic, fields), value),
    );
  }
  await site.set("schemaCompatibilityStrategy", strategy);
  for (const [title, service] of services) {
    const kinds = (await site.apply([service])).problems.map(({ kind }) => kind);
    const outcome = await service.start(site).then(
      () => [],
      ({ code }) => [code === "INCOMPATIBLE_SCHEMA" ? "schema" : code],
    );
    expect(kinds, title).toEqual(outcome);
  }
}

const wildcards = {
  authorization: true,
  config: { authorizationAllowWildcardsMatching: true, transactionCoordinatorEnabled: false },
} as const;

onOwnBroker("a plan, on a broker with policies", wildcards, (behaviour, brokerName) => {
  describe.concurrent("policies", () => {
    declareRows(
      behaviour,
      POLICY_ROWS.filter(({ needsPulsar }) => !needsPulsar || brokerName === "apache-pulsar"),
    );
    behaviour("accepts delayed delivery that is off for a worker's retries", async (context) => {
      const site = await new Site(context, "namespace").create();
      await site.set("delayedDelivery", { active: false, tickTime: 1000 });
      expect(await site.apply([worker("billing")])).toMatchObject({ problems: [], warnings: [] });
    });
    behaviour("does not count a running client's brief check as a consumer", async (context) => {
      const site = await new Site(context, "namespace").create();
      await site.set("maxConsumersPerTopic|maxConsumers", 1);
      await consumer("admin", { subscription: "other-temporary-check", subscriptionMode: "NonDurable" }).start(site);
      expect(await site.apply([consumer("billing")])).toMatchObject({ problems: [] });
    });
    for (const strategy of SCHEMA_COMPATIBILITY_STRATEGIES) {
      for (const style of ["Avro", "definitions"] as const) {
        behaviour(
          `agrees with the broker about ${style} under ${strategy}`,
          async (context) => compareSchemas(await new Site(context, "namespace").create(), strategy, style),
          TIMEOUT_MS,
          style === "Avro" && IN_GATE.includes(strategy) ? [] : ["long"],
        );
      }
    }
  });
});

onOwnBroker(
  "a plan, on a broker with strict defaults",
  { authorization: true, config: STRICT_DEFAULTS, only: "apache-pulsar" },
  (behaviour) => {
    describe.concurrent("defaults", () => declareRows(behaviour, DEFAULT_ROWS));
  },
);
