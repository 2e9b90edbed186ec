import { setTimeout as sleep } from "node:timers/promises";
import type { Message, MessageId } from "@pulsewire/client";
import { type CommandAck, murmur3Hash32 } from "@pulsewire/protocol";
import type { Environment } from "../environment.ts";
import { type Delivered, Grants, type Ledger, type Reasons } from "../ledger.ts";
import { CURSOR_WRITE_MS } from "../redeliveries.ts";
import { covers, entryOf } from "../wire.ts";
import { type Deployment, HANDLER_TIMEOUT_MS, retryDelayMs, type UpdateSpec } from "./program.ts";
import { schemaOf, toValue } from "./values.ts";

/** The seven promises of docs/delivery.md, and two of docs/workers.md. */
export type WorkerPromise =
  /** No update overtakes another, or continues after its instance has lost the key. */
  | "order"
  /** Nothing is acknowledged unfinished, or repeated without cause. */
  | "restart"
  /** `id` is unique, and survives retries and dead-lettering. */
  | "identity"
  /** Attempts count failed calls, and keep their delays and value. */
  | "attempts"
  /** Dead letters are stored unaltered, whatever the topic's schema. */
  | "storage"
  /** While slots are free, an update waits only for its own key or partition. */
  | "isolation"
  /** Concurrency, batch size, rate and held bytes stay within their limits. */
  | "limits"
  /** The circuit breaker opens at its threshold, runs one probe at a time, and closes after a success. */
  | "breaker"
  /** `maxCrashes` counts only processes that ended while they held the update. */
  | "crashes";

/** A reconnect, a Failover switch and a tick of the broker's delayed delivery all fit into this time. */
export const QUIET_MS = 4000;

/** The default of `expireTimeOfIncompleteChunkedMessageMs`. */
const CHUNK_EXPIRY_MS = 60_000;

export interface Update {
  readonly n: number;
  readonly spec: UpdateSpec;
  readonly topic: string;
  readonly text: string;
  readonly calls: Call[];
  /** Its first `context.id`. */
  id?: string | undefined;
  position?: MessageId;
  /** The entries of its copies on the retry topic. */
  readonly copies: Set<string>;
  /** The instances that have sent such a copy. */
  readonly copiedBy: Set<object>;
  copySentAtMs?: number;
  /** When the broker last refused a copy or dead letter of it, or could not be reached for a dead letter. */
  refusedAtMs?: number;
  /** An instance has sent a dead letter that blames it for crashes. */
  isBlamed?: boolean;
  deadLetters: number;
  /** When its latest dead letter was sent. A breaker can delay that. */
  deadLetterSentAtMs?: number;
  /** Why it may run again. */
  readonly repeats: Grants;
  /** Why its attempt count may be wrong. */
  readonly miscounts: Grants;
  hasRepeated?: boolean;
}

/** One update's part in a handler call. */
export interface Call {
  readonly update: Update;
  readonly instance: { readonly lostAtMs: readonly number[]; readonly isCallingHandler: boolean };
  readonly attempt: number;
  /** The entry that was delivered: the original or a copy. */
  readonly entry: string;
  /** The failed attempts that the entry itself records. */
  readonly storedAttempts: number;
  readonly startMs: number;
  /** "exhausted" is a failure that must end in a dead letter. */
  result: "running" | "applied" | "failed" | "exhausted" | "aborted";
  /** It failed alone on its last attempt. With a breaker, only a dead letter shows that the failure has counted. */
  isLast?: boolean;
  /** Whether the failure is part of an outage, and so uses up no attempt. */
  excuse?: "certain" | "possible";
  /** It and all earlier failures of its update are among those that opened its instance's breaker. */
  hasOpenedBreaker?: boolean;
  /** The delay that the handler asked for. */
  chosenDelayMs?: number | undefined;
  /** It began while its instance's breaker was open. */
  isProbe?: boolean;
  /** It has outlasted the ack timeout. */
  isOverdue?: boolean;
  /** A handler can outlast its signal. */
  hasReturned?: boolean;
  endMs: number;
  /** Orders the calls that end at the same time. */
  endIndex: number;
}

