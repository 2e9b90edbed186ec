import { Logger } from "@nestjs/common";
import { NestMicroservice } from "@nestjs/microservices";
import { ignoredOptionsAdvice } from "../migration/options.ts";
import { internalsOf } from "../server/server-internals.ts";

/** The members of Nest 11 and 12 that are used here. */
interface Microservice {
  readonly serverInstance?: object;
  readonly microserviceConfig?: { readonly options?: object };
  createServer: (this: Microservice, ...args: never[]) => void;
}

/**
 * Warns about an `options` object beside a `PulsarServer` strategy. Nest's types accept it, but Nest never passes it to
 * the server. Call once, before any microservice is created.
 */
export function watchMicroservices(): void {
  const prototype = NestMicroservice.prototype as unknown as Microservice;
  const { createServer } = prototype;
  prototype.createServer = function (...args) {
    createServer.apply(this, args);
    if (internalsOf(this.serverInstance ?? {}) === undefined) return;
    const advice = ignoredOptionsAdvice(this.microserviceConfig?.options);
    if (advice !== undefined) new Logger("PulsarServer").warn(advice);
  };
}
