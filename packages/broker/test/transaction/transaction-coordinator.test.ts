import { ServerError } from "@pulsewire/protocol";
import { ManualClock, silentLogger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { ServerFailure } from "../../src/server-failure.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Storage } from "../../src/storage/storage.ts";
import { TransactionCoordinator, type TransactionLimits } from "../../src/transaction/transaction-coordinator.ts";
import type { TransactionParticipants } from "../../src/transaction/transaction-finisher.ts";
import { formatTxnId, type TxnId } from "../../src/transaction/txn-id.ts";

const TOPIC = "persistent://public/default/t";
const UNKNOWN: TxnId = { mostBits: 0, leastBits: 12345 };

/** Records calls and throws the queued failures. */
class RecordingParticipants implements TransactionParticipants {
  readonly seen: string[] = [];
  readonly failures = new Map<string, Error[]>();
  #onSeen: (() => void) | undefined;

  async endOnTopic(topic: { toString(): string }, txn: TxnId, action: string): Promise<void> {
    this.#record(topic.toString(), `${action} ${formatTxnId(txn)} ${topic.toString()}`);
  }

  async endOnSubscription(topic: { toString(): string }, name: string, txn: TxnId, action: string): Promise<void> {
    this.#record(name, `${action} ${formatTxnId(txn)} ${topic.toString()} ${name}`);
  }

  async count(expected: number): Promise<void> {
    while (this.seen.length < expected) {
      await new Promise<void>((resolve) => {
        this.#onSeen = resolve;
      });
    }
  }

  #record(key: string, what: string): void {
    this.seen.push(what);
    this.#onSeen?.();
    const failure = this.failures.get(key)?.shift();
    if (failure !== undefined) throw failure;
  }
}

interface Bench {
  readonly clock: ManualClock;
  readonly storage: Storage;
  readonly participants: RecordingParticipants;
  readonly coordinator: TransactionCoordinator;
  restart(): Bench;
}

function bench(storage = new MemoryStorage(), clock = new ManualClock(1_000_000), limits?: TransactionLimits): Bench {
  const participants = new RecordingParticipants();
  const core = { storage, clock, logger: silentLogger };
  const coordinator = new TransactionCoordinator(core, participants, limits);
  return { clock, storage, participants, coordinator, restart: () => bench(storage, clock, limits) };
}

const refusal = (serverError: number, message?: string): unknown =>
  expect.objectContaining(message === undefined ? { serverError } : { serverError, message });

