import type { DynamicModule, FactoryProvider, Provider } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import type { ProducerOptions, PulsarClient, ReaderOptions, TableViewOptions } from "@pulsewire/client";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import type { PulsarConnection } from "../connection.ts";
import { OptionReader } from "../option-reader.ts";
import { PulsarConnectionModule } from "./connection-module.ts";
import { type PulsarModuleAsyncOptions, sourceOf } from "./connection-options.ts";
import { FeatureCloser } from "./feature-closer.ts";
import { ServerDrain } from "./server-drain.ts";
import {
  DECLARED_TOPICS,
  getProducerToken,
  getPulsarClientToken,
  getReaderToken,
  getTableViewToken,
} from "./tokens.ts";

/** Options for `PulsarModule.forRoot`. */
export interface PulsarModuleOptions {
  /** Client options (at least `serviceUrl`), or an existing client that you are responsible for closing. */
  readonly client: PulsarConnection;
  /** Connection name, if the application has several. */
  readonly connection?: string | undefined;
  /**
   * Milliseconds to keep serving HTTP after the readiness check starts failing, so that load balancers can react.
   * Handlers stop taking messages at once. Default 0.
   */
  readonly lameDuckMs?: number | undefined;
}

/** An injectable producer, reader or table view, identified by its `topic`. */
export type PulsarFeature<Topic = string> =
  // biome-ignore lint/suspicious/noExplicitAny: one array can mix value types.
  | { readonly producer: ProducerOptions<any, Topic> }
  // biome-ignore lint/suspicious/noExplicitAny: likewise.
  | { readonly reader: ReaderOptions<any, Topic> & { readonly topic: Topic } }
  // biome-ignore lint/suspicious/noExplicitAny: likewise.
  | { readonly tableView: TableViewOptions<any, Topic> };

/**
 * Provides clients, producers, readers and table views. On shutdown, drains `PulsarServer` handlers before closing
 * them.
 */
// biome-ignore lint/complexity/noStaticOnlyClass: Nest modules must be classes.
export class PulsarModule {
  /** Registers a global connection. Import it in the root module, once per connection. */
  static forRoot({ client, connection, lameDuckMs }: PulsarModuleOptions): DynamicModule {
    return root({ connection, lameDuckMs, useFactory: () => client });
  }

  /** Like {@link forRoot}, with options resolved from other providers. */
  static forRootAsync(options: PulsarModuleAsyncOptions): DynamicModule {
    return root(options);
  }

  /** Registers producers, readers and table views for one module. Startup fails if any cannot be created. */
  static forFeature(features: readonly PulsarFeature<string | TopicDefinition>[], connection?: string): DynamicModule {
    const providers = features.map((feature) => provide(feature, connection));
    const closer: Provider = {
      provide: FeatureCloser,
      useFactory: (...created: readonly AsyncDisposable[]) => new FeatureCloser(created),
      inject: providers.map((feature) => feature.provide),
    };
    return { module: PulsarModule, providers: [...providers, closer], exports: providers };
  }
}

function root(options: PulsarModuleAsyncOptions): DynamicModule {
  const read = new OptionReader("PulsarModule options", { lameDuckMs: options.lameDuckMs });
  const lameDuckMs = read.int32("lameDuckMs", 0, 0);
  read.finish();
  return {
    module: PulsarModule,
    imports: [PulsarConnectionModule.register(options.connection, options.imports, sourceOf(options))],
    providers: [
      {
        provide: ServerDrain,
        useFactory: (modules: ModulesContainer) => new ServerDrain(modules, lameDuckMs),
        inject: [ModulesContainer],
      },
    ],
  };
}

function provide(feature: PulsarFeature<string | TopicDefinition>, connection: string | undefined): FactoryProvider {
  const [provide, create] = factoryFor(feature, connection);
  const inject = [getPulsarClientToken(connection), { token: DECLARED_TOPICS, optional: true }];
  return { provide, useFactory: create, inject };
}

function factoryFor(
  feature: PulsarFeature<string | TopicDefinition>,
  connection: string | undefined,
): readonly [token: symbol, create: (client: PulsarClient) => Promise<unknown>] {
  if ("producer" in feature) {
    const { producer } = feature;
    return [getProducerToken(producer.topic, connection), (client) => client.createProducer(producer)];
  }
  if ("reader" in feature) {
    const { reader } = feature;
    return [getReaderToken(reader.topic, connection), (client) => client.createReader(reader)];
  }
  const { tableView } = feature;
  return [getTableViewToken(tableView.topic, connection), (client) => client.createTableView(tableView)];
}
