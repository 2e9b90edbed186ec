// Decides which fields of a message are the services' own, so that a caller cannot set them.
import { isFailureProperty } from "@pulsewire/client/internal";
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
  return without(properties, isOwn);
}

/** Removes every property that a service acts on. */
export function withoutReservedProperties(properties: Properties): Properties {
  return without(properties, isReserved);
}

/** Keeps a caller from taking a service's producer name, and with it the service's sequence ids and message ids. */
export function callerProducerName(name: string | undefined): string | undefined {
  return name === undefined ? undefined : `${NAME_PREFIX}${name}`;
}

function isOwn(name: string): boolean {
  return OWN_PROPERTY.test(name) || isFailureProperty(name);
}

function isReserved(name: string): boolean {
  return isOwn(name) || TRACE_PROPERTY.test(name);
}

function without(properties: Properties, isDropped: (name: string) => boolean): Properties {
  // Most publishes have no such property.
  if (!Object.keys(properties).some(isDropped)) return properties;
  return Object.fromEntries(Object.entries(properties).filter(([name]) => !isDropped(name)));
}