/** Waits for one event loop turn. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

it("numbers transactions from (0,0)", () => {
  const { coordinator } = bench();
  expect([coordinator.open(1000, undefined), coordinator.open(1000, "me")].map(formatTxnId)).toEqual([
    "(0,0)",
    "(0,1)",
  ]);
  expect(coordinator.count).toBe(1);
});

it("ends a transaction on all participants, then removes it", async () => {
  const { coordinator, participants, storage } = bench();
  const txn = coordinator.open(1000, undefined);
  coordinator.addPartitions(txn, [TOPIC, `${TOPIC}-partition-1`]);
  coordinator.addPartitions(txn, [TOPIC]);
  coordinator.addSubscriptions(txn, [{ topic: TOPIC, subscription: "s" }]);
  coordinator.addSubscriptions(txn, [{ topic: TOPIC, subscription: "s" }]);
  expect(coordinator.isOpen(txn)).toBe(true);
  await coordinator.end(txn, "commit");
  expect(participants.seen.sort()).toEqual([
    `commit (0,0) ${TOPIC}`,
    `commit (0,0) ${TOPIC} s`,
    `commit (0,0) ${TOPIC}-partition-1`,
  ]);
  expect(coordinator.isOpen(txn)).toBe(false);
  expect(coordinator.metadata(txn)).toBeUndefined();
  expect(storage.metadata.list("/transaction-coordinator/0")).toEqual([]);
  await expect(coordinator.end(txn, "commit")).rejects.toEqual(refusal(ServerError.TransactionNotFound));
});

it("rejects an unknown transaction with Pulsar's message", async () => {
  const { coordinator } = bench();
  const message = "The transaction with this txdID `(0,12345)`not found ";
  await expect(coordinator.end(UNKNOWN, "abort")).rejects.toEqual(refusal(ServerError.TransactionNotFound, message));
  expect(() => coordinator.addPartitions(UNKNOWN, [TOPIC])).toThrow(refusal(ServerError.TransactionNotFound, message));
  expect(() => coordinator.addSubscriptions(UNKNOWN, [])).toThrow(refusal(ServerError.TransactionNotFound, message));
  expect(coordinator.isOpen(UNKNOWN)).toBe(false);
  expect(() => coordinator.addPartitions({ mostBits: 7, leastBits: 0 }, [TOPIC])).toThrow(
    refusal(ServerError.TransactionCoordinatorNotFound, "Transaction coordinator with id 7 not found!"),
  );
  expect(() => coordinator.addPartitions({ mostBits: 0, leastBits: 2n ** 60n }, [TOPIC])).toThrow(
    refusal(ServerError.TransactionNotFound),
  );
});

it("rejects an invalid topic name", () => {
  const { coordinator } = bench();
  const txn = coordinator.open(1000, undefined);
  expect(() => coordinator.addPartitions(txn, [TOPIC, "ftp://x"])).toThrow(refusal(ServerError.InvalidTopicName));
  expect(coordinator.metadata(txn)?.partitions).toEqual([]);
});

it("accepts a repeated commit, but no abort or new participant, while committing", async () => {
  const { coordinator, participants, clock } = bench();
  const txn = coordinator.open(1000, undefined);
  coordinator.addPartitions(txn, [TOPIC]);
  participants.failures.set(TOPIC, [new Error("disk")]);
  const first = coordinator.end(txn, "commit");
  const second = coordinator.end(txn, "commit");
  await settle();
  expect(participants.seen).toHaveLength(1);
  expect(coordinator.metadata(txn)?.status).toBe("COMMITTING");
  await expect(coordinator.end(txn, "abort")).rejects.toEqual(
    refusal(ServerError.InvalidTxnStatus, "Expect Txn `(0,0)` to be in ABORTING status but it is in COMMITTING status"),
  );
  expect(() => coordinator.addPartitions(txn, [TOPIC])).toThrow(
    refusal(ServerError.InvalidTxnStatus, "Expect Txn `(0,0)` to be in OPEN status but it is in COMMITTING status"),
  );
  clock.advance(1000);
  await Promise.all([first, second]);
  expect(coordinator.metadata(txn)).toBeUndefined();
});

it("retries only failed participants, with backoff", async () => {
  const { coordinator, participants, clock } = bench();
  const txn = coordinator.open(100_000, undefined);
  coordinator.addPartitions(txn, [TOPIC, `${TOPIC}2`]);
  const failure = new ServerFailure(ServerError.PersistenceError, "full");
  participants.failures.set(TOPIC, [failure, failure]);
  const ended = coordinator.end(txn, "abort");
  await settle();
  expect(participants.seen).toHaveLength(2);
  clock.advance(1000);
  await settle();
  expect(participants.seen).toHaveLength(3);
  clock.advance(1999);
  await settle();
  expect(participants.seen).toHaveLength(3);
  clock.advance(1);
  await ended;
  expect(participants.seen.slice(2)).toEqual([`abort (0,0) ${TOPIC}`, `abort (0,0) ${TOPIC}`]);
});

it("reports a non-retryable participant error and retries in the background", async () => {
  const { coordinator, participants, clock } = bench();
  const txn = coordinator.open(100_000, undefined);
  coordinator.addSubscriptions(txn, [{ topic: TOPIC, subscription: "s" }]);
  const failure = new ServerFailure(ServerError.NotAllowedError, "no");
  participants.failures.set("s", [failure, failure]);
  await expect(coordinator.end(txn, "commit")).rejects.toBe(failure);
  await expect(coordinator.end(txn, "commit")).rejects.toBe(failure);
  clock.advance(2000);
  await participants.count(3);
  await settle();
  expect(coordinator.metadata(txn)).toBeUndefined();
});

it("aborts open transactions at their timeout in milliseconds", async () => {
  const { coordinator, participants, clock } = bench();
  const timed = coordinator.open(1500, undefined);
  const committed = coordinator.open(1500, undefined);
  coordinator.addPartitions(timed, [TOPIC]);
  coordinator.addPartitions(committed, [TOPIC]);
  await coordinator.end(committed, "commit");
  clock.advance(1499);
  expect(coordinator.isOpen(timed)).toBe(true);
  clock.advance(1);
  expect(coordinator.isOpen(timed)).toBe(false);
  await participants.count(2);
  await settle();
  expect(participants.seen).toEqual([`commit (0,1) ${TOPIC}`, `abort (0,0) ${TOPIC}`]);
  await expect(coordinator.end(timed, "commit")).rejects.toEqual(refusal(ServerError.TransactionNotFound));
  expect(clock.pendingTimers).toBe(0);
});

it("retries a timeout abort when a participant fails", async () => {
  const { coordinator, participants, clock } = bench();
  const txn = coordinator.open(0, undefined);
  coordinator.addPartitions(txn, [TOPIC]);
  participants.failures.set(TOPIC, [new ServerFailure(ServerError.NotAllowedError, "no")]);
  clock.advance(0);
  await participants.count(1);
  await settle();
  clock.advance(1000);
  await participants.count(2);
  await settle();
  expect(coordinator.metadata(txn)).toBeUndefined();
});

it("returns a transaction's metadata for the admin API", () => {
  const { coordinator } = bench();
  const txn = coordinator.open(4000, "me");
  coordinator.addPartitions(txn, [`${TOPIC}b`, `${TOPIC}a`]);
  coordinator.addSubscriptions(txn, [{ topic: TOPIC, subscription: "s" }]);
  expect(coordinator.metadata(txn)).toEqual({
    id: "(0,0)",
    status: "OPEN",
    openTimestamp: 1_000_000,
    timeoutAt: 4000,
    owner: "me",
    partitions: [`${TOPIC}a`, `${TOPIC}b`],
    subscriptions: [{ topic: TOPIC, subscription: "s" }],
  });
});

it("keeps an open transaction and its deadline across a restart", async () => {
  const before = bench();
  const txn = before.coordinator.open(3000, "me");
  before.coordinator.addPartitions(txn, [TOPIC]);
  before.coordinator.addSubscriptions(txn, [{ topic: TOPIC, subscription: "s" }]);
  const metadata = before.coordinator.metadata(txn);
  before.coordinator.close();
  expect(before.clock.pendingTimers).toBe(0);
  before.clock.advance(2000);
  const { coordinator, clock, participants } = before.restart();
  expect(coordinator.metadata(txn)).toEqual(metadata);
  clock.advance(999);
  expect(coordinator.isOpen(txn)).toBe(true);
  clock.advance(1);
  await participants.count(2);
  expect(participants.seen.sort()).toEqual([`abort (0,0) ${TOPIC}`, `abort (0,0) ${TOPIC} s`]);
});

it("completes a pending commit after a restart", async () => {
  const before = bench();
  const txn = before.coordinator.open(3000, undefined);
  before.coordinator.addPartitions(txn, [TOPIC]);
  before.participants.failures.set(TOPIC, [new Error("stopped")]);
  const ended = before.coordinator.end(txn, "commit");
  await settle();
  before.coordinator.close();
  await expect(ended).rejects.toEqual(refusal(ServerError.ServiceNotReady));
  const { coordinator, participants } = before.restart();
  expect(coordinator.metadata(txn)?.status).toBe("COMMITTING");
  await participants.count(1);
  await settle();
  expect(participants.seen).toEqual([`commit (0,0) ${TOPIC}`]);
  expect(coordinator.metadata(txn)).toBeUndefined();
});

it("never reuses an id after a crash, and skips none after a clean shutdown", () => {
  const first = bench();
  first.coordinator.open(1000, undefined);
  first.coordinator.close();
  const second = first.restart();
  expect(second.coordinator.open(1000, undefined).leastBits).toBe(1);
  const third = second.restart();
  expect(third.coordinator.open(1000, undefined).leastBits).toBeGreaterThan(1);
});

it("bounds open transactions and participants", async () => {
  const { coordinator } = bench(undefined, undefined, { maxTransactions: 2, maxParticipants: 2 });
  const txn = coordinator.open(1000, undefined);
  coordinator.open(1000, undefined);
  expect(() => coordinator.open(1000, undefined)).toThrow(refusal(ServerError.ServiceNotReady));
  coordinator.addPartitions(txn, [TOPIC, `${TOPIC}2`]);
  coordinator.addPartitions(txn, [TOPIC]);
  expect(() => coordinator.addPartitions(txn, [`${TOPIC}3`])).toThrow(refusal(ServerError.TooManyRequests));
  await coordinator.end(txn, "abort");
  expect(coordinator.open(1000, undefined).leastBits).toBe(2);
});

it("persists the decision before notifying participants", async () => {
  const { storage, coordinator, participants, clock } = bench();
  const txn = coordinator.open(1000, undefined);
  coordinator.addPartitions(txn, [TOPIC]);
  const { metadata } = storage;
  const flush = metadata.flush.bind(metadata);
  metadata.flush = () => Promise.reject(new Error("disk"));
  const ended = coordinator.end(txn, "commit");
  await settle();
  expect(participants.seen).toEqual([]);
  metadata.flush = flush;
  clock.advance(1000);
  await ended;
  expect(participants.seen).toHaveLength(1);
});
