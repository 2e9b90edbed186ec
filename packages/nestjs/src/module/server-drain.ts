import type { OnModuleDestroy } from "@nestjs/common";
import type { ModulesContainer } from "@nestjs/core";
import { destroyFirst } from "../nest-patches/destroy-order.ts";
import { ApplicationServers } from "./application-servers.ts";

/**
 * Drains handlers before the providers they use are destroyed. On a signal, and always in a hybrid application, Nest
 * closes microservices only after every `onModuleDestroy` and `beforeApplicationShutdown` hook.
 */
export class ServerDrain implements OnModuleDestroy {
  readonly #servers: ApplicationServers;

  constructor(modules: ModulesContainer) {
    this.#servers = new ApplicationServers(modules);
    destroyFirst(modules, ServerDrain);
  }

  async onModuleDestroy(): Promise<void> {
    this.#servers.close();
    await Promise.all(this.#servers.all.map((server) => server.drain()));
  }
}
