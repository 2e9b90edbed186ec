import type { DynamicModule } from "@nestjs/common";
import { HttpAdapterHost, ModuleRef, ModulesContainer } from "@nestjs/core";
import type { PulsarClient } from "@pulsewire/client";
import { isRecord } from "@pulsewire/protocol/internal";
import { PulsarClientProxy } from "../client/pulsar-client-proxy.ts";
import { type OpenConnection, openConnection, type PulsarConnection } from "../connection.ts";
import { yieldProvider } from "../nest-patches/yield-provider.ts";
import { yieldToMocker } from "../nest-patches/yield-to-mocker.ts";
import { PulsarHandlers } from "../server/pulsar-handlers.ts";
import { ApplicationServers } from "./application-servers.ts";
import { ClientCloser } from "./client-closer.ts";
import {
  optionProviders,
  type PulsarModuleAsyncOptions,
  type PulsarModuleOptions,
  type ResolvedModuleOptions,
} from "./connection-options.ts";
import { PulsarHealthIndicator } from "./health-indicator.ts";
import { createModuleServer } from "./module-server.ts";
import { StreamCloser } from "./stream-closer.ts";
import { DEFAULT_CONNECTION, getPulsarClientToken, getPulsarProxyToken, getPulsarServerToken } from "./tokens.ts";

/**
 * Provides a connection's client, proxy and server globally. Separate from `PulsarModule` because Nest calls
 * `onModuleDestroy` on global modules last, which is too late for `ServerDrain`.
 */
// biome-ignore lint/complexity/noStaticOnlyClass: Nest modules must be classes.
export class PulsarConnectionModule {
  /** @param resolved the token under which the resolved options are exported */
  static register(
    options: PulsarModuleAsyncOptions<PulsarConnection | PulsarModuleOptions>,
    resolved: symbol,
  ): DynamicModule {
    const client = getPulsarClientToken(options.connection);
    const proxy = getPulsarProxyToken(options.connection);
    const server = getPulsarServerToken(options.connection);
    const isDefault = (options.connection ?? DEFAULT_CONNECTION) === DEFAULT_CONNECTION;
    const byClass = isDefault ? [{ provide: PulsarClientProxy, useExisting: proxy }] : [];
    yieldProvider(PulsarConnectionModule, PulsarClientProxy);
    const opened = Symbol("opened connection");
    return {
      module: PulsarConnectionModule,
      global: true,
      imports: options.imports ?? [],
      providers: [
        ...optionProviders(resolved, options),
        {
          provide: opened,
          useFactory: ({ client }: ResolvedModuleOptions) => openConnection(client),
          inject: [resolved],
        },
        { provide: client, useFactory: ({ client }: OpenConnection) => client, inject: [opened] },
        { provide: proxy, useFactory: createProxy, inject: [resolved, client] },
        ...byClass,
        {
          provide: server,
          useFactory: createModuleServer,
          inject: [resolved, client, ModulesContainer, HttpAdapterHost],
        },
        {
          provide: ClientCloser,
          useFactory: ({ client, isOwned }: OpenConnection, proxy: PulsarClientProxy) =>
            new ClientCloser(isOwned ? client : undefined, proxy),
          inject: [opened, proxy],
        },
        {
          provide: StreamCloser,
          useFactory: (host: HttpAdapterHost) => new StreamCloser(host),
          inject: [HttpAdapterHost],
        },
        {
          provide: PulsarHealthIndicator,
          useFactory: (module: ModuleRef, modules: ModulesContainer) =>
            new PulsarHealthIndicator(module, new ApplicationServers(modules)),
          inject: [ModuleRef, ModulesContainer],
        },
        { provide: PulsarHandlers, useFactory: handlersOf, inject: [ModulesContainer] },
      ],
      exports: [resolved, client, proxy, ...byClass, server, PulsarHealthIndicator, PulsarHandlers],
    };
  }
}

/** A test that never uses the proxy may have replaced the client with anything. */
function createProxy({ proxy, expectsProxy }: ResolvedModuleOptions, client: PulsarClient): PulsarClientProxy {
  const created = new PulsarClientProxy({ ...proxy, client: isRecord(client) ? client : ({} as PulsarClient) });
  return expectsProxy ? created : yieldToMocker(created);
}

function handlersOf(modules: ModulesContainer): PulsarHandlers {
  const servers = new ApplicationServers(modules);
  return new PulsarHandlers(() => servers.all.flatMap((server) => server.handlers.list()));
}
