import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { LOADS, type Load } from "./load.ts";

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  /** The limit for all warm-ups together. */
  readonly warmUpSeconds: number;
  readonly loads: readonly Load[];
  readonly write: boolean;
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "5" },
      seconds: { type: "string", default: "2" },
      "warm-up-seconds": { type: "string", default: "260" },
      cases: { type: "string" },
      write: { type: "boolean", default: false },
    },
  });
  const names = parseList(values.cases, LOADS, "case");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    warmUpSeconds: parsePositive("warm-up-seconds", values["warm-up-seconds"]),
    loads: LOADS.filter((load) => names.includes(load)),
    write: values.write,
  };
}
