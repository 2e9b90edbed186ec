// @module-tag long-on-pulsar
import { createNamespaces } from "../../src/model/admin.ts";
import { checkPrograms, TIMEOUT_MS, WORKERS } from "../../src/model/check-programs.ts";
import { scalableDeployments } from "../../src/model/deployment/program.ts";
import { runOnRealTime } from "../../src/model/real-environment.ts";
import { scalablePrograms } from "../../src/model/valid-programs.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker(
  "generated programs on scalable topics",
  (behaviour) => {
    behaviour(
      "deliver what the model expects across splits, merges and migrations",
      async ({ broker }) => {
        await createNamespaces(broker.admin);
        await checkPrograms({
          name: "scalable topics",
          programs: scalablePrograms(),
          fixedSeeds: 24,
          workers: WORKERS,
          run: (program) => runOnRealTime(program, broker),
        });
      },
      TIMEOUT_MS,
    );

    behaviour(
      "keep the worker's guarantees while instances join, leave and crash",
      async ({ broker }) => {
        await createNamespaces(broker.admin);
        await checkPrograms({
          name: "scalable topics with workers",
          programs: scalableDeployments(),
          fixedSeeds: 24,
          workers: WORKERS,
          run: (program) => runOnRealTime(program, broker),
        });
      },
      TIMEOUT_MS,
      ["long"],
    );
  },
  { minVersion: "5.0" },
);
