import type { ModulesContainer } from "@nestjs/core";
import { NestMicroservice } from "@nestjs/microservices";
import { internalsOf } from "../lifecycle/server-internals.ts";
import { serverLogger } from "../logger.ts";
import { ignoredOptionsAdvice } from "../migration/options.ts";

/** The members of Nest 11 and 12 that are used here. */
interface Microservice {
  readonly container?: { getModules(): ModulesContainer };
  readonly serverInstance?: object;
  readonly microserviceConfig?: { readonly options?: object };
  createServer: (this: Microservice, ...args: never[]) => void;
}

/** The modules of each `PulsarServer`'s application. */
export const modulesByServer: WeakMap<object, ModulesContainer | undefined> = new WeakMap();

/**
 * Records each server's modules, and warns about an `options` object beside a `PulsarServer` strategy. Nest's types accept it, but Nest never passes it to
 * the server. Call once, before any microservice is created.
 */
export function watchMicroservices(): void {
  const prototype = NestMicroservice.prototype as unknown as Microservice;
  const { createServer } = prototype;
  prototype.createServer = function (...args) {
    createServer.apply(this, args);
    if (internalsOf(this.serverInstance ?? {}) === undefined) return;
    modulesByServer.set(this.serverInstance ?? {}, this.container?.getModules());
    const advice = ignoredOptionsAdvice(this.microserviceConfig?.options);
    if (advice !== undefined) serverLogger.warn(advice);
  };
}
