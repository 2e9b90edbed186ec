import { isScalable, isShared, type Program, retryModeOf, type Step, withoutTransactions } from "./program.ts";

/** Replaces the combinations that Apache Pulsar 4.0.7 itself gets wrong. See docs/reference/brokers.md. */
export function avoidPulsarFaults(program: Program): Program {
  if (program.broker !== "apache-pulsar") return program;
  let { steps } = program;
  const safe = { ...program.consumer };
  if (isScalable(program) && safe.type !== "Shared") {
    // Pulsar 5.0.1 can skip entries after a rewind and drops the read that would reveal it, so stream consumers never
    // ask for a redelivery. Their dead letters are explicit.
    if (safe.onFailure !== "none" && safe.onFailure !== "deadLetter") safe.onFailure = "retry";
    safe.maxPendingChunked = 10;
  }
  const acksInTransactions = safe.ack === "transaction" || safe.onFailure === "abort";
  // A retry copy is uncompressed, so it may need chunks although the original did not.
  const hasCopies = safe.onFailure === "retry" || retryModeOf(program) === "retryTopic";
  const hasChunks = hasCopies || program.producers.some(({ chunking }) => chunking !== "off");
  const omit = (...ops: Step["op"][]): void => {
    steps = steps.filter(({ op }) => !ops.includes(op));
  };
  if (safe.type === "Shared" && hasChunks) {
    // The dispatcher stalls when a consumer has very few permits.
    safe.queueSize = 1000;
    // It keeps assigning a half-delivered message to a consumer that has left, and never gets past a chunk whose first
    // chunk is acknowledged, as after a seek.
    omit("cut", "close", "seek");
  }
  // An abort can deadlock the broker when transactions both write to a topic and acknowledge on its Shared subscription.
  const mayDeadlock = isShared(program) && acksInTransactions;
  // Exclusive and Failover can skip entries when they rewind during a read. The client detects that from the entries
  // of that read, but it never sees transaction markers or aborted messages. On Exclusive, such a rewind has also
  // delivered an entry twice and out of order, four times in 36,000 redeliveries.
  const rewinds = !["none", "retry"].includes(safe.onFailure) || (hasChunks && safe.maxPendingChunked === 1);
  if (mayDeadlock || (!isShared(program) && rewinds)) {
    steps = withoutTransactions(steps);
  }
  // After a cut, the abort can overtake the transaction's acknowledgement, which then stays pending forever.
  if (acksInTransactions) omit("cut");
  // After an abort, a batch whose key has moved to another consumer waits forever for its previous owner.
  if (acksInTransactions && safe.type === "Key_Shared" && safe.count > 1) omit("close", "seek");
  // Loading a topic replays its transactional acknowledgements. That undoes a seek, and can spin forever and block every
  // subscription of the broker (apache/pulsar#26368).
  if (acksInTransactions) omit("unload", "restart");
  // An unload right after a reload, while the topic recovers its transactions, has blocked every subscription too.
  if (steps.some(({ op }) => op === "sendInTransaction")) {
    const firstReload = steps.findIndex(({ op }) => op === "unload" || op === "restart");
    steps = steps.filter(({ op }, index) => op !== "unload" || index === firstReload);
  }
  return { ...program, steps, consumer: safe };
}
