// Finds the handlers that will not work as written, when a server starts.
import { type Server, Transport } from "@nestjs/microservices";
import { ignoredOptionsOf } from "@pulsewire/client/internal";
import { contextAdvice } from "../migration/contexts.ts";
import { handlerPatternAdvice } from "../migration/patterns.ts";
import { providerHandlersOf } from "../nest-patches/provider-handlers.ts";
import { type DeclaredHandler, declaredHandlersOf } from "../nest-patches/watch-controllers.ts";
import type { Registration } from "../options/plan-consumers.ts";
import { PULSAR_TRANSPORT } from "../transport.ts";

const NO_HANDLERS =
  "the server has no handlers, so it receives nothing; list their classes in a module's controllers, and check that their decorators name no other transport";
const STACKED =
  "only the top handler decorator counts; give one decorator an array of topics, or use a method for each";
const OTHER_TRANSPORT_ID =
  "gets no messages, because the server has its own transportId; remove that option, or pass the id to @EventPattern or @MessagePattern";
const ONLY_STORED =
  "storeRequests: false does not apply to a RegExp, so callers with that option get no reply; list the topics by name";

/** Returns the warnings to log. */
export function handlerWarnings(
  server: Server,
  registrations: readonly Registration[],
  { namespace, storeRequests }: { readonly namespace: string; readonly storeRequests: boolean },
): string[] {
  const warnings = new Set(registrations.length === 0 ? [NO_HANDLERS] : []);
  for (const { topic, isEvent, options } of registrations) {
    const advice = options.enabled === false ? undefined : handlerPatternAdvice(topic, namespace, isEvent);
    if (advice !== undefined) warnings.add(`handler for ${topic}: ${advice}`);
    if (!storeRequests && !isEvent && topic instanceof RegExp) warnings.add(`handler for ${topic}: ${ONLY_STORED}`);
    const unused = unusedOptionAdvice(options, isEvent);
    if (unused !== undefined) warnings.add(`handler for ${topic}: ${unused}`);
    // Where the handler is silent, the server decides whether there is a dead letter topic.
    for (const text of ignoredOptionsOf({ ...options, deadLetter: options.deadLetter ?? false })) {
      warnings.add(`handler for ${topic} ${text}`);
    }
  }
  for (const { type, method } of providerHandlersOf(server)) {
    warnings.add(
      `${type}.${method}: gets no messages, because ${type} is a provider; move the method to a class with @Controller() that a module lists in its controllers`,
    );
  }
  for (const handler of declaredHandlersOf(server)) {
    const { name, transport, isServed, hasLostPatterns, parameterTypes } = handler;
    if (hasLostPatterns) warnings.add(`${name}: ${STACKED}`);
    if (transport === undefined || transport === server.transportId) {
      for (const advice of [contextAdvice(parameterTypes), copiesAdvice(handler, registrations)]) {
        if (advice !== undefined) warnings.add(`${name}: ${advice}`);
      }
    } else if (typeof transport === "number" && transport !== Transport.GRPC && !isServed) {
      warnings.add(`${name}: gets no Pulsar messages; remove Transport.${Transport[transport]} from its decorator`);
    } else if (transport === PULSAR_TRANSPORT && !isServed) {
      warnings.add(`${name}: ${OTHER_TRANSPORT_ID}`);
    }
  }
  return [...warnings];
}

function copiesAdvice(
  { controller, copies, options: own }: DeclaredHandler,
  registrations: readonly Registration[],
): string | undefined {
  // Nest creates a controller once for each module that lists it, and for each `register()` of a dynamic module.
  if (copies === 1) return undefined;
  // The server's `handlers` option finds a handler by name. It can disable it, or leave one copy with other topics.
  const isOwn = (options: Registration["options"]): boolean =>
    own?.name === undefined ? options === own : options.name === own.name;
  const [first, ...others] = registrations.filter(({ options }) => isOwn(options) && options.enabled !== false);
  if (first === undefined || !others.some(({ topic }) => String(topic) === String(first.topic))) return undefined;
  const effect = first.isEvent ? `runs ${copies} times for each event` : "keeps the server from starting";
  return `${effect}, because ${copies} modules list ${controller} in their controllers; list it in one module, and if that module is dynamic, call its register() or forRoot() only once`;
}

/** Only looks at a handler's own options, because the server's defaults may be meant for other handlers. */
function unusedOptionAdvice({ ackMode, nonRetriable }: Registration["options"], isEvent: boolean): string | undefined {
  if (ackMode !== "manual") return undefined;
  if (!isEvent)
    return 'ackMode: "manual" has no effect on requests, which are acknowledged after their reply; remove it';
  return nonRetriable && 'nonRetriable has no effect with ackMode: "manual"; call deadLetter() on the context instead';
}
