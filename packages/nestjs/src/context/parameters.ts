import { createParamDecorator, type ExecutionContext } from "@nestjs/common";
import type { MessageId } from "@pulsewire/client";
import type { PulsarBatchContext } from "./pulsar-batch-context.ts";
import type { PulsarContext } from "./pulsar-context.ts";

/** Creates a parameter decorator that reads from the context. Batch handlers get one value per message. */
function parameterOf<T>(take: (context: PulsarContext, name: string) => T): (name: string) => ParameterDecorator {
  return createParamDecorator((name: string, execution: ExecutionContext) => {
    const context = execution.switchToRpc().getContext<PulsarContext | PulsarBatchContext>();
    if ("getContexts" in context) return context.getContexts().map((each) => take(each, name));
    return take(context, name);
  });
}

const key = parameterOf<string | undefined>((context) => context.getKey());
const property = parameterOf<string | undefined>((context, name) => context.getProperty(name));
const messageId = parameterOf<MessageId>((context) => context.getMessageId());

/** Injects the message key, if any: `handle(@Payload() order: Order, @PulsarKey() customer: string)`. */
export function PulsarKey(): ParameterDecorator {
  return key("");
}

/** Injects a message property, or undefined if it is not set. */
export function PulsarProperty(name: string): ParameterDecorator {
  return property(name);
}

/** Injects the `MessageId`. */
export function PulsarMessageId(): ParameterDecorator {
  return messageId("");
}
