import type { Case } from "./cases.ts";
import type { Outcome } from "./job.ts";
import { median, ratiosOf, withSpread } from "./results.ts";
import { type Measurement, type Outcomes, rateOf } from "./rounds.ts";

type Results = readonly (readonly [Case, Measurement])[];
type Figure = (outcome: Outcome) => number;

const cpuOf: Figure = ({ cpuSeconds, messages }) => (cpuSeconds / messages) * 1e6;

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const lines = [headings, headings.map((_, column) => (column === 0 ? "---" : "---:")), ...rows];
  return rows.length === 0 ? [] : [lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n")];
}

/** Renders Pulsewire's ratios, its costs beside Java's, and the latencies, as Markdown. */
export function renderTables(results: ReadonlyMap<Case, Measurement>, withMeans: boolean): string {
  const rates = [...results].filter(([{ kind }]) => kind !== "paced");
  // With a full window of sends, latency would only restate the rate.
  const latencies = [...results].filter(([{ kind }]) => kind === "paced" || kind === "latency");
  return [...ratioTable(rates, withMeans), ...costTable(rates), ...latencyTable(latencies)].join("\n\n");
}

/** Renders one table of Pulsewire's rates and ratios, as Markdown. */
export function renderRates(results: ReadonlyMap<Case, Measurement>): string {
  const peers = clientsOf([...results]).filter((name) => name !== "pulsewire");
  const rows = Array.from(results, ([{ name }, { outcomes }]) => [
    name,
    (median(outcomes.get("pulsewire")?.map(rateOf) ?? []) / 1000).toFixed(1),
    ...ratioCells(peers, outcomes),
  ]);
  return table(["Case", "k msg/s", ...peers.map((peer) => `To ${peer}`)], rows).join("");
}

function clientsOf(results: Results): string[] {
  return [...new Set(results.flatMap(([, { outcomes }]) => [...outcomes.keys()]))];
}

function ratioTable(results: Results, withMeans: boolean): string[] {
  const peers = clientsOf(results).filter((name) => name !== "pulsewire");
  const cpuPeers = peers.filter((name) => name === "java" || name === "baseline");
  const rows = results.map(([{ name, compression }, { outcomes, compressionRatio }]) => [
    compression === "NONE" ? name : `${name} (${compressionRatio.toFixed(1)}:1)`,
    ...ratioCells(peers, outcomes),
    ...ratioCells(cpuPeers, outcomes, cpuOf),
  ]);
  const means = peers.map((peer) => {
    const measured = results.filter(([, { outcomes }]) => outcomes.has(peer));
    const product = measured.reduce((all, [, { outcomes }]) => all * median(ratiosTo(peer, outcomes)), 1);
    return (product ** (1 / measured.length)).toFixed(2);
  });
  if (withMeans && rows.length > 1) rows.push(["geometric mean", ...means, ...cpuPeers.map(() => "–")]);
  return table(["Case", ...peers.map((peer) => `To ${peer}`), ...cpuPeers.map((peer) => `CPU time to ${peer}`)], rows);
}

function ratioCells(peers: readonly string[], outcomes: Outcomes, figure: Figure = rateOf): string[] {
  return peers.map((peer) => (outcomes.has(peer) ? withSpread(ratiosTo(peer, outcomes, figure), 2) : "–"));
}

/** Divides Pulsewire's figure by the peer's, round by round. */
function ratiosTo(peer: string, outcomes: Outcomes, figure: Figure = rateOf): number[] {
  const figuresOf = (client: string): number[] => outcomes.get(client)?.map(figure) ?? [];
  return ratiosOf(figuresOf("pulsewire"), figuresOf(peer));
}

const COSTS: readonly (readonly [heading: string, figure: Figure])[] = [
  ["k msg/s", (outcome) => rateOf(outcome) / 1000],
  ["Client CPU µs", cpuOf],
  ["Broker CPU µs", ({ brokerCpuSeconds = Number.NaN, messages }) => (brokerCpuSeconds / messages) * 1e6],
  ["Peak RSS MB", ({ peakRssMb }) => peakRssMb],
  ["Allocated bytes", ({ allocatedBytes = Number.NaN, messages }) => allocatedBytes / messages],
  ["Promoted bytes", ({ promotedBytes = Number.NaN, messages }) => promotedBytes / messages],
];

function costTable(results: Results): string[] {
  const clients = clientsOf(results).filter((name) => ["pulsewire", "java", "baseline"].includes(name));
  const rows = results.map(([{ name }, { outcomes }]) => [
    name,
    ...COSTS.map(([, figure]) => {
      const values = clients.map((client) => median(outcomes.get(client)?.map(figure) ?? [])).filter(Number.isFinite);
      return values.map((value) => value.toFixed(value < 20 ? 1 : 0)).join("/") || "–";
    }),
  ]);
  return table([`Case (${clients.join("/")})`, ...COSTS.map(([heading]) => heading)], rows);
}

function latencyTable(results: Results): string[] {
  const clients = clientsOf(results);
  const cellOf = (rounds: readonly Outcome[]): string =>
    (["p50Ms", "p99Ms"] as const).map((name) => median(rounds.map((round) => round[name])).toFixed(2)).join("/");
  const rows = results.map(([{ name }, { outcomes }]) => [
    name,
    ...clients.map((client) => (outcomes.has(client) ? cellOf(outcomes.get(client) ?? []) : "–")),
  ]);
  return table(["Latency (p50/p99 ms)", ...clients], rows);
}
