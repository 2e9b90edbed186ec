import type { MessageHandler } from "@nestjs/microservices";
import type { RunningCall } from "@pulsewire/client/internal";
import { isObservable, takeWhile } from "rxjs";
import type { PulsarBatchContext } from "../context/pulsar-batch-context.ts";
import type { PulsarContext } from "../context/pulsar-context.ts";

/**
 * Calls a handler and subscribes to its result, since with interceptors nothing runs until then. Resolves when the
 * stream completes. On an error or abort, unsubscribes and rejects.
 *
 * @param onValue receives each value; return false to end the stream
 * @param onOpen called if the result is an Observable that has not ended at once
 */
export function runHandler(
  callback: MessageHandler,
  data: unknown,
  context: PulsarContext | PulsarBatchContext,
  call: RunningCall,
  onValue: (value: unknown) => boolean,
  onOpen?: () => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    if (call.reason !== undefined) {
      reject(call.reason);
      return;
    }
    let unsubscribe = (): void => {};
    const onAbort = (reason: Error): void => {
      unsubscribe();
      reject(reason);
    };
    call.onAbort = onAbort;
    const onResult = (result: unknown): void => {
      if (call.reason !== undefined) return;
      if (!isObservable(result)) {
        onValue(result);
        resolve();
        return;
      }
      const subscription = result.pipe(takeWhile(onValue)).subscribe({ error: reject, complete: resolve });
      unsubscribe = () => subscription.unsubscribe();
      if (!subscription.closed) onOpen?.();
    };
    // Nest's handler wrappers are async. A synchronous throw also rejects this promise.
    Promise.resolve(callback(data, context)).then(onResult).catch(reject);
  });
}
