import { Logger } from "@nestjs/common";
import type { HttpAdapterHost } from "@nestjs/core";
import { InvalidConfigurationError, type PulsarClient } from "@pulsewire/client";
import { modulesByServer } from "../nest-patches/watch-microservices.ts";
import { PulsarServer } from "../server/pulsar-server.ts";
import type { ResolvedModuleOptions } from "./connection-options.ts";

const NOT_CONNECTED =
  "no handler gets messages: call app.connectMicroservice(PulsarModule.microservice()) and app.startAllMicroservices() before app.listen()";

/** Returns null without the `server` option. */
export function createModuleServer(
  { server: options }: ResolvedModuleOptions,
  client: PulsarClient,
  host: HttpAdapterHost,
): PulsarServer | null {
  if (options === undefined) return null;
  const server = new PulsarServer({ ...options, client });
  host.listen$.subscribe(() => {
    if (!modulesByServer.has(server)) new Logger("PulsarModule").warn(NOT_CONNECTED);
  });
  return server;
}

/** @throws InvalidConfigurationError if the module has no server */
export function requireServer(server: PulsarServer | null): PulsarServer {
  if (server) return server;
  const expected = 'set to use PulsarModule.microservice(), as in server: { subscription: "billing" }';
  throw new InvalidConfigurationError("PulsarModule options", [{ option: "server", given: "nothing", expected }]);
}