interface Delivery {
  readonly instance: Call["instance"];
  readonly atMs: number;
  /** The instance has asked the broker to redeliver the entry. */
  isReturned?: boolean;
}

/** The entries that a process held when it ended. One that counts only under allowances lists them. */
export type Crash = ReadonlyMap<string, Reasons | undefined>;

const isFinal = ({ result }: Call): boolean => result === "applied" || result === "exhausted";
const isApplied = ({ result }: Call): boolean => result === "applied";
const isRunning = ({ result }: Call): boolean => result === "running";
const isFailure = ({ result }: Call): boolean => result === "failed" || result === "exhausted";
const usesAttempt = (call: Call): boolean => isFailure(call) || call.isOverdue === true;
const isFinished = ({ calls, isBlamed }: Update): boolean => isBlamed === true || calls.some(isFinal);
export const entriesOf = ({ position, copies }: Update): string[] => [
  ...(position ? [entryOf(position)] : []),
  ...copies,
];
const countHolders = (holders: readonly Crash[], update: Update): number =>
  holders.filter((held) => entriesOf(update).some((entry) => held.has(entry))).length;
const lastWriteOf = ({ calls }: Update): Call | undefined =>
  calls.filter(isApplied).sort((a, b) => b.endIndex - a.endIndex)[0];
export const failuresOf = ({ calls }: Update): number => calls.filter(isFailure).length;

/** The user's database. It records what the handlers of all instances do, and checks the promises against that. */
export class Store {
  readonly updates: Update[] = [];
  /** The first violation of each promise. The program continues, so that one does not hide the others. */
  readonly violations: Map<WorkerPromise, string> = new Map();
  readonly #pendingChecks: Promise<void>[] = [];
  downUntilMs = 0;
  /** How many more copies and dead letters the broker refuses. */
  refusals = 0;
  /** For each process that ended without a proper close, the entries that it held. */
  readonly crashes: Crash[] = [];
  /** The same for each outage of an instance. It cannot answer meanwhile, so its entries may run alone. */
  readonly outages: Crash[] = [];
  /** When an instance last subscribed, which moves keys. */
  joinedAtMs = 0;
  /** The latest delivery of each entry. */
  readonly deliveries: Map<string, Delivery> = new Map();
  /** The entries that return to the broker because it has refused a retry's copy, each with the instance that sent it. */
  readonly refusedEntries: Map<string, object> = new Map();
  readonly ledger: Ledger;
  readonly #program: Deployment;
  readonly #toleranceMs: number;
  readonly #log: (event: string) => void;
  #endedCalls = 0;
  #restartedAtMs = 0;

  constructor(program: Deployment, { toleranceMs, ledger }: Environment, log: (event: string) => void) {
    this.ledger = ledger;
    this.#program = program;
    this.#toleranceMs = toleranceMs;
    this.#log = log;
  }

  get unfinished(): Update[] {
    return this.updates.filter(
      ({ calls, deadLetters }) => calls.some(isRunning) || (deadLetters === 0 && !calls.some(isApplied)),
    );
  }

  get delivered(): Delivered[] {
    return this.updates.map(({ repeats, hasRepeated = false }) => ({
      wasAllowedToRepeat: repeats.wasGranted,
      mayStillRepeat: repeats.isGranted,
      hasRepeated,
    }));
  }

