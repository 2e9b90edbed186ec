import type { Allowance } from "../allowances.ts";
import type { Reasons } from "../ledger.ts";
import { CLOSE_TIMEOUT_MS, type Deployment } from "./program.ts";
import { type Call, entriesOf, type Store, type Update } from "./store.ts";

/** An ordered close waits idly for two seconds. Timers and rounding can make a retry due slightly later than the model expects. */
const MAX_IDLE_MS = 1950;

/** Returns the part of a close, which has just ended, in which the instance ran no call. */
function idleTimeOf(store: Store, instance: Call["instance"], closingMs: number): number {
  const calls = store.updates.flatMap((update) => update.calls.filter((call) => call.instance === instance));
  let [idleMs, busyUntilMs] = [0, performance.now() - closingMs];
  // A close does not wait for an aborted call.
  for (const { startMs, endMs, result } of calls.sort((a, b) => a.startMs - b.startMs)) {
    if (result === "aborted" || result === "running") continue;
    idleMs += Math.max(0, startMs - busyUntilMs);
    busyUntilMs = Math.max(busyUntilMs, endMs);
  }
  return idleMs + Math.max(0, performance.now() - busyUntilMs);
}

/** Says why a draining close may leave the update to the next instance. */
function reasonsToLeave(
  { worker }: Deployment,
  store: Store,
  instance: Call["instance"],
  update: Update,
  idleMs: number,
): Reasons {
  const { calls, refusedAtMs = 0, deadLetterSentAtMs = Infinity } = update;
  const own = calls.findLast((call) => call.instance === instance && call.result !== "aborted");
  const awaitsRetry = own?.result === "failed" && worker.retryMode !== "retryTopic";
  const latest = own === calls.at(-1) ? own : undefined;
  return {
    closeLeavesLastAttempt: awaitsRetry && own.attempt + 1 === worker.maxAttempts,
    closeLeavesLateRetry:
      awaitsRetry &&
      (worker.ordering === "none" ? worker.retryDelayMs > CLOSE_TIMEOUT_MS : idleMs + store.waitMs(own) > MAX_IDLE_MS),
    // With a breaker, only a later success confirms a failed last attempt.
    closeLeavesUnconfirmedFailure: latest?.result === "failed" && latest.isLast,
    closeLeavesDeadLetter: latest?.result === "exhausted" && refusedAtMs >= deadLetterSentAtMs,
    closeLeavesSuspect: store.mustRunAlone(update, instance),
  };
}

/** Returns the entries that a draining close may give up, because they hold or wait for an update that it leaves. */
export function entriesLeftByClose(
  program: Deployment,
  store: Store,
  instance: Call["instance"],
  closingMs: number,
): Map<string, Reasons> {
  const idleMs = idleTimeOf(store, instance, closingMs);
  const left = new Map<string, Reasons>();
  for (const update of store.updates) {
    const reasons = Object.entries(reasonsToLeave(program, store, instance, update, idleMs));
    for (const [name] of reasons.filter(([, applies]) => applies) as [Allowance, true][]) {
      // The loop also visits the entries that it adds.
      const entries = new Set(entriesOf(update));
      for (const entry of entries) {
        left.set(entry, { ...left.get(entry), [name]: true });
        const batch = store.updates.filter((other) => entriesOf(other).includes(entry));
        for (const later of batch.flatMap((other) => store.waitingFor(other)))
          for (const each of entriesOf(later)) entries.add(each);
      }
    }
  }
  return left;
}
