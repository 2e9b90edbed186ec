import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { LOADS, type Load } from "./load.ts";

/** `memory` and `data-folder` are the embedded broker. `data-folder` fsyncs every entry. */
export const BROKER_KINDS = ["memory", "data-folder", "apache-pulsar"] as const;
export type BrokerKind = (typeof BROKER_KINDS)[number];

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  readonly cases: readonly Load[];
  readonly brokers: readonly BrokerKind[];
  readonly withStart: boolean;
}

const START = "start";

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "3" },
      seconds: { type: "string", default: "3" },
      cases: { type: "string" },
      brokers: { type: "string", default: "memory,apache-pulsar" },
    },
  });
  const cases = parseList(values.cases, [START, ...LOADS.map(({ name }) => name)], "case");
  const brokers = parseList(values.brokers, BROKER_KINDS, "broker");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    cases: LOADS.filter(({ name }) => cases.includes(name)),
    brokers: BROKER_KINDS.filter((kind) => brokers.includes(kind)),
    withStart: cases.includes(START),
  };
}
