// Finds options that another option or the topic makes useless. They only warn, because the route still works.
import type { Logger } from "@pulsewire/client";
import { isNonPersistent, topicNameOf, warnOnce } from "@pulsewire/protocol/internal";
import { fixedTopicsOf, knownTopics } from "./broker/chosen-topic.ts";
import type { ResolvedPublishOptions } from "./publish/publish-options.ts";
import type { ResolvedSseOptions } from "./sse/sse-options.ts";

/** @param sendTimeoutMs that of the route's producers, or 0 for none */
export function checkPublishOptions(options: ResolvedPublishOptions, sendTimeoutMs: number, logger: Logger): void {
  const { timeoutMs = 0, invalidStatus, validate, deliverAfterMs, sequenceId, producerName } = options;
  if (sendTimeoutMs > 0 && timeoutMs > sendTimeoutMs) {
    warn(logger, `timeoutMs ${timeoutMs} is cut short by producer.sendTimeoutMs ${sendTimeoutMs}: raise that too`);
  }
  if (invalidStatus !== 422 && validate === undefined) {
    warn(logger, "invalidStatus applies only to validate: a body that fails a definition or schema gets 422");
  }
  if (sequenceId !== undefined && producerName === undefined) {
    warn(logger, "sequenceId finds no duplicate after a restart or from another process: set producerName");
  }
  const unstored = knownTopics(options).map(topicNameOf).find(isNonPersistent);
  if (deliverAfterMs !== undefined && unstored !== undefined) {
    warn(logger, `deliverAfterMs delays nothing on ${unstored}: use a persistent topic`);
  }
}

export function checkSseOptions(options: ResolvedSseOptions, logger: Logger): void {
  const topics = fixedTopicsOf(options).map(topicNameOf);
  if (options.from !== "latest" && topics.length > 0 && topics.every(isNonPersistent)) {
    warn(logger, `from "${options.from}" finds no earlier messages on ${topics.join(", ")}: use a persistent topic`);
  }
}

function warn(logger: Logger, message: string): void {
  warnOnce(logger, "PULSEWIRE_IGNORED_OPTION", message);
}
