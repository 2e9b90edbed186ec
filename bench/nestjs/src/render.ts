import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import type { Case, Outcome } from "./measure.ts";
import { NAMES, type Transport } from "./transports.ts";

/** Renders the medians as a Markdown table, with the spread of each rate. */
export function render(
  transports: readonly Transport[],
  outcomes: ReadonlyMap<Case, ReadonlyMap<Transport, readonly Outcome[]>>,
): string {
  const rows = transports.map((transport) => {
    const cell = (what: Case, format: (rounds: readonly Outcome[]) => string): string => {
      const rounds = outcomes.get(what)?.get(transport) ?? [];
      return rounds.length === 0 ? "–" : format(rounds);
    };
    const cells = [cell("events", rate), cell("request", latency), cell("requests", rate), cell("requests", latency)];
    return `| ${NAMES[transport]} | ${cells.join(" | ")} |`;
  });
  const ratio = (title: string, what: Case, figure: "perSecond" | "p50Ms", ...pair: readonly Transport[]): string[] => {
    const [ours = [], theirs = []] = pair.map((transport) =>
      outcomes
        .get(what)
        ?.get(transport)
        ?.map((outcome) => outcome[figure]),
    );
    return ours.length === 0 || theirs.length === 0 ? [] : ["", `${title}: ${withSpread(ratiosOf(ours, theirs), 2)}.`];
  };
  return [
    "| Transport | k events/s | Sequential requests: p50, p99 ms | k concurrent requests/s | p50, p99 ms |",
    "| --- | ---: | ---: | ---: | ---: |",
    ...rows,
    "",
    "| Per event (caller/service) | CPU µs | Allocated bytes | Promoted bytes | Broker CPU µs |",
    "| --- | ---: | ---: | ---: | ---: |",
    ...(["nats", "pulsar"] as const).flatMap((each) => costRow(each, outcomes.get("events")?.get(each))),
    ...ratio("Events on Apache Pulsar, to NATS", "events", "perSecond", "pulsar", "nats"),
    ...ratio("The same with `batchingEnabled: true`", "events", "perSecond", "pulsar-batched", "nats"),
    ...ratio(
      "Sequential p50 on Apache Pulsar with `storeRequests: false`, to NATS",
      "request",
      "p50Ms",
      "pulsar-unstored",
      "nats",
    ),
    ...ratio("Its concurrent requests, to NATS", "requests", "perSecond", "pulsar-unstored", "nats"),
    ...ratio(
      "Concurrent requests on Apache Pulsar, to the client without Nest",
      "requests",
      "perSecond",
      "pulsar",
      "client",
    ),
  ].join("\n");
}

function costRow(transport: Transport, rounds: readonly Outcome[] = []): string[] {
  const cells = (["cpuMicroseconds", "allocatedBytes", "promotedBytes"] as const).map((figure) =>
    [0, 1].map((side) => median(rounds.map(({ costs }) => costs[side]?.[figure] ?? 0)).toFixed(0)).join("/"),
  );
  cells.push(median(rounds.map(({ brokerCpuMicroseconds }) => brokerCpuMicroseconds)).toFixed(1));
  return rounds.length === 0 ? [] : [`| ${NAMES[transport]} | ${cells.join(" | ")} |`];
}

function rate(rounds: readonly Outcome[]): string {
  const thousandsPerSecond = rounds.map(({ perSecond }) => perSecond / 1000);
  return withSpread(thousandsPerSecond, 1);
}

function latency(rounds: readonly Outcome[]): string {
  const figures = [rounds.map(({ p50Ms }) => p50Ms), rounds.map(({ p99Ms }) => p99Ms)];
  return figures.map((each) => median(each).toFixed(2)).join(", ");
}
