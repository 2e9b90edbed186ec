import {
  type Context,
  context,
  type Link,
  propagation,
  ROOT_CONTEXT,
  type SpanContext,
  type TextMapGetter,
  trace,
} from "@opentelemetry/api";
import { isContainer, isSpreadable } from "@pulsewire/protocol/internal";
import type { Message } from "../message.ts";
import type { ProducerMessage } from "../producer-message.ts";
import { messageAttributes } from "./messaging-attributes.ts";

type Properties = Readonly<Record<string, string>>;

const getter: TextMapGetter<Properties> = {
  get: (properties, key) => properties[key],
  keys: (properties) => Object.keys(properties),
};

/** Extracts the creation span context from message properties, if present. */
export function creationSpanOf(properties: Properties | undefined): SpanContext | undefined {
  return isContainer(properties) ? validSpanOf(propagation.extract(ROOT_CONTEXT, properties, getter)) : undefined;
}

export function validSpanOf(holder: Context): SpanContext | undefined {
  const span = trace.getSpanContext(holder);
  return span !== undefined && trace.isSpanContextValid(span) ? span : undefined;
}

/** Extends `base` with the context propagated in the message, including its span. */
export function withContextOf(message: Message<unknown>, base: Context): Context {
  return propagation.extract(base, message.properties, getter);
}

/** Injects a context into a copy of the message. Returns the original if there is nothing to inject. */
export function injectContext<T>(message: ProducerMessage<T>, creation: Context): ProducerMessage<T> {
  // Leave invalid properties for the producer to reject.
  if (message.properties !== undefined && !isSpreadable(message.properties)) return message;
  const carried: Record<string, string> = {};
  context.with(creation, () => {
    // Sentry 11 injects only the active context, which its context manager derives from the given one.
    // Without a context manager, the root context stays active.
    const active = context.active();
    propagation.inject(active === ROOT_CONTEXT ? creation : active, carried);
  });
  if (Object.keys(carried).length === 0) return message;
  return { ...message, properties: { ...message.properties, ...carried } };
}

/** Builds a link to each message's creation span. */
export function linksTo(messages: readonly Message<unknown>[]): Link[] {
  return messages.flatMap((message) => {
    const creation = creationSpanOf(message.properties);
    return creation === undefined ? [] : [{ context: creation, attributes: messageAttributes(message) }];
  });
}
