import type { JsonObject } from "../../storage/storage.ts";
import type { Consumer } from "./consumer.ts";

/** Returns a consumer's stats in Pulsar's ConsumerStats format. */
export function consumerStatsJson(
  consumer: Consumer,
  nowMs: number,
  keyHashRanges: readonly (readonly [number, number])[] | undefined,
): JsonObject {
  const { connection } = consumer;
  return {
    ...(connection.role === undefined ? {} : { appId: connection.role }),
    msgRateOut: consumer.msgOut.perSecond(nowMs),
    msgThroughputOut: consumer.bytesOut.perSecond(nowMs),
    bytesOutCounter: consumer.bytesOutCounter,
    msgOutCounter: consumer.msgOutCounter,
    msgRateRedeliver: consumer.redelivered.perSecond(nowMs),
    messageAckRate: consumer.acked.perSecond(nowMs),
    chunkedMessageRate: 0,
    consumerName: consumer.consumerName,
    availablePermits: consumer.permits,
    unackedMessages: consumer.unackedMessages,
    avgMessagesPerEntry: Math.round(consumer.msgOutCounter / Math.max(1, consumer.entriesOutCounter)),
    blockedConsumerOnUnackedMsgs: consumer.isBlocked,
    drainingHashesCount: 0,
    drainingHashesClearedTotal: 0,
    drainingHashesUnackedMessages: 0,
    address: connection.remoteAddress,
    connectedSince: new Date(consumer.connectedSinceMs).toISOString(),
    clientVersion: connection.clientVersion,
    lastAckedTimestamp: consumer.lastAckedMs,
    lastConsumedTimestamp: consumer.lastConsumedMs,
    lastConsumedFlowTimestamp: consumer.lastFlowMs,
    ...(keyHashRanges === undefined
      ? {}
      : {
          drainingHashes: [],
          keyHashRangeArrays: keyHashRanges.map(([start, end]) => [start, end]),
        }),
    metadata: consumer.metadata,
    lastAckedTime: new Date(consumer.lastAckedMs).toISOString(),
    lastConsumedTime: new Date(consumer.lastConsumedMs).toISOString(),
  };
}
