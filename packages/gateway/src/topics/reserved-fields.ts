// Decides which fields of a message are the services' own, so that a caller cannot set them.
import { withoutFailureProperties } from "@pulsewire/client/internal";
import type { Publish } from "@pulsewire/protocol/websocket";

type Properties = Publish["properties"];

const NAME_PREFIX = "websocket-";

/** Workers and NestJS handlers act on these, for example by replying to the topic that one names. */
const OWN_PROPERTY = /^(?:pw-|PULSEWIRE_)/;

/** OpenTelemetry's propagators, and those of tracing vendors, take a handler's trace, sampling and baggage from these. */
const TRACE_PROPERTY =
  /^(?:traceparent|tracestate|baggage|b3|uber-trace-id|sentry-trace|x-amzn-trace-id|x-cloud-trace-context)$|^(?:x-b3|uberctx|ot-tracer|ot-baggage|x-datadog|x-instana)-/i;

/** Removes the properties of requests, retries, dead letters, schemas and message identity. */
export function withoutOwnProperties(properties: Properties): Properties {
  return without(withoutFailureProperties(properties), OWN_PROPERTY);
}

/** Removes every property that a service acts on. */
export function withoutReservedProperties(properties: Properties): Properties {
  // Most publishes have no properties.
  if (Object.keys(properties).length === 0) return properties;
  return without(withoutOwnProperties(properties), TRACE_PROPERTY);
}

/** Keeps a caller from taking a service's producer name, and with it the service's sequence ids and message ids. */
export function callerProducerName(name: string | undefined): string | undefined {
  return name === undefined ? undefined : `${NAME_PREFIX}${name}`;
}

function without(properties: Properties, pattern: RegExp): Properties {
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !pattern.test(name)));
}
