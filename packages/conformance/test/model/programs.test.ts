import { randomInt } from "node:crypto";
import fc from "fast-check";
import { createNamespaces } from "../../src/model/admin.ts";
import { DELAY_TICK_MS } from "../../src/model/model.ts";
import { MAX_MESSAGE_BYTES, programs } from "../../src/model/program.ts";
import { RestartBarrier } from "../../src/model/restart-barrier.ts";
import { runProgram } from "../../src/model/runner.ts";
import { report } from "../../src/run/environment.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

const RANDOM_MS = Number(process.env["PULSEWIRE_MODEL_MINUTES"] ?? 0) * 60_000;
const SEEDS = process.env["PULSEWIRE_MODEL_SEEDS"]?.split(",").map(Number);
const FIXED_SEEDS = { embedded: 48, "apache-pulsar": 16 };
const SHRINK_MS = 120_000;
/** Programs mostly wait, so several run at once. */
const WORKERS = 24;

/** Yields one seed per program. */
function* chooseSeeds(fixed: number): Generator<number> {
  if (RANDOM_MS === 0) yield* SEEDS ?? Array.from({ length: fixed }, (_, index) => index + 1);
  for (const end = Date.now() + RANDOM_MS; Date.now() < end; ) yield randomInt(2 ** 31);
}

const config = { maxMessageSize: MAX_MESSAGE_BYTES, delayedDeliveryTickTimeMillis: DELAY_TICK_MS };

onOwnBroker("generated programs", { config }, (behaviour, brokerName) => {
  behaviour(
    "deliver what the model expects and leave no backlog",
    async ({ broker }) => {
      await createNamespaces(broker.admin);
      const barrier = new RestartBarrier(broker, WORKERS);
      const seeds = chooseSeeds(FIXED_SEEDS[brokerName]);
      const failures: string[] = [];
      let shrinking: { readonly seed: number; readonly until: number } | undefined;
      let passed = 0;
      const check = async (seed: number): Promise<void> => {
        const property = fc.asyncProperty(programs(brokerName), async (program) => {
          // Only the first failure is shrunk. A candidate that is not run counts as passing.
          if (shrinking !== undefined && (shrinking.seed !== seed || Date.now() > shrinking.until)) return;
          await runProgram(program, broker, barrier).catch((error: unknown) => {
            shrinking ??= { seed, until: Date.now() + SHRINK_MS };
            throw error;
          });
        });
        const { failed, numShrinks, counterexample, errorInstance } = await fc.check(property, {
          seed,
          numRuns: 1,
          unbiased: true,
        });
        const title = `PULSEWIRE_MODEL_SEEDS=${seed}, shrunk ${numShrinks} times`;
        if (!failed) passed += 1;
        else if (shrinking?.seed !== seed)
          failures.push(`${title}: ${String(errorInstance).split("\n", 12).join("\n")}`);
        else failures.unshift(`${title}:\n${JSON.stringify(counterexample?.[0])}\n${String(errorInstance)}`);
      };
      const work = async (): Promise<void> => {
        for (const seed of seeds) {
          if (shrinking !== undefined) return;
          await check(seed);
        }
      };
      await Promise.all(Array.from({ length: WORKERS }, () => work().finally(() => barrier.leave())));
      report(`${passed} generated programs passed on ${brokerName}`);
      if (failures.length > 0) throw new Error(failures.join("\n"));
    },
    RANDOM_MS + 600_000,
  );
});
