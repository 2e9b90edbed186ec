import { defineConfig } from "vitest/config";
import { checkRequirements, isStrict } from "./src/requirements/check-requirements.ts";

/** Tests that start Apache Pulsar. Without Java or Maven they are skipped, or fail with PULSEWIRE_STRICT=1. */
export default defineConfig(async () => {
  const { problems } = isStrict() ? { problems: [] } : await checkRequirements();
  return {
    test: {
      include: [problems.length === 0 ? "test/real/*.test.ts" : "test/real/missing/*.test.ts"],
      provide: { missing: problems.join(" ") },
      maxWorkers: 2,
      testTimeout: 180_000,
      hookTimeout: 1_200_000,
    },
  };
});
