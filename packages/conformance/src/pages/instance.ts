import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { createPulsar } from "@pulsewire/express";
import { silentLogger } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import express from "express";
import { listen } from "../network-proxies/loopback-server.ts";
import { channelsOf, type Database, type Row } from "./database.ts";
import type { Dice } from "./dice.ts";
import type { Outbox } from "./outbox.ts";
import type { Settings } from "./settings.ts";

export interface Application {
  readonly serviceUrl: string;
  readonly topic: TopicDefinition<Row>;
  readonly database: Database;
  readonly outbox: Outbox;
  readonly settings: Settings;
  readonly dice: Dice;
  /** Collects the warnings and errors of all instances. */
  readonly printed: Set<string>;
}

export interface Instance {
  readonly port: number;
  readonly shutdown: () => Promise<void>;
}

/** Starts an Express server whose route gives each page the channels in its token. */
export async function startInstance(application: Application): Promise<Instance> {
  const { serviceUrl, topic, database, outbox, settings, dice, printed } = application;
  const { maxHistoryMessages, maxConcurrentSnapshots, heartbeatMs, maxAgeMs } = settings;
  const print = (message: string): void => void printed.add(message);
  const pulsar = createPulsar({
    serviceUrl,
    connectTimeoutMs: 30_000,
    attachTimeoutMs: 30_000,
    logger: { ...silentLogger, warn: print, error: print },
    // Apache Pulsar may not answer a request that races with an unload.
    clientOptions: { backoff: { initialMs: 5, maxMs: 50 }, operationTimeoutMs: 5000 },
  });
  const maybeWait = async (odds: number, maxMs: number): Promise<true> =>
    dice.oneIn(odds) ? sleep(dice.below(maxMs), true) : true;
  const snapshot = async (_: unknown, channels: readonly string[]): Promise<Row[]> => {
    await maybeWait(3, 30);
    if (dice.oneIn(10)) throw new Error("the database is down");
    const rows = database.snapshot(channels);
    // Only the stream can bring this row.
    if (dice.oneIn(4)) await outbox.create([dice.pick(channels)]);
    await maybeWait(2, 100);
    return rows;
  };
  const route = pulsar.sse.shared({
    topic,
    channels: {
      of: ({ value }) => simplest(channelsOf(value.key)),
      ofKey: settings.hasOfKey ? ofKey : undefined,
      for: (request) => simplest(request.headers.authorization?.replace("Bearer ", "").split(",") ?? []),
    },
    ...(settings.hasSnapshot && { snapshot, maxConcurrentSnapshots }),
    ...(settings.hasFilter && { filter: () => maybeWait(8, 60), filterNull: () => true }),
    maxHistoryMessages,
    heartbeatMs,
    maxAgeMs,
    retryMs: 10,
  });
  const server = createServer(express().get("/", route));
  const shutdown = pulsar.gracefulShutdown(server, { signals: [] });
  return { port: (await listen(server)).port, shutdown };
}

/** Leaves the newer rows, which are in `c1`, to `channels.of`. */
function ofKey(key: string, { isNull }: { readonly isNull: boolean }): string | string[] | undefined {
  return !isNull && key.startsWith("c1/") ? undefined : (simplest(channelsOf(key)) ?? []);
}

function simplest(channels: string[]): string | string[] | undefined {
  return channels.length > 1 ? channels : channels[0];
}
