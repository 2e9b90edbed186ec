import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { ROUTES, type Route } from "./routes.ts";

export interface Plan {
  readonly rounds: number;
  readonly seconds: number;
  /** Concurrent connections, each with four pipelined requests. */
  readonly connections: number;
  readonly routes: readonly Route[];
}

export function parsePlan(args: readonly string[]): Plan {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: "string", default: "15" },
      seconds: { type: "string", default: "1" },
      connections: { type: "string", default: "100" },
      routes: { type: "string" },
    },
  });
  const names = parseList(values.routes, ROUTES, "route");
  return {
    rounds: parsePositive("rounds", values.rounds),
    seconds: parsePositive("seconds", values.seconds),
    connections: parsePositive("connections", values.connections),
    routes: ROUTES.filter((route) => names.includes(route)),
  };
}
