import { parsePlan } from "./arguments.ts";
import { openCaller } from "./caller.ts";
import { type Case, measure, type Outcome } from "./measure.ts";
import { startBrokers, startService } from "./processes.ts";
import { render } from "./render.ts";
import { NAMES, type Transport } from "./transports.ts";

const plan = parsePlan(process.argv.slice(2));
const brokers = await startBrokers(plan.transports);
const outcomes = new Map<Case, Map<Transport, Outcome[]>>(
  plan.cases.map((what) => [what, new Map(plan.transports.map((transport) => [transport, []]))]),
);
try {
  // Run every transport once per round, so that machine noise affects them equally.
  for (let round = 1; round <= plan.rounds; round++) {
    for (const transport of plan.transports) {
      const target = { transport, address: await brokers.addressOf(transport), prefix: `bench-${Date.now()}` };
      const service = await startService(target);
      const caller = await openCaller(target);
      for (const what of plan.cases) {
        const calls = Math.ceil(what === "request" ? plan.calls / 40 : plan.calls);
        await measure(what, Math.ceil(calls / 4), caller, service);
        const outcome = await measure(what, calls, caller, service);
        outcomes.get(what)?.get(transport)?.push(outcome);
        console.error(`${what}, round ${round}, ${NAMES[transport]}: ${outcome.perSecond.toFixed(0)} calls/s`);
      }
      await caller.close();
      await service.close();
    }
  }
  for (const [what, byTransport] of outcomes) console.log(render(what, byTransport));
} finally {
  await brokers.close();
}
