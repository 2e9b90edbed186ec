import type { Route } from "./routes.ts";

export type Pair = readonly [route: Route, baseline: Route];

export interface Table {
  /** Also the README's marked section. */
  readonly name: string;
  readonly broker: "embedded" | "Apache Pulsar";
  readonly pairs: readonly Pair[];
}

export const TABLES: readonly Table[] = [
  {
    name: "routes",
    broker: "embedded",
    pairs: [
      ["publish", "by-hand"],
      ["definition", "definition-by-hand"],
      ["middleware", "nothing"],
    ],
  },
  { name: "keys", broker: "Apache Pulsar", pairs: [["keys", "mixed-keys"]] },
];
