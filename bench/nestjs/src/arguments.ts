import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { CASES, type Case } from "./measure.ts";
import { TRANSPORTS, type Transport } from "./transports.ts";

export interface Plan {
  readonly rounds: number;
  /** Concurrent requests per round. The other cases scale with it. */
  readonly calls: number;
  readonly cases: readonly Case[];
  readonly transports: readonly Transport[];
  /** Whether to replace the table in the README. */
  readonly write: boolean;
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "5" },
      calls: { type: "string", default: "20000" },
      cases: { type: "string" },
      transports: { type: "string" },
      write: { type: "boolean", default: false },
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
    write: values.write,
  };
}
