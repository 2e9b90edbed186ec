import { EventPattern, MessagePattern } from "@nestjs/microservices";
import { PULSAR_TRANSPORT } from "../transport.ts";
import type { PulsarHandlerOptions } from "./handler-options.ts";

/** A topic name, or an object pattern as in Nest's other transports. `@PulsarEvent` also accepts a RegExp. */
export type PulsarPattern = string | Readonly<Record<string, unknown>>;

/** Handles events from one or more topics. Equivalent to `@EventPattern` for this transport, with typed options. */
export function PulsarEvent(
  pattern: PulsarPattern | RegExp | readonly (PulsarPattern | RegExp)[],
  options: PulsarHandlerOptions = {},
): MethodDecorator {
  return named(options, (all) => EventPattern(pattern, PULSAR_TRANSPORT, all));
}

/** Handles requests from one or more topics. Equivalent to `@MessagePattern` for this transport, with typed options. */
export function PulsarRequest(
  pattern: PulsarPattern | readonly PulsarPattern[],
  options: PulsarHandlerOptions = {},
): MethodDecorator {
  return named(options, (all) => MessagePattern(pattern, PULSAR_TRANSPORT, all));
}

/** Adds the method name, which Nest does not pass to transports. */
function named(
  options: PulsarHandlerOptions,
  decorate: (options: Record<string, unknown>) => MethodDecorator,
): MethodDecorator {
  return (target, method, descriptor) =>
    decorate({ name: `${target.constructor.name}.${String(method)}`, ...options })(target, method, descriptor);
}
