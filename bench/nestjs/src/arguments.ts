import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { CASES, type Case } from "./measure.ts";
import { TRANSPORTS, type Transport } from "./transports.ts";

export interface Plan {
  readonly rounds: number;
  /** Calls per round. The sequential case makes 1/40 as many. */
  readonly calls: number;
  readonly cases: readonly Case[];
  readonly transports: readonly Transport[];
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "3" },
      calls: { type: "string", default: "40000" },
      cases: { type: "string" },
      transports: { type: "string" },
    },
  });
  const [cases, transports] = [
    parseList(values.cases, CASES, "case"),
    parseList(values.transports, TRANSPORTS, "transport"),
  ];
  return {
    rounds: parsePositive("rounds", values.rounds),
    calls: parsePositive("calls", values.calls),
    cases: CASES.filter((what) => cases.includes(what)),
    transports: TRANSPORTS.filter((transport) => transports.includes(transport)),
  };
}
