import type { OnModuleDestroy } from "@nestjs/common";
import type { ModulesContainer } from "@nestjs/core";
import { ApplicationServers } from "./application-servers.ts";

/** Nest calls `onModuleDestroy` in order of distance from the root module (0), so -1 runs first. */
const BEFORE_THE_ROOT = -1;

/**
 * Drains handlers before the providers they use are destroyed. On a signal, and always in a hybrid application, Nest
 * closes microservices only after every `onModuleDestroy` and `beforeApplicationShutdown` hook.
 */
export class ServerDrain implements OnModuleDestroy {
  readonly #servers: ApplicationServers;

  constructor(modules: ModulesContainer) {
    this.#servers = new ApplicationServers(modules);
    for (const module of modules.values()) {
      if (module.providers.has(ServerDrain)) module.distance = BEFORE_THE_ROOT;
    }
  }

  async onModuleDestroy(): Promise<void> {
    this.#servers.close();
    await Promise.all(this.#servers.all.map((server) => server.drain()));
  }
}
