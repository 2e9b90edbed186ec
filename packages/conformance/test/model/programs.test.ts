import { createNamespaces } from "../../src/model/admin.ts";
import { checkPrograms, TIMEOUT_MS, WORKERS } from "../../src/model/check-programs.ts";
import { DELAY_TICK_MS } from "../../src/model/model.ts";
import { MAX_MESSAGE_BYTES } from "../../src/model/program.ts";
import { runOnRealTime } from "../../src/model/real-environment.ts";
import { RestartBarrier } from "../../src/model/restart-barrier.ts";
import { programs } from "../../src/model/valid-programs.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

const FIXED_SEEDS = { embedded: 48, "apache-pulsar": 16 };

const config = { maxMessageSize: MAX_MESSAGE_BYTES, delayedDeliveryTickTimeMillis: DELAY_TICK_MS };

onOwnBroker("generated programs", { config }, (behaviour, name) => {
  behaviour(
    "deliver what the model expects and leave no backlog",
    async ({ broker }) => {
      await createNamespaces(broker.admin);
      const barrier = new RestartBarrier(broker, WORKERS);
      await checkPrograms({
        name,
        programs: programs(name),
        fixedSeeds: FIXED_SEEDS[name],
        workers: WORKERS,
        run: (program) => runOnRealTime(program, broker, barrier),
        onWorkerDone: () => barrier.leave(),
      });
    },
    TIMEOUT_MS,
  );
});
