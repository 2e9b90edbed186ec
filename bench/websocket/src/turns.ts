import { setTimeout } from "node:timers/promises";
import { PulsarAdmin } from "@pulsewire/admin";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { logTurn, type Turn, type WarmUp, watchCompiler } from "@pulsewire/bench-client/warm-up";
import type { Plan } from "./arguments.ts";
import { fill, type Load, type Session } from "./load.ts";
import { processSeconds } from "./process-time.ts";
import type { Service } from "./services.ts";

/** One of the things that a row compares. */
export interface Side {
  readonly name: string;
  readonly service: Service;
  /** The processes whose CPU time counts. */
  readonly pids: readonly number[];
  readonly start: (topic: string, subscription: string) => Promise<Session>;
}

export interface Outcome extends Turn {
  /** CPU seconds per million messages. */
  readonly secondsPerMillion: number;
}

/** Lets a new session reach its full rate. */
const LEAD_IN_MS = 500;
/** Lets the bookie collect a deleted topic's ledgers before the next turn. */
const CLEAN_UP_MS = 500;
const STORED = 800_000;
const POLL_MS = 20;

let topicCount = 0;

/** Warms up each side, then runs each once per round. Returns each side's outcomes, by round. */
export async function compare(load: Load, sides: readonly Side[], plan: Plan, warmUp: WarmUp): Promise<Outcome[][]> {
  const topic = `bench-${load}-${++topicCount}`;
  const isPreloaded = load === "consume";
  // Sides may share a broker.
  const brokers = [...new Map(sides.map(({ service }) => [service.serviceUrl, service])).values()];
  if (isPreloaded) for (const service of brokers) await fill(service, topic, STORED);
  let turnCount = 0;
  const takeTurn = async (side: Side): Promise<Outcome> => {
    const turn = `turn-${++turnCount}`;
    if (isPreloaded) return await measure(side, await side.start(topic, turn), plan.seconds, STORED * 0.9);
    const outcome = await measure(side, await side.start(`${topic}-${turn}`, turn), plan.seconds);
    // A long warm-up would otherwise fill the RAM disk.
    await deleteTopic(side.service, `${topic}-${turn}`);
    return outcome;
  };
  for (const side of sides) await warmUp.run(`${load}, ${side.name}`, () => takeTurn(side));
  const results = sides.map((side) => ({ side, outcomes: [] as Outcome[] }));
  for (let round = 1; round <= plan.rounds; round++) {
    // Rotated, so that no side is always first.
    const first = round % results.length;
    for (const { side, outcomes } of [...results.slice(first), ...results.slice(0, first)]) {
      const outcome = await takeTurn(side);
      logTurn(`${load}, ${side.name}, round ${round}`, outcome);
      outcomes.push(outcome);
    }
  }
  if (isPreloaded) for (const service of brokers) await deleteTopic(service, topic);
  return results.map(({ outcomes }) => outcomes);
}

/** Renders a Markdown row: each side's rate, its ratio to the first side, and then the CPU times. */
export function renderRow(name: string, sides: readonly (readonly Outcome[])[]): string {
  const [baseline = [], ...others] = sides.map((outcomes) => outcomes.map(({ perSecond }) => perSecond / 1000));
  const rates = others.flatMap((own) => [median(own).toFixed(1), withSpread(ratiosOf(own, baseline), 2)]);
  const costs = sides.map((outcomes) => median(outcomes.map(({ secondsPerMillion }) => secondsPerMillion)).toFixed(0));
  return `| ${[name, median(baseline).toFixed(1), ...rates, costs.join(", ")].join(" | ")} |`;
}

/** Ends early at `maxCount` messages, so that a fast consumer is not timed on a drained topic. */
async function measure(side: Side, session: Session, seconds: number, maxCount = Infinity): Promise<Outcome> {
  try {
    await setTimeout(LEAD_IN_MS);
    const compilerShare = watchCompiler(side.service.jvmPid);
    const [count, cpuSeconds, startMs] = [session.count(), processSeconds(side.pids), performance.now()];
    while (performance.now() - startMs < seconds * 1000 && session.count() < maxCount) await setTimeout(POLL_MS);
    const messages = session.count() - count;
    if (messages === 0) throw new Error(`${side.name}: no messages were counted in a turn`);
    return {
      perSecond: (messages / (performance.now() - startMs)) * 1000,
      secondsPerMillion: ((processSeconds(side.pids) - cpuSeconds) / messages) * 1e6,
      compilerShare: compilerShare(),
    };
  } finally {
    await session.close();
  }
}

async function deleteTopic({ adminUrl, jvmPid }: Service, topic: string): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl });
  await admin.topics.delete(topic, { force: true });
  if (jvmPid !== undefined) await setTimeout(CLEAN_UP_MS);
}
