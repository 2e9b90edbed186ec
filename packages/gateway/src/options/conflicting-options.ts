import { hasValidator, schemaOfDefinition } from "@pulsewire/client/internal";
import { warnOnce } from "@pulsewire/protocol/internal";
import type { ResolvedGatewayOptions } from "./resolve-gateway-options.ts";

/** Warns of valid options that cannot work together, or cannot match. */
export function warnOfConflicts(options: ResolvedGatewayOptions): void {
  const { pingIntervalMs, sessionIdleTimeoutMs, maxTextFrameSizeBytes, maxTotalBufferedBytes, logger } = options;
  const warn = (message: string): void => warnOnce(logger, "PULSEWIRE_IGNORED_OPTION", message);
  if (pingIntervalMs > sessionIdleTimeoutMs) {
    warn(
      `pingIntervalMs (${pingIntervalMs}) cannot keep a quiet session open, because sessionIdleTimeoutMs ` +
        `(${sessionIdleTimeoutMs}) closes it first: ping more often, or raise the timeout`,
    );
  }
  for (const name of options.allowTopics?.names.filter((each) => each.includes("*")) ?? []) {
    const problem =
      'is one topic with a * in its name, not a pattern: list each topic, or check the name in "authorize"';
    warnOnce(logger, "PULSEWIRE_NEVER_MATCHES", `allowTopics ${JSON.stringify(name)} ${problem}`);
  }
  for (const name of options.allowTopics?.names ?? []) {
    const definition = options.allowTopics?.definitionOf(name);
    const schema = definition && schemaOfDefinition(definition);
    if (schema === undefined || hasValidator(schema) || schema.info?.type !== "JSON") continue;
    warn(
      `allowTopics ${JSON.stringify(name)} has a JSON schema without a validator, so pages can store any fields: ` +
        'give the definition a "validator", or list the topic by name',
    );
  }
  // A pending publish holds both its text and its decoded message.
  if (maxTotalBufferedBytes !== undefined && maxTotalBufferedBytes < 2 * maxTextFrameSizeBytes) {
    warn(
      `maxTextFrameSizeBytes (${maxTextFrameSizeBytes}) allows messages that close their session at ` +
        `maxTotalBufferedBytes (${maxTotalBufferedBytes}): make the total more than twice as large as a message`,
    );
  }
}
