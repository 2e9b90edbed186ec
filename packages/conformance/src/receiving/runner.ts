// Stages one disruption for every part that receives, and checks each cell.
import { Address } from "./address.ts";
import type { Cell, Round, Row } from "./cell.ts";
import { checkContents, checkObservations, checkRefresh, type Problems } from "./checks.ts";
import type { Disruption } from "./disruptions.ts";
import { LIMITS, type Limit } from "./limits.ts";
import { PARTS } from "./parts.ts";
import type { Servers } from "./servers.ts";
import { Stage, WAIT_MS } from "./stage.ts";

export interface CellResult {
  readonly problems: readonly string[];
  readonly details: string;
}

export function rowsOf({ hasNewUrl }: Disruption): Row[] {
  return PARTS.filter(({ hasFixedUrl }) => !(hasNewUrl && hasFixedUrl)).flatMap((part) => [
    { name: `${part.name} on a plain topic`, part, partitionCount: 0 },
    ...(part.hasOwnTopic ? [] : [{ name: `${part.name} on a partitioned topic`, part, partitionCount: 2 }]),
  ]);
}

export function limitsOf({ part }: Row, disruption: Disruption): Limit[] {
  return LIMITS.filter(({ applies }) => applies(part, disruption));
}

export async function runDisruption(
  servers: Servers,
  disruption: Disruption,
  rows: readonly Row[],
): Promise<Map<Row, CellResult>> {
  const server = await servers.get(disruption.server);
  const stage = new Stage(servers, server, await Address.open(server.serviceUrl), rows);
  try {
    await stage.cluster.createNamespace();
    await disruption.run(stage);
    // The default backoff can keep a part away for as long again as the disruption lasted.
    const durationMs = performance.now() - stage.readyAt;
    const deadline = performance.now() + durationMs + WAIT_MS;
    const results = stage.cells.map(
      async (cell) => [cell.row, await finish(stage, cell, disruption, deadline)] as const,
    );
    return new Map(await Promise.all(results));
  } finally {
    await stage.close();
  }
}

async function finish(stage: Stage, cell: Cell, disruption: Disruption, deadline: number): Promise<CellResult> {
  const excused: readonly string[] = limitsOf(cell.row, disruption).flatMap(({ checks }) => checks);
  const list = (problems: Problems): string[] =>
    Object.entries(problems).flatMap(([check, text]) => (!text || excused.includes(check) ? [] : `${check}: ${text}`));
  const refreshing = checkRefresh(cell);
  const errors: string[] = [];
  await publishUntilReceived(stage, cell, deadline).catch((error: unknown) => errors.push(String(error)));
  await cell.seen.until(() => list(checkObservations(cell, disruption)).length === 0, deadline - performance.now());
  const problems = list({
    refreshes: await refreshing,
    "equals a new view": await checkContents(cell).catch(String),
    "reports the outage": stage.silent.has(cell) ? "printed nothing that names the topic" : undefined,
    ...checkObservations(cell, disruption),
  });
  return { problems: [...errors, ...problems], details: cell.describe() };
}

/** A page may continue at the end and report its gap with the next message, so one round is not always enough. */
async function publishUntilReceived({ cluster }: Stage, cell: Cell, deadline: number): Promise<void> {
  const isOver = (): boolean => cell.hasContinued || cell.seen.failures.length > 0;
  await cell.seen.until(() => cell.hasReceived("during") || cell.sinceDisruption("gaps").length > 0, 1000);
  for (let count = 1; !isOver() && performance.now() < deadline; count++) {
    const round: Round = `after${count}`;
    await cluster.send(await cell.expect(round));
    await cell.seen.until(isOver, 500 * count);
  }
}
