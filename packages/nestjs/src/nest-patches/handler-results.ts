import { InterceptorsConsumer } from "@nestjs/core/interceptors/interceptors-consumer.js";
import { isObservable } from "rxjs";
import { PulsarContext } from "../context/pulsar-context.ts";

const promised: WeakSet<PulsarContext> = new WeakSet();
let isInstalled = false;

/** Whether a request's Observable is only that of interceptors, around a method that has returned no Observable. */
export function wrapsPromise(context: PulsarContext): boolean {
  return promised.has(context);
}

/**
 * With interceptors, Nest gives the transport an Observable for every handler. Unsubscribing would not stop a promise,
 * and would skip the rest of each interceptor, such as a commit. No public hook sees the method's own result.
 */
export function watchHandlerResults(): void {
  if (isInstalled) return;
  isInstalled = true;
  const { prototype } = InterceptorsConsumer;
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its instance
  const { intercept } = prototype;
  prototype.intercept = function (interceptors, args, instance, callback, next, ...rest) {
    const context = args[1];
    const isWatched = interceptors?.length > 0 && context instanceof PulsarContext && context.requestId !== undefined;
    return intercept.call(
      this,
      interceptors,
      args,
      instance,
      callback,
      isWatched ? () => watch(context, next) : next,
      ...rest,
    );
  };
}

async function watch(context: PulsarContext, callMethod: () => Promise<unknown>): Promise<unknown> {
  promised.add(context);
  const result = await callMethod();
  if (isObservable(result)) promised.delete(context);
  return result;
}
