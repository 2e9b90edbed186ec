import type { HttpAdapterHost, ModulesContainer } from "@nestjs/core";
import { InvalidConfigurationError, type PulsarClient } from "@pulsewire/client";
import { PulsarServer } from "../server/pulsar-server.ts";
import type { ResolvedModuleOptions } from "./connection-options.ts";
import { warnOfIdleHandlers } from "./idle-handlers.ts";

/** Returns null without the `server` option. */
export function createModuleServer(
  { server: options }: ResolvedModuleOptions,
  client: PulsarClient,
  modules: ModulesContainer,
  host: HttpAdapterHost,
): PulsarServer | null {
  const server = options === undefined ? null : new PulsarServer({ ...options, client });
  warnOfIdleHandlers(server, modules, host);
  return server;
}

/** @throws InvalidConfigurationError if the module has no server */
export function requireServer(server: PulsarServer | null): PulsarServer {
  if (server) return server;
  const expected = 'an object such as { subscription: "billing" }, because PulsarModule.microservice() needs it';
  throw new InvalidConfigurationError("PulsarModule options", [{ option: "server", given: "nothing", expected }]);
}
