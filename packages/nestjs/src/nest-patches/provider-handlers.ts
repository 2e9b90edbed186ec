import { MetadataScanner } from "@nestjs/core";
import type { Server } from "@nestjs/microservices";
import { ListenerMetadataExplorer } from "@nestjs/microservices/listener-metadata-explorer.js";
import { modulesByServer } from "./watch-microservices.ts";

interface Wrapper {
  readonly instance?: unknown;
}

/** Returns the server's handlers that only a provider has. Nest looks for handlers in controllers alone. */
export function providerHandlersOf(server: Server): { readonly type: string; readonly method: string }[] {
  const modules = [...(modulesByServer.get(server)?.values() ?? [])];
  const explorer = new ListenerMetadataExplorer(new MetadataScanner());
  const handlersOf = (wrappers: ReadonlyMap<unknown, Wrapper>) =>
    [...wrappers.values()].flatMap(({ instance }) => {
      // Reads only the class, because some libraries provide objects that throw when a property is read.
      const prototype: object | null = typeof instance === "object" && instance && Object.getPrototypeOf(instance);
      if (!prototype) return [];
      return explorer.explore(Object.create(prototype)).map((handler) => ({ ...handler, prototype }));
    });
  const served = new Set(
    modules.flatMap(({ controllers }) => handlersOf(controllers)).map((each) => each.targetCallback),
  );
  return modules
    .flatMap(({ providers }) => handlersOf(providers))
    .filter(({ transport }) => transport === undefined || transport === server.transportId)
    .filter(({ targetCallback }) => !served.has(targetCallback))
    .map(({ prototype, methodKey }) => ({ type: prototype.constructor.name, method: methodKey }));
}
