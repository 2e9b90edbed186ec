import { ok } from "node:assert/strict";
import type { Context } from "./context.ts";
import { codeOf } from "./failures.ts";
import type { OpenTransaction } from "./sender.ts";
import type { Service } from "./service.ts";

/** Resolves with undefined if the coordinator cannot be reached. */
export async function begin({ program }: Context, service: Service): Promise<OpenTransaction | undefined> {
  const calledAt = Date.now();
  const options = { timeoutMs: program.client.transactionTimeoutMs };
  const real = await service.attempt("newTransaction", (call) => service.client.newTransaction(options, call));
  return real && { real, model: service.track(real, calledAt) };
}

/** Retries once if the outcome is unknown, and then aborts. */
export async function commit(context: Context, service: Service, transaction: OpenTransaction): Promise<void> {
  const { model, calls } = context;
  if (transaction.model.state === "open") transaction.model.state = "unknown";
  for (let attempt = 0; attempt < 2 && transaction.model.state !== "aborted"; attempt++) {
    try {
      await calls.watch(service, "commit", endLimitMs(context), transaction.real.commit());
    } catch (error) {
      context.log(`commit failed in state ${transaction.real.state}: ${String(error)}`);
      model.commitFailed(transaction.model, error);
      if (isRolledBack(transaction, error)) model.rolledBack(transaction.model);
      continue;
    }
    context.log("committed");
    transaction.model.endedAt = Date.now();
    return model.committed(transaction.model);
  }
  await abort(context, service, transaction);
}

export async function abort(context: Context, service: Service, transaction: OpenTransaction): Promise<void> {
  const { model, calls } = context;
  if (transaction.model.state === "open") model.rolledBack(transaction.model);
  try {
    await calls.watch(service, "abort", endLimitMs(context), transaction.real.abort());
  } catch (error) {
    context.log(`abort failed in state ${transaction.real.state}: ${String(error)}`);
    return model.failures.ofTransactionEnd(error);
  }
  context.log(`aborted in state ${transaction.real.state}`);
  model.rolledBack(transaction.model);
  // The coordinator's own timeout can come later than the client's.
  if (transaction.real.state === "ABORTED") transaction.model.endedAt = Date.now();
}

/** Runs `work` with `client.transaction()`. */
export async function inTransaction(
  context: Context,
  service: Service,
  work: (transaction: OpenTransaction) => Promise<void>,
): Promise<void> {
  const { model, program, calls } = context;
  const calledAt = Date.now();
  let transaction: OpenTransaction | undefined;
  const run = async (real: OpenTransaction["real"]): Promise<void> => {
    transaction = { real, model: service.track(real, calledAt) };
    await work(transaction).finally(() => {
      calls.watch(work, "the end of transaction()", endLimitMs(context), done).catch(() => {});
    });
    if (transaction.model.state === "open") transaction.model.state = "unknown";
  };
  const timeoutMs = program.client.transactionTimeoutMs;
  // The call includes the application's work, so it has no limit as a whole and may outlast the client.
  const done: Promise<void> = calls.run(work, "transaction", Number.POSITIVE_INFINITY, (call) =>
    service.client.transaction(run, { timeoutMs }, call),
  );
  try {
    await done;
  } catch (error) {
    const isAborted = transaction?.model.state === "open" || (transaction && isRolledBack(transaction, error));
    if (isAborted && transaction) model.rolledBack(transaction.model);
    if (transaction?.real.state === "ABORTED") transaction.model.endedAt = Date.now();
    throw error;
  }
  ok(transaction?.real.state === "COMMITTED", `transaction() resolved in state ${transaction?.real.state}`);
  transaction.model.endedAt = Date.now();
  model.committed(transaction.model);
}

function isRolledBack({ real }: OpenTransaction, error: unknown): boolean {
  return codeOf(error) === "TRANSACTION_HAS_OPERATION_FAILED" || real.state === "ABORTED" || real.state === "TIME_OUT";
}

/** Pending operations can take until the transaction expires, and only then is the coordinator asked. */
function endLimitMs({ program: { client } }: Context): number {
  return client.transactionTimeoutMs + client.operationTimeoutMs;
}
