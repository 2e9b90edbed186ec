// Lists what the `declareTopics` option would declare, without a connection.

import { type DynamicModule, Logger, type LoggerService, type Type } from "@nestjs/common";
import { MetadataScanner, ModulesContainer, NestFactory } from "@nestjs/core";
import { ListenerMetadataExplorer } from "@nestjs/microservices/listener-metadata-explorer.js";
import type { TopicDeclaration } from "@pulsewire/client";
import type { AnyDefinition } from "@pulsewire/protocol/internal";
import { type PulsarClientProxyOptions, resolveProxyOptions } from "../client/client-proxy-options.ts";
import { MODULE_OPTIONS, type PulsarModuleOptions, partOptionsOf } from "../module/connection-options.ts";
import { OptionReader } from "../option-reader.ts";
import { PulsarServer } from "../server/pulsar-server.ts";
import { internalsOf } from "../server/server-internals.ts";
import { type PulsarServerOptions, resolveServerOptions } from "../server/server-options.ts";
import { clientTopicsOf } from "../topics/client-topics.ts";
import { controlTopicsOf, handlerTopicsOf, warnOfPatterns } from "../topics/server-topics.ts";

/** A client only connects when it is used, which never happens here. */
const client = { serviceUrl: "pulsar://localhost" };

/** Nest only gives subclasses access to its logger. */
class GlobalLogger extends Logger {
  static current(): LoggerService | false {
    return Logger.staticInstanceRef ?? false;
  }
}

/**
 * Returns the topics and subscriptions that the server and the proxy of `PulsarModule` need, including retry, dead letter,
 * control and reply topics. Creates no provider and opens no connection.
 *
 * @param module the application's root module
 * @param options those of `PulsarModule.forRoot()`
 * @throws InvalidConfigurationError listing every invalid option
 */
export async function moduleTopics(
  module: Type | DynamicModule,
  options: Partial<PulsarModuleOptions>,
): Promise<TopicDeclaration[]> {
  const read = new OptionReader("moduleTopics() options", options);
  read.skip(...MODULE_OPTIONS);
  read.finish();
  const { server, proxy } = partOptionsOf(options);
  return [...(server === undefined ? [] : await serverTopics(module, server)), ...clientTopics(proxy)];
}

/**
 * Returns the topics and subscriptions that `new PulsarServer()` with these options needs for an application's handlers.
 * Creates no provider and opens no connection. The server of `PulsarModule` also needs retry topics, so use
 * {@link moduleTopics} for it.
 *
 * @param module the application's root module
 * @throws InvalidConfigurationError listing every invalid option
 */
export async function serverTopics(
  module: Type | DynamicModule,
  options: Omit<PulsarServerOptions<string | AnyDefinition>, "client">,
): Promise<TopicDeclaration[]> {
  const complete = { ...options, client };
  const server = new PulsarServer(complete);
  // Nest logs to the standard output, where the list is usually printed.
  const logger = GlobalLogger.current();
  try {
    const explorer = new ListenerMetadataExplorer(new MetadataScanner());
    for (const { prototype } of await controllersOf(module)) {
      for (const { patterns, transport, isEventHandler, extras } of explorer.explore(Object.create(prototype))) {
        if (transport !== undefined && transport !== server.transportId) continue;
        for (const pattern of patterns) server.addHandler(pattern, async () => {}, isEventHandler, extras);
      }
    }
    const plans = internalsOf(server)?.plan() ?? [];
    const resolved = resolveServerOptions(complete);
    warnOfPatterns(plans, { warn: (message: string) => process.emitWarning(message) });
    return [...handlerTopicsOf(plans, resolved), ...controlTopicsOf(plans, resolved)];
  } finally {
    Logger.overrideLogger(logger);
    await server.close();
  }
}

/**
 * Returns the topics and subscriptions that a `PulsarClientProxy` with these options needs: its `replyTopic`, and those
 * in `producers` and `declareTopics`. Opens no connection.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function clientTopics(
  options: Omit<PulsarClientProxyOptions<string | AnyDefinition>, "client">,
): TopicDeclaration[] {
  return clientTopicsOf(resolveProxyOptions({ ...options, client }));
}

async function controllersOf(module: Type | DynamicModule): Promise<{ readonly prototype: object }[]> {
  const app = await NestFactory.createApplicationContext(module, {
    preview: true,
    abortOnError: false,
    logger: false,
  });
  const wrappers = [...app.get(ModulesContainer).values()].flatMap(({ controllers }) => [...controllers.values()]);
  await app.close();
  return wrappers.flatMap(({ metatype }) => metatype ?? []);
}
