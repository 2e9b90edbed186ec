import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { TABLES, type Table } from "./tables.ts";

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  /** Concurrent connections, each with one pending request. */
  readonly connections: number;
  /** The limit for all warm-ups of one table. */
  readonly warmUpSeconds: number;
  readonly tables: readonly Table[];
  readonly write: boolean;
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "7" },
      seconds: { type: "string", default: "2" },
      connections: { type: "string", default: "100" },
      "warm-up-seconds": { type: "string", default: "120" },
      tables: { type: "string" },
      write: { type: "boolean", default: false },
    },
  });
  const known = TABLES.map(({ name }) => name);
  const names = parseList(values.tables, known, "table");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    connections: parsePositive("connections", values.connections),
    warmUpSeconds: parsePositive("warm-up-seconds", values["warm-up-seconds"]),
    tables: TABLES.filter(({ name }) => names.includes(name)),
    write: values.write,
  };
}
