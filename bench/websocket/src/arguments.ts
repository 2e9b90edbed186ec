import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { LOADS, type Load } from "./load.ts";

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  readonly loads: readonly Load[];
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "3" },
      seconds: { type: "string", default: "3" },
      cases: { type: "string" },
    },
  });
  const names = parseList(values.cases, LOADS, "case");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    loads: LOADS.filter((load) => names.includes(load)),
  };
}
