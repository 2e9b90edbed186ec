import type { Logger } from "@pulsewire/protocol/internal";
import type { Transaction } from "./transaction.ts";

/**
 * Runs `work`, then commits. If it throws, aborts and rethrows. An abort failure is logged and attached as `abortError`
 * if the thrown value is an extensible object.
 */
export async function runInTransaction<R>(
  transaction: Transaction,
  work: (transaction: Transaction) => Promise<R> | R,
  logger: Logger,
): Promise<R> {
  let result: R;
  try {
    result = await work(transaction);
  } catch (error) {
    if (!isCommitted(transaction)) await abortAfter(error, transaction, logger);
    throw error;
  }
  // The callback may have aborted the transaction itself.
  if (transaction.state !== "ABORTED" && transaction.state !== "ABORTING") await transaction.commit();
  return result;
}

/** Whether the callback has attempted a commit. */
function isCommitted({ state }: Transaction): boolean {
  return state === "COMMITTED" || state === "COMMITTING" || state === "ERROR";
}

async function abortAfter(error: unknown, transaction: Transaction, logger: Logger): Promise<void> {
  try {
    await transaction.abort();
  } catch (abortError) {
    logger.warn("failed to abort a transaction", { transaction: transaction.id.toString(), error: abortError });
    if (typeof error !== "object" || error === null || !Object.isExtensible(error)) return;
    Object.defineProperty(error, "abortError", { value: abortError, configurable: true, writable: true });
  }
}
