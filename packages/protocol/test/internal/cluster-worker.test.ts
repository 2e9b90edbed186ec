import { expect, it, onTestFinished } from "vitest";
import { letClusterWorkerExit } from "../../src/internal/cli.ts";

it("does not throw on the versions of Node that lack process.getBuiltinModule()", () => {
  const original: unknown = Reflect.get(process, "getBuiltinModule");
  onTestFinished(() => void Reflect.set(process, "getBuiltinModule", original));
  Reflect.set(process, "getBuiltinModule", undefined);
  expect(letClusterWorkerExit).not.toThrow();
});
