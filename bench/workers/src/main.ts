import { parseArgs } from "node:util";
import { parseList, parsePositive } from "@pulsewire/bench-client/argument-values";
import { publishResults } from "@pulsewire/bench-client/results";
import { ROWS, type Row } from "./rows.ts";
import { type Server, startPulsar, startRedis } from "./servers.ts";
import { SIDES } from "./side.ts";

const { values: flags } = parseArgs({
  options: {
    rows: { type: "string" },
    sides: { type: "string" },
    rounds: { type: "string", default: "9" },
    embedded: { type: "boolean", default: false },
    unprotected: { type: "boolean", default: false },
    write: { type: "boolean", default: false },
  },
});
const rowNames = parseList(
  flags.rows,
  ROWS.map(({ name }) => name),
  "row",
);
const sides = parseList(flags.sides, SIDES, "side");
const rounds = parsePositive("rounds", flags.rounds);

async function measureCell(row: Row, server: Server): Promise<string> {
  if (row.only !== undefined && row.only !== server.side) return "–";
  const cell = await row.measure(server, flags.unprotected ? {} : row.protections, rounds).catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
    return "failed";
  });
  console.error(`${row.name}, ${server.title}: ${cell}`);
  return cell;
}

async function measureRow(row: Row, servers: readonly Server[]): Promise<string[]> {
  if (row.concurrent === true) return await Promise.all(servers.map((server) => measureCell(row, server)));
  const cells: string[] = [];
  for (const server of servers) cells.push(await measureCell(row, server));
  return cells;
}

const servers: Server[] = [];
try {
  // Redis starts first, so that a missing one fails the run at once.
  if (sides.includes("bullmq")) servers.push(await startRedis());
  if (sides.includes("pulsewire")) servers.unshift(await startPulsar(flags.embedded));
  const table = [
    ["Figure", ...servers.map(({ title }) => title)],
    ["---", ...servers.map(() => "---:")],
  ];
  for (const row of ROWS.filter(({ name }) => rowNames.includes(name))) {
    table.push([row.title, ...(await measureRow(row, servers))]);
  }
  const markdown = table.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
  await publishResults(
    new URL("../README.md", import.meta.url),
    "workers",
    markdown,
    flags.write && process.exitCode !== 1,
  );
} finally {
  for (const server of servers) await server.close();
}
