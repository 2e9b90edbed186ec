import { randomInt } from "node:crypto";
import fc from "fast-check";
import { createNamespaces } from "../../src/model/admin.ts";
import { DELAY_TICK_MS } from "../../src/model/model.ts";
import { MAX_MESSAGE_BYTES, programs } from "../../src/model/program.ts";
import { RestartBarrier } from "../../src/model/restart-barrier.ts";
import { runProgram } from "../../src/model/runner.ts";
import { report } from "../../src/run/strict-mode.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

const RANDOM_MS = Number(process.env["PULSEWIRE_MODEL_MINUTES"] ?? 0) * 60_000;
const SEEDS = process.env["PULSEWIRE_MODEL_SEEDS"]?.split(",").map(Number);
const FIXED_SEEDS = { embedded: 96, "apache-pulsar": 24 };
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
      const property = fc.asyncProperty(programs(brokerName), (program) => runProgram(program, broker, barrier));
      const seeds = chooseSeeds(FIXED_SEEDS[brokerName]);
      const failures: string[] = [];
      let passed = 0;
      const work = async (): Promise<void> => {
        for (const seed of seeds) {
          const result = await fc.check(property, {
            seed,
            numRuns: 1,
            unbiased: true,
            skipAllAfterTimeLimit: SHRINK_MS,
          });
          if (result.failed) {
            const program = JSON.stringify(result.counterexample?.[0]);
            failures.push(
              `PULSEWIRE_MODEL_SEEDS=${seed}, shrunk ${result.numShrinks} times:\n${program}\n${String(result.errorInstance)}`,
            );
            // Leaving the loop closes the shared generator, which stops the other workers too.
            return;
          }
          passed += 1;
        }
      };
      await Promise.all(Array.from({ length: WORKERS }, () => work().finally(() => barrier.leave())));
      report(`${passed} generated programs passed on ${brokerName}`);
      if (failures.length > 0) throw new Error(failures.join("\n\n"));
    },
    RANDOM_MS + 600_000,
  );
});
