import { inject, it } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    /** The missing prerequisites. */
    readonly missing: string;
  }
}

it.skip(`Apache Pulsar (skipped: ${inject("missing")})`, () => undefined);
