/** The kind of check that an allowance relaxes. */
type Kind = "repeat" | "order" | "attempts" | "wait" | "error" | "other";

interface Definition {
  readonly kind: Kind;
  /** The section under `docs/` that states the limit. */
  readonly doc: string;
  /** The embedded broker does not have the fault, so no simulated program can need the allowance. */
  readonly isPulsarOnly: boolean;
}

const allowance = (kind: Kind, doc: `${string}.md#${string}`): Definition => ({ kind, doc, isPulsarOnly: false });
const onPulsar: typeof allowance = (kind, doc) => ({ kind, doc, isPulsarOnly: true });

const DUPLICATES = "delivery.md#duplicates";
const PULSAR_DUPLICATES = "reference/brokers.md#duplicates-and-order";
const RESTART_REPEATS = "reference/workers.md#repeats-during-a-restart";
const REPEATS = "reference/delivery.md#repeats";
const ORDER = "reference/delivery.md#order";
const SEEKS = "reference/delivery.md#seeks";
const READERS = "reference/delivery.md#readers";
const RETRIES = "reference/workers.md#retry-modes";
const ACK_TIMEOUTS = "reference/workers.md#ack-timeouts";
const TIMEOUTS = "reference/delivery.md#timeouts-and-errors";
const BATCHES = "reference/delivery.md#partly-acknowledged-batches";
const CHUNKS = "reference/delivery.md#chunked-messages";
const BREAKER = "reference/workers.md#circuit-breaker";
const CRASHES = "reference/workers.md#which-crashes-count";

