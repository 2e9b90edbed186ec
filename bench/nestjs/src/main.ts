import { publishResults } from "@pulsewire/bench-client/results";
import { parsePlan } from "./arguments.ts";
import type { Case, Outcome } from "./measure.ts";
import { type Pair, startBrokers, startPair } from "./processes.ts";
import { render } from "./render.ts";
import { NAMES, type Transport } from "./transports.ts";

/** The JVM's compiler needs this many to settle. */
const WARM_UP_ROUNDS = 5;
/** With fewer events, the rate still rises after the warm-up. */
const CALL_FACTORS: Readonly<Record<Case, number>> = { events: 5, request: 0.01, requests: 1 };

const plan = parsePlan(process.argv.slice(2));
const brokers = await startBrokers(plan.transports);
const outcomes = new Map<Case, Map<Transport, Outcome[]>>(
  plan.cases.map((what) => [what, new Map(plan.transports.map((transport) => [transport, []]))]),
);
const running: { readonly transport: Transport; readonly pair: Pair }[] = [];
try {
  for (const transport of plan.transports) {
    const target = { transport, ...(await brokers.locate(transport)), prefix: `bench-${transport}` };
    running.push({ transport, pair: await startPair(target) });
  }
  // Every transport runs once per round, so that machine noise affects them equally.
  for (let round = 1 - WARM_UP_ROUNDS; round <= plan.rounds; round++) {
    running.reverse();
    for (const { transport, pair } of running) {
      // These options do not affect events.
      for (const what of plan.cases.filter((each) => each !== "events" || !/unstored|once/u.test(transport))) {
        const outcome = await pair.measure(what, Math.ceil(plan.calls * CALL_FACTORS[what]));
        if (round > 0) outcomes.get(what)?.get(transport)?.push(outcome);
        console.error(`${what}, round ${round}, ${NAMES[transport]}: ${outcome.perSecond.toFixed(0)} calls/s`);
      }
    }
  }
  await publishResults(
    new URL("../README.md", import.meta.url),
    "transports",
    render(plan.transports, outcomes),
    plan.write,
  );
} finally {
  for (const { pair } of running) await pair.close();
  await brokers.close();
}
