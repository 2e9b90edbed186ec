import type { TopicDeclaration, WorkerSettings } from "@pulsewire/client";
import { planWorker, requiredTopicsOf } from "@pulsewire/client/internal";
import type { AnyName, TopicOption } from "@pulsewire/protocol/internal";

/**
 * Returns what `client.createWorker(options)` needs: its topics, retry topic and dead letter topic, with their
 * subscriptions. The topics of a `topicsPattern` are unknown, so they are left out. The handler is optional.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function workerTopics<T, Name extends string = AnyName>(
  options: WorkerSettings<T, TopicOption<Name, T>> & { readonly handler?: unknown; readonly batch?: unknown },
): TopicDeclaration[] {
  const complete = { ...options, handler: () => {} };
  return requiredTopicsOf(planWorker(complete));
}
