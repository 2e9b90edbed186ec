// Utilities shared by the Pulsewire packages. Not a public API. Imports no Node module, so browsers can load it.
export * from "./backoff.ts";
export * from "./clock.ts";
export * from "./deferred.ts";
export * from "./logger.ts";
export * from "./timers.ts";
export * from "./typed-emitter.ts";
export * from "./until-aborted.ts";
export * from "./wait-for.ts";
