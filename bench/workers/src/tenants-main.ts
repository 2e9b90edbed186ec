import { parseArgs } from "node:util";
import { parseList } from "@pulsewire/bench-client/argument-values";
import { publishResults } from "@pulsewire/bench-client/results";
import { type Server, startPulsar, startRedis } from "./servers.ts";
import { SIDES } from "./side.ts";
import { measureTenants, type TenantFigures } from "./tenants.ts";

const { values: flags } = parseArgs({
  options: {
    sides: { type: "string" },
    embedded: { type: "boolean", default: false },
    write: { type: "boolean", default: false },
  },
});
const sides = parseList(flags.sides, SIDES, "side");

interface Figure {
  readonly title: string;
  readonly of: (figures: TenantFigures) => number;
  readonly format: (value: number) => string;
  readonly worst?: (figures: TenantFigures) => number;
  /** The most that Pulsewire may need with 1,000 tenants. */
  readonly goal?: number;
}

const time = (ms: number): string => (ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`);
const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`;

function wait(title: string, step: "besideImports" | "besideSlow" | "newTenant", goal: number): Figure {
  return { title, of: (all) => all[step].medianMs, worst: (all) => all[step].worstMs, format: time, goal };
}

const FIGURES: readonly Figure[] = [
  wait("a quiet tenant's wait beside two imports of 20,000 jobs", "besideImports", 200),
  wait("the same beside one tenant whose jobs take 5 s", "besideSlow", 200),
  wait("a new tenant's wait", "newTenant", 1000),
  { title: "the time of both imports", of: ({ importsMs }) => importsMs, format: time },
  { title: "the start, until each tenant's job is done", of: ({ startMs }) => startMs, format: time },
  { title: "each instance's heap", of: ({ heapBytes }) => heapBytes, format: megabytes, goal: 60e6 },
  { title: "an idle minute's CPU time", of: ({ idleCpuMs }) => idleCpuMs, format: time, goal: 1000 },
];

const columns: { readonly title: string; readonly figures: TenantFigures }[] = [];

/** Each column gets a new server, so that it does not carry the topics of the one before. */
async function addColumn(start: () => Promise<Server>, tenants: number): Promise<TenantFigures> {
  const server = await start();
  try {
    const figures = await measureTenants(server, tenants);
    columns.push({ title: `${server.title}, ${tenants.toLocaleString("en")} tenants`, figures });
    return figures;
  } finally {
    await server.close();
  }
}

function missedGoals(few: TenantFigures, many: TenantFigures): string[] {
  return FIGURES.flatMap(({ title, of, format, goal = Number.POSITIVE_INFINITY }) => [
    ...(of(many) > goal ? [`${title} is over ${format(goal)}`] : []),
    ...(of(many) > 10 * of(few) ? [`${title} is over ten times that with 100 tenants`] : []),
  ]);
}

let missed: string[] = [];
if (sides.includes("pulsewire")) {
  const start = (): Promise<Server> => startPulsar(flags.embedded);
  missed = missedGoals(await addColumn(start, 100), await addColumn(start, 1000));
}
if (sides.includes("bullmq")) await addColumn(startRedis, 1000);

const table = [
  ["Figure", "Goal", ...columns.map(({ title }) => title)],
  ["---", "---:", ...columns.map(() => "---:")],
  ...FIGURES.map(({ title, of, worst, format, goal }) => [
    title,
    goal === undefined ? "–" : format(goal),
    ...columns.map(({ figures }) => `${format(of(figures))}${worst ? ` (${format(worst(figures))})` : ""}`),
  ]),
];
const markdown = table.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
await publishResults(new URL("../README.md", import.meta.url), "tenants", markdown, flags.write);
for (const text of missed) console.error(`missed a goal: ${text}`);
if (missed.length > 0) process.exitCode = 1;
