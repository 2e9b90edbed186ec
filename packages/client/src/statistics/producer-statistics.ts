import type { Clock } from "@pulsewire/protocol/internal";
import { CounterInterval } from "./counter-interval.ts";
import { LatencyHistogram, type LatencyPercentiles } from "./latency-histogram.ts";

/**
 * Producer statistics, named as in Java's ProducerStats. The `num*` fields and rates cover the current
 * `statsIntervalMs` interval, or the producer's lifetime if that option is not set.
 */
export interface ProducerStatistics {
  /** Messages confirmed by the broker. */
  readonly numMsgsSent: number;
  /** Payload, key and property bytes sent, before compression. */
  readonly numBytesSent: number;
  /** Messages that failed after being queued. */
  readonly numSendFailed: number;
  /** Send receipts, one per batch, chunk or unbatched message. */
  readonly numAcksReceived: number;
  /** Messages per second. */
  readonly sendMsgsRate: number;
  /** Bytes per second. */
  readonly sendBytesRate: number;
  /** Time from `send()` to the receipt for the oldest message in each batch. */
  readonly sendLatencyMs: LatencyPercentiles;
  readonly totalMsgsSent: number;
  readonly totalBytesSent: number;
  readonly totalSendFailed: number;
  readonly totalAcksReceived: number;
  /** Messages awaiting a receipt. */
  readonly pendingQueueSize: number;
  /** Bytes that pending messages count against the client's memory limit. */
  readonly pendingQueueBytes: number;
  /** `send()` calls waiting for queue space. */
  readonly waitingMessages: number;
  /** Statistics for each partition, by full name. Empty for a non-partitioned topic, and with `topicPer`. */
  readonly partitions: ReadonlyMap<string, ProducerStatistics>;
}

export interface ProducerQueue {
  readonly pendingMessages: number;
  readonly pendingBytes: number;
  readonly waitingMessages: number;
}

export function sumQueues(parts: Iterable<{ readonly queue: ProducerQueue }>): ProducerQueue {
  const sum = { pendingMessages: 0, pendingBytes: 0, waitingMessages: 0 };
  for (const { queue } of parts) {
    sum.pendingMessages += queue.pendingMessages;
    sum.pendingBytes += queue.pendingBytes;
    sum.waitingMessages += queue.waitingMessages;
  }
  return sum;
}

/** Keeps a producer's running totals and builds its statistics from them. */
export class ProducerStatisticsRecorder {
  readonly totals = { msgsSent: 0, bytesSent: 0, sendFailed: 0, acksReceived: 0 };
  readonly latency: LatencyHistogram = new LatencyHistogram();
  readonly #interval: CounterInterval<keyof ProducerStatisticsRecorder["totals"]>;

  constructor(clock: Clock) {
    this.#interval = new CounterInterval(clock, { ...this.totals });
  }

  snapshot(queue: ProducerQueue): ProducerStatistics {
    const { totals } = this;
    const { counts, seconds } = this.#interval.counted(totals);
    return {
      numMsgsSent: counts.msgsSent,
      numBytesSent: counts.bytesSent,
      numSendFailed: counts.sendFailed,
      numAcksReceived: counts.acksReceived,
      sendMsgsRate: counts.msgsSent / seconds,
      sendBytesRate: counts.bytesSent / seconds,
      sendLatencyMs: this.latency.percentiles(),
      totalMsgsSent: totals.msgsSent,
      totalBytesSent: totals.bytesSent,
      totalSendFailed: totals.sendFailed,
      totalAcksReceived: totals.acksReceived,
      pendingQueueSize: queue.pendingMessages,
      pendingQueueBytes: queue.pendingBytes,
      waitingMessages: queue.waitingMessages,
      partitions: new Map(),
    };
  }

  /** Starts a new interval. */
  restart(): void {
    this.#interval.restart({ ...this.totals });
    this.latency.reset();
  }
}

export function sumProducerStatistics(
  partitions: ReadonlyMap<string, ProducerStatistics>,
  latencies: Iterable<LatencyHistogram>,
): ProducerStatistics {
  const all = [...partitions.values()];
  const sum = (name: Exclude<keyof ProducerStatistics, "sendLatencyMs" | "partitions">): number =>
    all.reduce((total, statistics) => total + statistics[name], 0);
  const latency = new LatencyHistogram();
  for (const partition of latencies) latency.add(partition);
  return {
    numMsgsSent: sum("numMsgsSent"),
    numBytesSent: sum("numBytesSent"),
    numSendFailed: sum("numSendFailed"),
    numAcksReceived: sum("numAcksReceived"),
    sendMsgsRate: sum("sendMsgsRate"),
    sendBytesRate: sum("sendBytesRate"),
    sendLatencyMs: latency.percentiles(),
    totalMsgsSent: sum("totalMsgsSent"),
    totalBytesSent: sum("totalBytesSent"),
    totalSendFailed: sum("totalSendFailed"),
    totalAcksReceived: sum("totalAcksReceived"),
    pendingQueueSize: sum("pendingQueueSize"),
    pendingQueueBytes: sum("pendingQueueBytes"),
    waitingMessages: sum("waitingMessages"),
    partitions,
  };
}
