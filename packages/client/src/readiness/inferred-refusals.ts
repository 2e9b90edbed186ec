// FROZEN: infers whether refusals fail a health check that has no `countRefusals`. Released programs depend on this rule.
//
// Refusals count once the application has used a readiness probe, `checkRoutes`, `createCaller()` or the NestJS module's
// server. An application without those may use the health check as its readiness probe, and one refused message must
// not fail that on every instance.
import type { ReadinessRegister } from "./register.ts";

/** The mark is on the register, so that the ES module and CommonJS copies of this package share it. */
type Marked = ReadinessRegister & { isUsed?: boolean };

/** Records that the application has used one of the features above. Add no feature to that list. */
export function inferThatRefusalsCount(register: ReadinessRegister): void {
  (register as Marked).isUsed = true;
}

export function refusalsCountByDefault(register: ReadinessRegister): boolean {
  return (register as Marked).isUsed === true;
}
