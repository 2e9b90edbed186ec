// Node writes its compile cache on exit, but Vitest kills its workers. Node 20 has no such cache.
import module from "node:module";
import { afterAll } from "vitest";

afterAll(() => module.flushCompileCache?.());
