// Utilities shared by the Pulsewire packages. Not a public API. Imports no Node module, so browsers can load it.

export * from "../avro/index.ts";
export * from "../topic/naming.ts";
export * from "../topic/scalable-names.ts";
export * from "./any-signal.ts";
export * from "./backoff.ts";
export * from "./call-options.ts";
export * from "./cli.ts";
export * from "./clock.ts";
export * from "./corked-socket.ts";
export * from "./deferred.ts";
export * from "./is-promise.ts";
export * from "./json.ts";
export * from "./linked-queue.ts";
export * from "./logger.ts";
export * from "./manual-clock.ts";
export * from "./nearest-name.ts";
export * from "./on-abort.ts";
export * from "./option-problems.ts";
export * from "./option-reader.ts";
export * from "./pem.ts";
export * from "./printing.ts";
export * from "./reason-of.ts";
export * from "./timers.ts";
export * from "./typed-emitter.ts";
export * from "./until-aborted.ts";
export * from "./wait-for.ts";
