import { parseArgs } from "node:util";
import { parseList, parsePositive } from "./argument-values.ts";
import { CASES, type Case, DISTANT_CASES, ORDERED_CASES } from "./cases.ts";
import { PEER_NAMES } from "./peers.ts";

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  readonly cases: readonly Case[];
  /** The README's section for these cases. */
  readonly section: keyof typeof SECTIONS;
  readonly withMemory: boolean;
  readonly peers: readonly string[];
  /** A running broker to use instead of starting one. */
  readonly serviceUrl: string | undefined;
  readonly adminUrl: string;
  /** The delay that a relay adds between the clients and the broker. */
  readonly roundTripMs: number | undefined;
  /** A built checkout whose client is measured too. */
  readonly baseline: string | undefined;
  /** Path of the results file. */
  readonly json: string;
  /** Whether to replace the tables in the README. */
  readonly write: boolean;
}

const MEMORY = "memory";
const SECTIONS: Readonly<Record<"clients" | "ordered" | "distance", readonly Case[]>> = {
  clients: CASES,
  ordered: ORDERED_CASES,
  distance: DISTANT_CASES,
};

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "5" },
      seconds: { type: "string", default: "2" },
      cases: { type: "string" },
      ordered: { type: "boolean", default: false },
      peers: { type: "string" },
      "service-url": { type: "string" },
      "admin-url": { type: "string", default: "http://localhost:8080" },
      "round-trip-ms": { type: "string" },
      baseline: { type: "string" },
      json: { type: "string", default: "results.json" },
      write: { type: "boolean", default: false },
    },
  });
  const roundTrip = values["round-trip-ms"];
  const nearby = values.ordered ? "ordered" : "clients";
  const section = roundTrip === undefined ? nearby : "distance";
  const known = values.cases === undefined ? SECTIONS[section] : Object.values(SECTIONS).flat();
  const wanted = parseList(values.cases, [...known.map(({ name }) => name), MEMORY], "case");
  const peers = parseList(values.peers, PEER_NAMES, "client");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    cases: known.filter(({ name }) => wanted.includes(name)),
    section,
    withMemory: values.cases !== undefined && wanted.includes(MEMORY),
    // Always include Pulsewire.
    peers: PEER_NAMES.filter((name) => name === "pulsewire" || peers.includes(name)),
    serviceUrl: values["service-url"],
    adminUrl: values["admin-url"],
    roundTripMs: roundTrip === undefined ? undefined : parsePositive("round-trip-ms", roundTrip),
    baseline: values.baseline,
    json: values.json,
    write: values.write,
  };
}
