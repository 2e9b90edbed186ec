import { randomUUID } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/admin";
import type { OwnBroker } from "../broker/broker-adapter.ts";
import { reportTopic } from "../suite/topic-report.ts";
import { isBacklogEmpty, isCursorStalled } from "./admin.ts";
import type { Deployment } from "./deployment/program.ts";
import { changeLayout, createScalableTopic } from "./layout.ts";
import { Ledger } from "./ledger.ts";
import { isScalable, type Program } from "./program.ts";
import type { RestartBarrier } from "./restart-barrier.ts";
import { runProgram } from "./runner.ts";

const STUCK_AFTER_MS = 60_000;

/**
 * Runs a program on a broker in another process, over TCP and on real time.
 *
 * @param barrier needed if the program restarts the broker
 */
export async function runOnRealTime(
  program: Program | Deployment,
  { serviceUrl, adminUrl }: Pick<OwnBroker, "serviceUrl" | "adminUrl">,
  barrier?: RestartBarrier,
): Promise<Ledger> {
  // Apache Pulsar can take 30 seconds to load a topic that was just unloaded. The runner detects stuck steps itself.
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl, operationTimeoutMs: 2 * STUCK_AFTER_MS });
  const { topics, scalableTopics } = admin;
  const ledger = new Ledger();
  await runProgram(program, {
    serviceUrl,
    topicName: randomUUID().slice(-12),
    random: Math.random,
    ledger,
    toleranceMs: 20_000,
    stuckAfterMs: STUCK_AFTER_MS,
    createTopic: async (topic) => {
      if (isScalable(program)) await createScalableTopic(admin, topic, program);
      else if (program.partitions > 0) await topics.createPartitionedTopic(topic, program.partitions);
    },
    isBacklogEmpty: (topic, ignoresHidden) => isBacklogEmpty(admin, topic, ignoresHidden),
    isStalled: (topic) => isCursorStalled(admin, topic),
    hasOpenTransaction: async (topic) => Number((await topics.getStats(topic))["ongoingTxnCount"]) > 0,
    unload: (topic) => topics.unload(topic),
    restart: async (onStopping) => await barrier?.restart(onStopping),
    changeLayout: (topic, step) => changeLayout(admin, topic, step),
    describe: (topic) => reportTopic(admin, topic),
    release: (topic) =>
      topic.startsWith("topic:") ? scalableTopics.deleteScalableTopic(topic, { force: true }) : topics.unload(topic),
  });
  return ledger;
}
