// Saves what a process would write on exit, because Vitest kills its workers.
import module from "node:module";
import { afterAll } from "vitest";

afterAll(() => {
  // Node 20 has no compile cache.
  module.flushCompileCache?.();
  globalThis[Symbol.for("pulsewire.saveCoverage")]?.();
});
