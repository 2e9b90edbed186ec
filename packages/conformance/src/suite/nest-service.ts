import { type INestMicroservice, Module, type ModuleMetadata } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  PulsarClientProxy,
  type PulsarClientProxyOptions,
  PulsarServer,
  type PulsarServerOptions,
} from "@pulsewire/nestjs";
import type { BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";

/** A backoff that is short enough for tests. */
export const fastRetry = { minDelayMs: 100, maxDelayMs: 200 } as const;

export interface NestService {
  readonly app: INestMicroservice;
  readonly server: PulsarServer;
}

/** Starts a Nest microservice and closes it when the test ends. */
export async function startNestService(
  context: BehaviourContext<BehaviourBroker>,
  controllers: ModuleMetadata["controllers"],
  options: Partial<PulsarServerOptions> = {},
): Promise<NestService> {
  @Module({ controllers: controllers ?? [] })
  class ServiceModule {}

  const client = { serviceUrl: context.broker.serviceUrl };
  const server = new PulsarServer({ client, subscription: "service", retry: fastRetry, ...options });
  const app = await NestFactory.createMicroservice(ServiceModule, { strategy: server, logger: false });
  context.onEnd(() => app.close());
  await app.listen();
  return { app, server };
}

/** Creates a Nest client proxy and closes it when the test ends. */
export function connectNestClient(
  context: BehaviourContext<BehaviourBroker>,
  options: Partial<PulsarClientProxyOptions> = {},
): PulsarClientProxy {
  const proxy = new PulsarClientProxy({ client: { serviceUrl: context.broker.serviceUrl }, ...options });
  context.onEnd(() => proxy.close());
  return proxy;
}
