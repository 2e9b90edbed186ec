// Sends requests to NestJS services. A separate entry point, so that other programs do not load it.

export { type Caller, createCaller } from "./caller.ts";
export type { CallerOptions, RequestCallOptions } from "./caller-options.ts";
export { RequestFailedError } from "./request-failed-error.ts";
