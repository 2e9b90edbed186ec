import { warnOnce } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { reportIfRefused } from "../faults/background-faults.ts";
import { PeriodicCheck } from "../session/periodic-check.ts";
import { hasCode } from "../util/has-code.ts";

export interface PartitionUpdatesOptions {
  readonly topic: string;
  readonly intervalMs: number;
  readonly context: Pick<ClientContext, "lookup" | "clock" | "logger">;
  /** Returns the number of partitions in use. */
  readonly known: () => number;
  /** Attaches the new partitions. A rejection is logged and retried at the next interval. */
  readonly onMore: (count: number, signal: AbortSignal) => Promise<void>;
}

/**
 * Polls a topic for new partitions. A lower count gets a warning, because it means that the topic has been replaced.
 * Polling never recreates a deleted topic.
 */
export class PartitionUpdates extends PeriodicCheck {
  constructor({ topic, intervalMs, context, known, onMore }: PartitionUpdatesOptions) {
    super({
      clock: context.clock,
      intervalMs,
      check: async (signal) => {
        const inUse = known();
        const count = await context.lookup.partitions(topic, { signal, autoCreate: false });
        if (count < inUse) {
          const remedy =
            count === 0 ? `stop its clients and recreate it with ${inUse} partitions` : "add the missing partitions";
          const text = `the partition count of ${topic} has fallen from ${inUse} to ${count}, so running and new clients miss each other's messages; restart this application, or ${remedy}`;
          warnOnce(context.logger, "PULSEWIRE_PARTITIONS_LOST", text, { topic });
        }
        if (count > known() && !signal.aborted) await onMore(count, signal);
      },
      onError: (error) => {
        const text = "failed to update partitions";
        // Producers and consumers report a deleted topic themselves.
        if (hasCode(error, "TOPIC_NOT_FOUND")) context.logger.warn(text, { topic, error });
        else reportIfRefused(context.logger, text, topic, { topic, error });
      },
    });
  }
}
