import { spawn } from "node:child_process";
import { once } from "node:events";
import { Controller, type INestMicroservice, Module, type ModuleMetadata, type Type } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import {
  PulsarClientProxy,
  type PulsarClientProxyOptions,
  PulsarRequest,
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

/** Runs a service in a child process, passing it the service URL and the topic. Kills it when the test ends. */
export function spawnNestService(context: BehaviourContext<BehaviourBroker>, program: string) {
  const args = [program, context.broker.serviceUrl, context.topic];
  const service = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(service, "close");
  context.onEnd(async () => {
    service.kill("SIGKILL");
    await ended;
  });
  return { service, ended };
}

/** Returns a controller that replies to each number with its square. */
export function squaresController(topic: string): Type {
  @Controller()
  class Squares {
    @PulsarRequest(topic)
    square(@Payload() value: number): number {
      return value * value;
    }
  }
  return Squares;
}
