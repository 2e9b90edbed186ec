import { expect } from "vitest";
import type { BrokerName } from "../broker/broker-adapter.ts";
import { eventually } from "../suite/eventually.ts";
import type { Cluster } from "./cluster.ts";
import type { ServerName } from "./servers.ts";
import type { Stage } from "./stage.ts";

/** A column of the table. */
export interface Disruption {
  readonly name: string;
  readonly server: ServerName;
  /** Whether the parts' positions still mean the same afterwards. */
  readonly history: "same" | "another";
  /** The brokers on which it runs in the gate. On the others it is a long test. */
  readonly gate?: readonly BrokerName[];
  readonly only?: BrokerName;
  readonly hasNewUrl?: boolean;
  /** The old messages keep their ids, so nothing changes for a part that has read no later one. */
  readonly keepsOldIds?: boolean;
  /** A part may end with an error instead of continuing. */
  readonly mayEndParts?: boolean;
  /** Starts the parts, disrupts them, publishes while they are away, and lets them return. */
  readonly run: (stage: Stage) => Promise<void>;
}

/** More ledgers than a broker needs for all cells. */
const ledgersFor = ({ cells }: Stage): number => 3 * cells.length;

const MATCHERS = { lower: "toBeLessThan", equal: "toBe", higher: "toBeGreaterThan" } as const;

/** Checks the staging itself: each partition's `round` must be on that side of its part's position. */
function expectLedgers(stage: Stage, first: Cluster, round: "during" | "late", side: keyof typeof MATCHERS): void {
  for (const { partitions, row } of stage.cells) {
    if (side === "equal" && row.part.hasOwnTopic) continue;
    for (const [index, partition] of partitions.entries()) {
      const ledgerOf = ({ ledgers }: Cluster, name: string): number | undefined =>
        ledgers.get(`${partition} ${name}/${index}`);
      const position = ledgerOf(first, "unreplicated");
      if (position === undefined) continue;
      const ledger = expect(ledgerOf(stage.cluster, round), `the ledger of "${round}" in ${partition}`);
      ledger[MATCHERS[side]](position);
    }
  }
}

async function restart(stage: Stage, data: "kept" | "lost", whileStopped?: () => Promise<void>): Promise<void> {
  const { cluster, address } = stage;
  await cluster.restart(async () => {
    await address.close();
    await whileStopped?.();
  });
  if (data === "lost") {
    await cluster.createNamespace();
    await cluster.createTopics();
  }
  await stage.publish();
  await stage.reopen();
}

function restarting(data: "kept" | "lost"): Disruption["run"] {
  return async (stage) => {
    await stage.start();
    await restart(stage, data);
  };
}

/** With overlapping numbers, each position lies between two ledgers that both have a new message. */
function failover(ledgers: "lower" | "higher" | "overlapping", url: "a new" | "the same"): Disruption {
  const hasNewUrl = url === "a new";
  const run = async (stage: Stage): Promise<void> => {
    const [first, second] = [stage.cluster, await stage.addCluster()];
    if (ledgers !== "higher") await first.passLedger((await second.nextLedger()) + ledgersFor(stage));
    await stage.start(hasNewUrl ? second.server.serviceUrl : undefined);
    if (ledgers === "higher") await second.passLedger(await first.nextLedger());
    await second.createTopics();
    await second.store("old", "before");
    stage.cluster = second;
    await stage.publish();
    expectLedgers(stage, first, "during", ledgers === "higher" ? "higher" : "lower");
    if (ledgers === "overlapping") {
      await second.passLedger(await first.nextLedger());
      await second.unloadTopics();
      await stage.publish("late");
      expectLedgers(stage, first, "late", "higher");
    }
    if (hasNewUrl) stage.updateServiceUrl();
    await stage.address.close();
    if (!hasNewUrl) await stage.reopen();
  };
  return { name: `a cluster with ${ledgers} ledgers at ${url} URL`, server: "own", history: "another", hasNewUrl, run };
}

