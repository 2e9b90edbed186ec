import type { DynamicModule, InjectionToken, OptionalFactoryDependency, Provider, Type } from "@nestjs/common";
import type { PulsarConnection } from "../connection.ts";

/** A provider for the `useClass` and `useExisting` options of `PulsarModule.forRootAsync`. */
export interface PulsarConnectionFactory {
  /** Returns client options, or an existing client that you are responsible for closing. */
  createPulsarConnection(): PulsarConnection | Promise<PulsarConnection>;
}

interface ByFactory {
  /** Providers to pass to the factory. */
  readonly inject?: (InjectionToken | OptionalFactoryDependency)[] | undefined;
  /** Returns client options, or an existing client that you are responsible for closing. */
  // biome-ignore lint/suspicious/noExplicitAny: the types depend on the tokens, as in Nest's own factories.
  readonly useFactory: (...dependencies: any[]) => PulsarConnection | Promise<PulsarConnection>;
}

interface ByClass {
  /** A factory class to instantiate for this connection. */
  readonly useClass: Type<PulsarConnectionFactory>;
}

interface ByProvider {
  /** Token of a factory provided by an imported module. */
  readonly useExisting: InjectionToken<PulsarConnectionFactory>;
}

/** Options for `PulsarModule.forRootAsync`. */
export type PulsarModuleAsyncOptions = {
  /** Connection name, if the application has several. */
  readonly connection?: string | undefined;
  /**
   * Milliseconds to keep serving HTTP after the readiness check starts failing, so that load balancers can react.
   * Handlers stop taking messages at once. Default 0.
   */
  readonly lameDuckMs?: number | undefined;
  /** Modules that export the injected providers. */
  readonly imports?: DynamicModule["imports"];
} & (ByFactory | ByClass | ByProvider);

export interface ConnectionSource extends ByFactory {
  readonly inject: (InjectionToken | OptionalFactoryDependency)[];
  /** Injected providers that no imported module supplies. */
  readonly providers: readonly Provider[];
}

/** Normalizes `useFactory`, `useClass` and `useExisting`. */
export function sourceOf(options: PulsarModuleAsyncOptions): ConnectionSource {
  if ("useFactory" in options) return { providers: [], inject: options.inject ?? [], useFactory: options.useFactory };
  const useFactory = (
    factory: PulsarConnectionFactory,
  ): ReturnType<PulsarConnectionFactory["createPulsarConnection"]> => factory.createPulsarConnection();
  if ("useClass" in options) return { providers: [options.useClass], inject: [options.useClass], useFactory };
  return { providers: [], inject: [options.useExisting], useFactory };
}