/** Every exception that the models make to a guarantee. To add one, document the limit and write an example. */
export const ALLOWANCES = {
  // Producers and consumers.
  unacknowledgedAtFault: allowance("repeat", DUPLICATES),
  redeliveryRequested: allowance("repeat", DUPLICATES),
  resentAfterFault: allowance("repeat", DUPLICATES),
  batchReturnsWhole: allowance("repeat", BATCHES),
  brokerRestart: allowance("repeat", "reference/brokers.md#guarantees"),
  batchSharesRedeliveryCount: allowance("attempts", REPEATS),
  abandonedChunksStay: allowance("other", CHUNKS),
  redeliveryOvertaken: allowance("order", "delivery.md#ordering"),
  unreadableOvertaken: allowance("order", "reference/delivery.md#unreadable-entries"),
  chunksOvertaken: allowance("order", CHUNKS),
  keyBasedBatching: allowance("order", ORDER),
  transactionOvertaken: allowance("order", ORDER),
  delayedOvertaken: allowance("order", ORDER),
  mixedKeysInBatch: allowance("order", "workers.md#order"),
  errorAfterFault: allowance("error", TIMEOUTS),
  acknowledgementRejected: allowance("error", REPEATS),
  commitOutcomeUnknown: allowance("error", "delivery.md#when-a-transaction-fails"),
  timeoutPerStage: allowance("wait", TIMEOUTS),
  listWaitsForRoom: allowance("wait", TIMEOUTS),

  // Seeks and readers.
  receivedDuringSeek: allowance("repeat", SEEKS),
  heldAtSeek: allowance("repeat", SEEKS),
  copiedBeforeSeek: allowance("repeat", SEEKS),
  seekRewindsToEntry: allowance("repeat", SEEKS),
  failedSeekTakesEffect: allowance("repeat", SEEKS),
  seekUndoneByOtherConsumer: allowance("other", "consumers.md#seeking"),
  seekUndoneByStoredId: allowance("other", SEEKS),
  latestBehindTransaction: allowance("other", READERS),
  availableButDelayed: allowance("other", READERS),

  // Workers: repeats.
  lostByInstance: allowance("repeat", "delivery.md#worker-guarantees"),
  partitionTaken: allowance("repeat", RESTART_REPEATS),
  ackTimeoutExpired: allowance("repeat", DUPLICATES),
  deadLetterRefused: allowance("repeat", RETRIES),
  refusedCopyMovesEntry: allowance("repeat", RETRIES),
  splitBatchStays: allowance("repeat", BATCHES),
  closeTimesOut: allowance("repeat", "reference/workers.md#closing"),
  closeWhilePaused: allowance("repeat", "reference/workers.md#closing"),
  closeLeavesLateRetry: allowance("repeat", "reference/workers.md#closing"),
  closeLeavesLastAttempt: allowance("repeat", RESTART_REPEATS),
  closeLeavesDeadLetter: allowance("repeat", RESTART_REPEATS),
  closeLeavesSuspect: allowance("repeat", RESTART_REPEATS),
  closeWithOpenBreaker: allowance("repeat", RESTART_REPEATS),
  closeLeavesUnconfirmedFailure: allowance("repeat", BREAKER),
  unloadCrossesClose: allowance("repeat", DUPLICATES),

  // Workers: attempts and delays.
  countEndsWithInstance: allowance("attempts", RETRIES),
  retryLostWithInstance: allowance("attempts", RETRIES),
  acknowledgementLostAfterCopy: allowance("attempts", RETRIES),
  secondSeriesAfterMove: allowance("attempts", RETRIES),
  breakerRefundsAttempts: allowance("attempts", BREAKER),
  missingSchemaFailsAttempt: allowance("attempts", RETRIES),
  outageReplacesDelay: allowance("attempts", BREAKER),

  // Workers: order, waits and protections.
  suspectOvertaken: allowance("order", "workers.md#order"),
  timedOutHandlerOverlaps: allowance("order", "workers.md#options"),
  writeBeforeLossIsNoticed: allowance("order", "delivery.md#worker-guarantees"),
  inlineRetryKeepsSlot: allowance("wait", "reference/workers.md#failures-that-hold-up-other-messages"),
  keySharedRunsKeyAlone: allowance("wait", "reference/workers.md#limits"),
  keyMovedBetweenChunks: allowance("wait", CHUNKS),
  keyGroupMoves: allowance("wait", "reference/topics.md#slow-and-failing-keys"),
  lastAttemptWaitsForCalls: allowance("wait", BREAKER),
  suspectRunsAlone: allowance("wait", "reference/workers.md#crashes"),
  probeHasNoAckTimeout: allowance("wait", BREAKER),
  earlierCallReplacesAckTimeout: allowance("wait", ACK_TIMEOUTS),
  refusalReplacesAckTimeout: allowance("wait", ACK_TIMEOUTS),
  forcedCloseCountsAsCrash: allowance("other", CRASHES),
  offlineCloseCountsAsCrash: allowance("other", CRASHES),
  timedOutHandlerCountsInCrash: allowance("other", CRASHES),
  standbyOpensOnStall: allowance("other", BREAKER),

  // Faults of Apache Pulsar.
  pulsarRepeatsBatch: onPulsar("repeat", PULSAR_DUPLICATES),
  pulsarLosesAcknowledgements: onPulsar("repeat", PULSAR_DUPLICATES),
  pulsarDispatchesKeyTwice: onPulsar("repeat", PULSAR_DUPLICATES),
  pulsarAppliesCommitLate: onPulsar("repeat", "reference/brokers.md#scalable-topics-in-50"),
  pulsarRewindsAfterMigration: onPulsar("repeat", REPEATS),
  pulsarReordersKey: onPulsar("order", PULSAR_DUPLICATES),
  pulsarDeliversEarly: onPulsar("other", ORDER),
  pulsarStalls: onPulsar("wait", "reference/brokers.md#stalled-subscriptions"),
  pulsarKeepsTransactionOpen: onPulsar("wait", "reference/brokers.md#transactions"),
  pulsarCountsAbortedMessages: onPulsar("other", "reference/brokers.md#transactions"),
};

export type Allowance = keyof typeof ALLOWANCES;