  /** Whether `maxCrashes` may run an update alone: an instance held it in a crash or outage, and it can still run. */
  get maySuspectCrash(): boolean {
    if (this.#program.worker.maxCrashes === undefined) return false;
    const runnable = [...this.unfinished, ...this.updates.filter(({ repeats }) => repeats.isGranted)];
    return runnable.some((update) => this.#countSuspicions(update) > 0);
  }

  /** How long an acknowledgement may take to reach the broker. */
  get acknowledgementMs(): number {
    return (this.#program.worker.ackGroupMs ?? 0) + this.#toleranceMs;
  }

  check(promise: WorkerPromise, holds: boolean, problem: string): void {
    if (holds || this.violations.has(promise)) return;
    this.#log(`VIOLATION: ${problem}`);
    this.violations.set(promise, problem);
  }

  add(spec: UpdateSpec, topic: string): Update {
    const n = this.updates.length;
    const text = `${n},`.padEnd(spec.bytes, "x");
    const update: Update = {
      n,
      spec,
      topic,
      text,
      calls: [],
      copies: new Set(),
      copiedBy: new Set(),
      deadLetters: 0,
      repeats: new Grants(this.ledger, { n }),
      miscounts: new Grants(this.ledger, { n }),
    };
    this.updates.push(update);
    return update;
  }

  identify(message: Message<unknown>, id: string | undefined): Update {
    const update = this.updates[Number(message.properties["n"])] as Update;
    update.position ??= message.messageId;
    update.id ??= id;
    this.check("identity", typeof id === "string", `#${update.n} has no id`);
    this.check("identity", id === update.id, `#${update.n} had the id ${update.id}, and now has ${id}`);
    const twin = this.updates.find((other) => other !== update && other.id === id);
    this.check("identity", twin === undefined, `#${update.n} has the same id as #${twin?.n}`);
    return update;
  }

  begin(update: Update, instance: Call["instance"], attempt: number, message: Message<unknown>): Call {
    const startMs = performance.now();
    const call: Call = {
      update,
      instance,
      attempt,
      entry: entryOf(message.messageId),
      storedAttempts: Number(message.properties["RECONSUMETIMES"] ?? 0),
      startMs,
      result: "running",
      endMs: Infinity,
      endIndex: Infinity,
    };
    const isRepeat = update.calls.some((other) => isFinal(other) || isRunning(other));
    update.hasRepeated ||= isRepeat;
    if (isRepeat) this.#needsLoss(update, "restart", `#${update.n} runs again without a reason`);
    this.#allowLateRefund(call);
    this.#checkAttempt(call);
    const timeoutMs = this.#program.worker.hasTimeout ? HANDLER_TIMEOUT_MS : Infinity;
    for (const other of this.#laneOf(update)) {
      const isOvertaken = this.#precedes(other, update) && !isFinished(other);
      this.check("order", !isOvertaken, `#${update.n} overtakes #${other.n}`);
      for (const one of other.calls.filter((each) => each.instance === instance && !each.hasReturned)) {
        const timedOutHandlerOverlaps = startMs - one.startMs >= timeoutMs - 1;
        const mayOverlap = this.ledger.passes(update, false, { timedOutHandlerOverlaps });
        this.check("order", mayOverlap, `#${update.n} starts while #${other.n} is running`);
      }
    }
    // An instance can start a delivery from before a restart, and even close, before its connection ends.
    update.repeats.add({ brokerRestart: (this.deliveries.get(call.entry)?.atMs ?? Infinity) < this.#restartedAtMs });
    update.calls.push(call);
    return call;
  }

  end(call: Call, result: Call["result"]): void {
    call.result = result;
    call.endMs = performance.now();
    call.endIndex = this.#endedCalls++;
  }

  /** An instance sends a dead letter. */
  deadLetterSent(update: Update, instance: Call["instance"], isForCrashes: boolean): void {
    update.deadLetterSentAtMs = performance.now();
    if (isForCrashes) {
      const { maxCrashes = Infinity } = this.#program.worker;
      const counted = this.crashes.flatMap((crash) => {
        const entry = entriesOf(update).find((each) => crash.has(each));
        return entry === undefined ? [] : [crash.get(entry)];
      });
      const certain = counted.filter((reasons) => reasons === undefined).length;
      const reasons: Reasons = counted.length >= maxCrashes ? Object.assign({}, ...counted) : {};
      const problem = `#${update.n} is a dead letter after ${counted.length} of ${maxCrashes} crashes`;
      this.check("crashes", this.ledger.passes(update, certain >= maxCrashes, reasons), problem);
      update.isBlamed = true;
      return;
    }
    const last = update.calls.findLast(
      (call) => call.instance === instance && call.isLast && call.excuse !== "certain",
    );
    if (last !== undefined) last.result = "exhausted";
  }

  /** An instance cannot reach the broker to store its dead letters. It retries their updates after the usual delay. */
  deadLettersInterrupted(instance: Call["instance"]): void {
    for (const update of this.unfinished) {
      const last = update.calls.findLast((call) => call.instance === instance);
      if (last?.result === "exhausted" || (last?.isLast && last.excuse !== "certain"))
        update.refusedAtMs = performance.now();
    }
  }

  /** An open breaker may give back the attempts of the updates that its instance got last, wherever they failed. */
  mayRefund(instance: Call["instance"]): void {
    for (const update of this.updates) {
      if (!entriesOf(update).some((entry) => this.deliveries.get(entry)?.instance === instance)) continue;
      for (const call of update.calls.filter(usesAttempt)) call.excuse ??= "possible";
    }
  }

  /** An instance has cause to ask for an entry again. That repeats its whole batch, and on Failover its partition. */
  mayRedeliver(entry: string, reasons: Reasons): void {
    const isAffected = (update: Update): boolean =>
      this.#program.worker.type === "Failover" ? !this.#isSafe(update) : entriesOf(update).includes(entry);
    for (const update of this.updates.filter(isAffected)) {
      update.repeats.add(reasons);
      update.miscounts.add(reasons);
    }
  }

  deadLettered(message: Message<unknown>, id: string): void {
    const update = this.identify(message, id);
    const { n, calls, text, spec } = update;
    this.#log(`dead letter #${n}`);
    const isExhausted = update.isBlamed || calls.some(({ result }) => result === "exhausted");
    this.check("attempts", isExhausted, `#${n} is a dead letter after ${failuresOf(update)} failed calls`);
    const exhausted = calls.filter(({ result }) => result === "exhausted").length + (update.isBlamed ? 1 : 0);
    this.check(
      "attempts",
      update.repeats.passes(++update.deadLetters <= exhausted),
      `#${n} has a dead letter too many`,
    );
    const sent = schemaOf(this.#program, "same").encode(toValue(this.#program, text));
    this.check("storage", message.data.equals(sent) && message.key === spec.key, `the dead letter of #${n} is altered`);
  }

  /** A crash must not lose a message, so only a finished or copied one may be acknowledged. */
  acknowledged(command: CommandAck): void {
    for (const update of this.updates) {
      if (update.position === undefined || !covers(command, update.position)) continue;
      const isDone = isFinished(update) || this.#mayHaveCopy(update);
      this.check("restart", isDone, `#${update.n} is acknowledged before it is finished`);
    }
  }

  /** The broker sends an entry to an instance. */
  entrySent(entry: string, instance: Call["instance"]): void {
    this.deliveries.set(entry, { instance, atMs: performance.now() });
    // Only the instance whose copy was refused knows the attempts, and which messages of the batch are finished.
    if ((this.refusedEntries.get(entry) ?? instance) === instance) return;
    for (const update of this.updates) {
      if (!entriesOf(update).includes(entry) || this.#isSafe(update)) continue;
      update.repeats.add({ refusedCopyMovesEntry: true });
      update.miscounts.add({ refusedCopyMovesEntry: true });
    }
  }

  entryReturned(entry: string, instance: Call["instance"]): void {
    const delivery = this.deliveries.get(entry);
    if (delivery?.instance === instance) delivery.isReturned = true;
  }

  /** An instance has lost the entries that were delivered to it. Only started updates that are not yet safe may repeat. */
  lost(entries: Pick<ReadonlySet<string>, "has">, reasons: Reasons): void {
    const affected = this.updates.filter((update) => {
      const wasHeld = update.position === undefined || entriesOf(update).some((entry) => entries.has(entry));
      // A shared job's copy may still wait in the producer.
      const isStarted = update.calls.length > 0 || update.isBlamed || this.#program.worker.shareWork;
      return wasHeld && isStarted && !this.#isSafe(update);
    });
    for (const update of affected) {
      update.repeats.add(reasons);
      this.#mayLoseAcknowledgementOfCopied(update, 0);
    }
  }

  /** A broker that restarts may lose recent cursor updates. */
  brokerRestarted(): void {
    this.#restartedAtMs = performance.now();
    const started = this.updates.filter(({ calls }) => calls.length > 0);
    for (const update of started.filter((each) => !this.#isSafe(each, CURSOR_WRITE_MS))) {
      update.repeats.add({ brokerRestart: true });
      this.#mayLoseAcknowledgementOfCopied(update, CURSOR_WRITE_MS);
    }
  }

  /** Whether the instance holds an update that must run alone. That takes two crashes, or one with `maxCrashes: 2`. */
  mustRunAlone(update: Update, instance: Call["instance"]): boolean {
    const { maxCrashes } = this.#program.worker;
    if (maxCrashes === undefined || isFinished(update)) return false;
    const isHeld = entriesOf(update).some((entry) => this.deliveries.get(entry)?.instance === instance);
    return isHeld && this.#countSuspicions(update) >= Math.min(2, maxCrashes - 1);
  }

  /** Returns the updates whose calls or acknowledgements may wait for this one. */
  waitingFor(update: Update): Update[] {
    const { ordering, type } = this.#program.worker;
    // Key_Shared runs one message of a key at a time, in the order of their arrival and across topics.
    const sameKey = type === "Key_Shared" ? this.updates.filter(({ spec }) => spec.key === update.spec.key) : [];
    const unordered = sameKey.filter(({ topic }) => ordering === "none" || topic !== update.topic);
    return [...unordered, ...this.#laneOf(update).filter((other) => this.#precedes(update, other))];
  }

  /** Whether the broker has refused a copy of another message of the call's entry, since the call began. */
  hasRefusalInBatchOf({ update, entry, startMs }: Call): boolean {
    return this.updates.some(
      (other) => other !== update && (other.refusedAtMs ?? -Infinity) >= startMs && entriesOf(other).includes(entry),
    );
  }

  /** Call when every instance has had a free slot for {@link QUIET_MS}. Only a failure's own lane may still wait. */
  checkQuiet(suspectRunsAlone: boolean): void {
    const { ordering, retryMode, type, chosenDelayMs = 0 } = this.#program.worker;
    const isActive = ({ calls, refusedAtMs = -Infinity }: Update): boolean =>
      calls.some((call) => isRunning(call) || (call.result === "failed" && this.waitMs(call) > -QUIET_MS)) ||
      performance.now() - refusedAtMs < retryDelayMs(this.#program, Infinity) + chosenDelayMs + QUIET_MS;
    const isUnconfirmed = ({ calls }: Update): boolean =>
      calls.some(({ result, isLast, instance }) => result === "failed" && isLast && instance.isCallingHandler);
    const isBusy = (update: Update): boolean => isActive(update) || isUnconfirmed(update);
    const inlineRetryKeepsSlot = ordering === "none" && retryMode === "inline" && this.updates.some(isBusy);
    for (const update of this.unfinished) {
      const lane = [update, ...this.#laneOf(update)];
      // Also across topics and without ordering.
      const sameKey = type === "Key_Shared" ? this.updates.filter(({ spec }) => spec.key === update.spec.key) : [];
      const mayWait = this.ledger.passes(update, lane.some(isActive), {
        inlineRetryKeepsSlot,
        suspectRunsAlone,
        lastAttemptWaitsForCalls: lane.some(isUnconfirmed),
        keySharedRunsKeyAlone: sameKey.some((other) => !lane.includes(other) && isBusy(other)),
        keyMovedBetweenChunks: sameKey.some((other) => this.#hasMovedBetweenChunks(other)),
        keyGroupMoves: this.updates.some((other) => isBusy(other) && this.#delaysMoveOf(update, other)),
      });
      const { n, calls } = update;
      if (calls.some(isFinal)) this.check("storage", mayWait, `the dead letter of #${n} is not stored`);
      else
        this.check("isolation", mayWait, `#${n} waits although nothing of its key or partition is running or failing`);
    }
  }

  /** Whether the broker may keep `update` back, because an instance has joined while `other` holds their key group. */
  #delaysMoveOf(update: Update, other: Update): boolean {
    const { keyGroups, worker } = this.#program;
    if (keyGroups === undefined || worker.type !== "Key_Shared") return false;
    if (murmur3Hash32(update.spec.key) % keyGroups !== murmur3Hash32(other.spec.key) % keyGroups) return false;
    const [waiting, holding] = [update, other].map((each) => this.deliveries.get(entriesOf(each).at(-1) ?? ""));
    if (holding === undefined || holding.atMs - this.#toleranceMs > this.joinedAtMs) return false;
    if (waiting === undefined || waiting.isReturned) return true;
    return waiting.instance.lostAtMs.some((ms) => ms >= waiting.atMs) || waiting.instance !== holding.instance;
  }

  /** Call when everything is finished and the backlog is zero. */
  async settled(holdsRepeats: boolean): Promise<void> {
    await Promise.all(this.#pendingChecks);
    for (const update of this.updates) {
      // An instance that holds or retries a repeat cannot know that the first instance has since acknowledged it.
      if (!holdsRepeats && update.calls.at(-1)?.result !== "failed") update.repeats.clear();
      const write = lastWriteOf(update);
      for (const newer of write === undefined ? [] : this.#laneOf(update)) {
        // A dead letter has left the order.
        const last = newer.deadLetters > 0 ? undefined : lastWriteOf(newer);
        if (!write || !last || !this.#precedes(update, newer) || last.endIndex > write.endIndex) continue;
        // No client can stop a write before the news of the loss has reached it.
        const isNear = (ms: number): boolean => Math.abs(write.endMs - ms) < this.#noticeMs;
        const isRace = write.instance !== last.instance && isNear(last.endMs) && write.instance.lostAtMs.some(isNear);
        const isExcused = this.ledger.passes(update, false, { writeBeforeLossIsNoticed: isRace });
        this.check("order", isExcused, `the store ends with #${update.n} in place of the newer #${newer.n}`);
      }
    }
  }

  /** A refund that an instance still owes also covers the failures that other instances have had in between. */
  #allowLateRefund({ update: { calls }, instance }: Call): void {
    const own = calls.findLastIndex((call) => call.instance === instance);
    if (calls[own]?.excuse !== "possible") return;
    for (const call of calls.slice(own + 1).filter(isFailure)) call.excuse ??= "possible";
  }

  #checkAttempt({ update, attempt, instance, entry, storedAttempts }: Call): void {
    const { n, calls } = update;
    const { retryMode, maxAttempts } = this.#program.worker;
    const counted = calls.filter((call) => call.isOverdue || (isFailure(call) && call.excuse !== "certain")).length;
    this.check("attempts", attempt <= counted + 1, `#${n} has attempt ${attempt} after ${counted} counted failures`);
    this.check("storage", update.repeats.passes(attempt <= maxAttempts), `#${n} is retried after its last attempt`);
    // The breaker may give back the attempts of the failures that opened it.
    const refunds = calls.filter(({ excuse }) => excuse === "possible").length;
    this.check(
      "attempts",
      this.ledger.passes(update, attempt > storedAttempts, {
        breakerRefundsAttempts: refunds > 0 && attempt + refunds > storedAttempts,
      }),
      `#${n} has attempt ${attempt}, but its copy records ${storedAttempts}`,
    );
    // The series has ended, so this call is a repeat.
    if (maxAttempts === 1 || calls.some((call) => isFinal(call) || call.isLast)) return;
    const hasMoved = calls.some((call) => call.instance !== instance);
    // After a lost connection, another instance can share a message without knowing of its failure. That starts a second
    // chain, so a copy continues from the failure that it records.
    const isCopiedElsewhere = [...update.copiedBy].some((other) => other !== instance);
    const mayHaveForked = isCopiedElsewhere && this.ledger.grants(update, this.#reasonsToStartOver(update));
    const failures = calls.filter(isFailure);
    const isRecorded = (call: Call): boolean => call.attempt === storedAttempts && call.excuse !== "certain";
    const previous = mayHaveForked
      ? (failures.findLast((call) => call.entry === entry) ?? failures.find(isRecorded))
      : failures.at(-1);
    if (previous === undefined) {
      this.check("attempts", update.miscounts.passes(attempt === 1), `#${n} begins with attempt ${attempt}`);
      return;
    }
    const afterMove: Reasons = {
      countEndsWithInstance: hasMoved && retryMode !== "retryTopic",
      ...(hasMoved && this.#reasonsToStartOver(update)),
    };
    const isRefundedElsewhere = hasMoved && previous.excuse !== undefined;
    const isAllOutage = failures.every((call) => call.hasOpenedBreaker || call.excuse === "certain");
    this.check(
      "attempts",
      update.miscounts.passes(!isAllOutage || hasMoved || attempt === 1),
      `#${n} has attempt ${attempt}, but only failed in an outage`,
    );
    const next = previous.attempt + (previous.excuse === "certain" ? 0 : 1);
    const isRefunded = (hasMoved || previous.excuse !== undefined) && attempt <= next && attempt >= next - refunds;
    const isNext = update.miscounts.passes(attempt === next, {
      ...afterMove,
      breakerRefundsAttempts: isRefundedElsewhere || (refunds > 0 && isRefunded),
    });
    const problem = `#${n} has attempt ${attempt} after attempt ${previous.attempt}`;
    if (hasMoved && !isNext) this.#needsLoss(update, "attempts", problem, () => this.#reasonsToStartOver(update));
    else this.check("attempts", isNext, problem);
    const earlyMs = this.waitMs(previous);
    const isOnTime = update.miscounts.passes(earlyMs <= this.#toleranceMs, {
      ...afterMove,
      outageReplacesDelay:
        isRefundedElsewhere || (previous.excuse !== undefined && previous.chosenDelayMs === undefined),
    });
    this.check("attempts", isOnTime, `#${n} is retried ${earlyMs} ms early`);
  }

  /** An instance forgets a copied message once it has acknowledged it, so a lost acknowledgement starts a second series. */
  #mayLoseAcknowledgementOfCopied({ miscounts, copySentAtMs = -Infinity }: Update, sinceMs: number): void {
    miscounts.add({
      acknowledgementLostAfterCopy: performance.now() - copySentAtMs < this.acknowledgementMs + sinceMs,
    });
  }

  /** Says why another instance may not know of an update's retry on the retry topic. */
  #reasonsToStartOver({ repeats, position, copiedBy }: Update): Reasons {
    const { worker, brokerSettings } = this.#program;
    if (worker.retryMode !== "retryTopic" || !repeats.isGranted) return {};
    const returnsWhole = !brokerSettings.batchIndexAckEnabled && (position?.batchIndex ?? -1) >= 0;
    return returnsWhole && copiedBy.size > 0 ? { secondSeriesAfterMove: true } : { retryLostWithInstance: true };
  }

  /** The new owner of a partition can get its messages just before the previous one hears of its loss. */
  #needsLoss(update: Update, promise: WorkerPromise, problem: string, reasons = () => update.repeats.reasons): void {
    const check = (): void => this.check(promise, this.ledger.passes(update, false, reasons()), problem);
    if (update.repeats.isGranted) check();
    else this.#pendingChecks.push(sleep(this.#noticeMs).then(check));
  }

  /** How long the news of a loss may take to reach an instance. */
  get #noticeMs(): number {
    return Math.min(this.#toleranceMs, 500);
  }

  /** The broker withholds a moved key from its new owner until the previous one gives up its incomplete message. */
  #hasMovedBetweenChunks({ position }: Update): boolean {
    if (position?.firstChunkMessageId === undefined) return false;
    const first = this.deliveries.get(entryOf(position.firstChunkMessageId));
    const last = this.deliveries.get(entryOf(position));
    if (first === undefined || (last?.instance === first.instance && last.atMs >= first.atMs)) return false;
    const mayHaveMoved = this.joinedAtMs > first.atMs - this.#toleranceMs;
    return mayHaveMoved && performance.now() - first.atMs < CHUNK_EXPIRY_MS + QUIET_MS;
  }

  #countSuspicions(update: Update): number {
    return countHolders([...this.crashes, ...this.outages], update);
  }

  waitMs({ endMs, attempt, chosenDelayMs }: Call): number {
    return endMs + (chosenDelayMs ?? retryDelayMs(this.#program, attempt)) - performance.now();
  }

  #mayHaveCopy(update: Update): boolean {
    return this.#program.worker.retryMode === "retryTopic" && (update.copiedBy.size > 0 || failuresOf(update) > 0);
  }

  /** Whether its acknowledgement must have arrived. That can wait for its entry, and with ordering for earlier ones. */
  #isSafe(update: Update, sinceMs = 0): boolean {
    const { position } = update;
    const { worker, brokerSettings } = this.#program;
    const isOrdered = worker.ordering !== "none";
    const awaited = this.updates.filter((other) => {
      if (other === update || position === undefined) return true;
      if (other.position === undefined) return false;
      if (entryOf(other.position) === entryOf(position)) return isOrdered || !brokerSettings.batchIndexAckEnabled;
      return isOrdered && this.#sharesPartition(other, update) && other.position.isBefore(position);
    });
    return awaited.every(({ calls, repeats, deadLetters, deadLetterSentAtMs = 0 }) => {
      const last = calls.at(-1);
      if (last === undefined || repeats.isGranted || !(isApplied(last) || deadLetters > 0)) return false;
      return (
        performance.now() - Math.max(last.endMs, deadLetterSentAtMs) >
        this.acknowledgementMs * (isApplied(last) ? 1 : 3) + sinceMs
      );
    });
  }

  /** Returns the updates that must stay in order with this one, including itself. */
  #laneOf(update: Update): Update[] {
    const { ordering } = this.#program.worker;
    if (ordering === "none") return [];
    // Only a key keeps its order across segments.
    if (ordering === "key" || this.#program.segments !== undefined)
      return this.updates.filter(({ topic, spec }) => topic === update.topic && spec.key === update.spec.key);
    return this.updates.filter((other) => this.#sharesPartition(other, update));
  }

  #sharesPartition(a: Update, b: Update): boolean {
    if (a.position === undefined || b.position === undefined || a.topic !== b.topic) return false;
    return this.#program.partitions === 0 || a.position.partitionIndex === b.position.partitionIndex;
  }

  /** Key-based batching stores different keys in another order than they were sent. */
  #precedes(a: Update, b: Update): boolean {
    return a.spec.key === b.spec.key ? a.n < b.n : b.position !== undefined && !!a.position?.isBefore(b.position);
  }
}
