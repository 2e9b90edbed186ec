import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isStrict } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PrometheusMetrics, PulsarClient } from "@pulsewire/client";
import { PulsarServer } from "@pulsewire/nestjs";
import { expect, it, onTestFinished, type TestContext } from "vitest";

const RULES = fileURLToPath(new URL("../../../../docs/alert-rules.yml", import.meta.url));

const HANDLED = "messages_handled_total{}";
const RETRIED = "messages_retried_total{}";
const DEAD = "messages_dead_lettered_total{}";
const FAILED = "handler_failures_total{}";
const CALLS = "handler_duration_seconds_count{}";
const ACTIVE = "handler_calls_active{}";
const breaker = (state: string): string => `circuit_breaker_state{state="${state}"}`;

/** Series with a value a minute, in promtool's notation, and the one alert that fires at each given minute, if any. */
const SCENARIOS: [name: string, series: Record<string, string>, alerts: Record<number, string>][] = [
  [
    "busy",
    { [HANDLED]: "0+95x30", [RETRIED]: "0+5x30", [FAILED]: "0+5x30", [CALLS]: "0+100x30", [ACTIVE]: "1x30" },
    { 30: "" },
  ],
  [
    "idle",
    Object.fromEntries([HANDLED, RETRIED, DEAD, FAILED, CALLS, ACTIVE].map((name) => [name, "0x30"])),
    { 1: "", 30: "" },
  ],
  ["the first dead letter", { [DEAD]: "0x19 1x20" }, { 19: "", 20: "DeadLetters", 31: "" }],
  ["a dead letter before the first scrape", { [DEAD]: "1x20" }, { 0: "DeadLetters", 5: "DeadLetters", 11: "" }],
  ["missed scrapes, then a restart", { [DEAD]: "3x15 _x15 3x5 0x5" }, { 33: "", 40: "" }],
  ["a fifth fails", { [FAILED]: "0+2x10 20x10", [CALLS]: "0+10x20" }, { 4: "", 7: "HandlerFailing", 20: "" }],
  ["endless retries", { [RETRIED]: "0+1x20", [HANDLED]: "0x15 1x5" }, { 9: "", 12: "OnlyRetrying", 17: "" }],
  ["a call that hangs", { [ACTIVE]: "1x20", [CALLS]: "0x15 1x5" }, { 9: "", 12: "HandlerStuck", 17: "" }],
  [
    "an outage with probes",
    { [breaker("closed")]: "1 0 0 0 1", [breaker("open")]: "0 1 0 1 0", [breaker("halfOpen")]: "0 0 1 0 0" },
    { 2: "", 3: "CircuitOpen", 4: "" },
  ],
];

function promtool({ skip }: TestContext, args: string[], input = ""): void {
  const { error, status, stdout, stderr } = spawnSync("promtool", args, { input, encoding: "utf8" });
  skip(status === null && !isStrict(), "promtool is not on the PATH");
  expect(status, error?.message ?? stdout + stderr).toBe(0);
}

/** Scrapes a worker and a NestJS handler that have had no messages. */
async function scrape(): Promise<string> {
  const broker = await EmbeddedBroker.start();
  onTestFinished(() => broker.close());
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  onTestFinished(() => client.close());
  await client.createWorker({ topic: "orders", subscription: "billing", circuitBreaker: true, handler: () => {} });
  const server = new PulsarServer({ client, subscription: "shipping", circuitBreaker: true });
  onTestFinished(() => server.close());
  server.addHandler("orders", async () => {}, true);
  expect(await new Promise((resolve) => server.listen(resolve))).toBeUndefined();
  return new PrometheusMetrics(client, server).text();
}

it("uses only series that exist before the first message", async () => {
  const text = await scrape();
  const names = new Set(readFileSync(RULES, "utf8").match(/pulsar_\w+/gu));
  expect(names.size).toBe(14);
  for (const name of names) expect(text).toMatch(new RegExp(`^${name}\\{topic=".*",subscription=.* 0$`, "mu"));
  expect(text).toContain('state="closed"} 1');
});

it("exports metrics that promtool accepts", { tags: "long" }, async (context) => {
  promtool(context, ["check", "metrics"], await scrape());
});

it.for(["worker", "nestjs"])(
  "fires and resolves each alert on pulsar_%s metrics",
  { tags: "long" },
  (kind, context) => {
    const labels = 'topic="orders",subscription="billing",';
    const tests = SCENARIOS.map(([name, series, alerts]) => ({
      name,
      interval: "1m",
      input_series: Object.entries(series).map(([metric, values]) => ({
        series: `pulsar_${kind}_${metric.replace("{", `{${labels}`)}`,
        values,
      })),
      promql_expr_test: Object.entries(alerts).map(([minute, alert]) => ({
        expr: 'count by (topic, subscription, alertname) (ALERTS{alertstate="firing"})',
        eval_time: `${minute}m`,
        exp_samples: alert === "" ? [] : [{ labels: `{${labels}alertname="Pulsewire${alert}"}`, value: 1 }],
      })),
    }));
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-alerts-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, "tests.json");
    writeFileSync(file, JSON.stringify({ rule_files: [RULES], tests }));
    promtool(context, ["test", "rules", file]);
  },
);
