import type { ModulesContainer } from "@nestjs/core";
import { ServerConnections } from "@pulsewire/client/internal";

/** Global, because only the first copy of this package in a process watches the applications. */
const REQUESTS: unique symbol = Symbol.for("pulsewire.nestjs.httpRequests");

/** Finds the running HTTP requests of an application. Nest destroys their providers before it waits for them. */
export const HttpRequests = {
  of(modules: ModulesContainer & { [REQUESTS]?: ServerConnections }): ServerConnections {
    modules[REQUESTS] ??= new ServerConnections();
    return modules[REQUESTS];
  },
};