export const DISRUPTIONS: readonly Disruption[] = [
  {
    name: "a cut connection",
    server: "shared",
    history: "same",
    run: async (stage) => {
      await stage.start();
      await stage.address.close();
      await stage.publish();
      await stage.reopen();
    },
  },
  {
    name: "an unload",
    server: "shared",
    history: "same",
    gate: ["apache-pulsar"],
    run: async (stage) => {
      await stage.start();
      const release = stage.address.delayCommands();
      await stage.cluster.unloadTopics();
      await stage.publish();
      release();
    },
  },
  {
    name: "an unavailable topic",
    server: "shared",
    history: "same",
    gate: ["embedded"],
    run: async (stage) => {
      await stage.start();
      const release = stage.address.refuseSubscribes();
      await stage.cluster.unloadTopics();
      await stage.publish();
      await stage.waitForReports();
      release();
    },
  },
  {
    name: "a deleted topic",
    server: "shared",
    history: "another",
    mayEndParts: true,
    run: async (stage) => {
      await stage.start();
      const release = stage.address.delayCommands();
      await stage.cluster.deleteTopics();
      await stage.cluster.createTopics();
      await stage.publish();
      release();
    },
  },
  {
    name: "a revoked and restored grant",
    server: "secured",
    history: "same",
    run: async (stage) => {
      await stage.setGrant(true);
      await stage.start();
      const lookups = stage.address.watchLookups();
      await stage.setGrant(false);
      await eventually(async () => {
        const attached = stage.cells.filter(({ partitions }) => !partitions.some((name) => lookups.has(name)));
        expect(attached.map(({ row }) => row.name)).toEqual([]);
      });
      await stage.publish();
      await stage.setGrant(true);
    },
  },
  failover("lower", "a new"),
  failover("lower", "the same"),
  { ...failover("overlapping", "a new"), gate: ["embedded"] },
  failover("overlapping", "the same"),
  failover("higher", "a new"),
  failover("higher", "the same"),
  {
    name: "a restart without data",
    server: "own",
    history: "another",
    run: async (stage) => {
      const { cluster } = stage;
      await cluster.passLedger(ledgersFor(stage));
      await stage.start();
      await restart(stage, "lost", () => cluster.deleteData());
      expectLedgers(stage, cluster, "during", "lower");
    },
  },
  { name: "a restart with data", server: "own", history: "same", run: restarting("kept") },
  {
    name: "a restored backup",
    server: "own",
    history: "another",
    keepsOldIds: true,
    run: async (stage) => {
      const { cluster } = stage;
      await cluster.createTopics();
      await cluster.store("old");
      await cluster.restart(() => cluster.copyData("data", "backup"));
      await cluster.passLedger((await cluster.nextLedger()) + ledgersFor(stage));
      // Apache Pulsar loads all topics of a bundle at once, so they have already opened their next ledgers.
      await cluster.unloadTopics();
      await stage.startParts();
      await restart(stage, "kept", () => cluster.copyData("backup", "data"));
      expectLedgers(stage, cluster, "during", "lower");
    },
  },
  {
    name: "a cluster with equal message ids at the same URL",
    server: "own",
    history: "another",
    keepsOldIds: true,
    // Apache Pulsar's system topics take ledger numbers at unpredictable times.
    only: "embedded",
    run: async (stage) => {
      const { cluster, address, cells } = stage;
      const rebuild = async (): Promise<void> => {
        await cluster.restart(() => cluster.deleteData());
        await cluster.createNamespace();
        for (const cell of cells) {
          await cluster.createTopic(cell);
          for (const message of await cell.messagesOf("old")) await cluster.send([message]);
        }
      };
      await rebuild();
      await stage.startParts();
      await address.close();
      await rebuild();
      await cluster.store("before");
      // These get the ids of the unreplicated messages.
      await stage.publish();
      expectLedgers(stage, cluster, "during", "equal");
      await stage.reopen();
    },
  },
  {
    name: "a restart of pulsewire broker with data",
    server: "command on disk",
    history: "same",
    only: "embedded",
    run: restarting("kept"),
  },
  {
    name: "a restart of pulsewire broker without data",
    server: "command in memory",
    history: "another",
    only: "embedded",
    gate: ["embedded"],
    run: restarting("lost"),
  },
];
