import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig } from "vitest/config";

const fromRoot = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Node loads the built workspace packages several times faster than Vite transforms them. */
export const server = { deps: { external: [/\/dist\/(esm|cjs)\//] } };

/** `npm test` leaves the tests with this tag to the full run. */
export const tags = [{ name: "slow" }];

/** These mock or reload modules, change process-wide state or measure the heap, so each gets a new process. */
const isolated = [
  "**/test/{hostile,scale,opentelemetry}/*.test.ts",
  "**/test/**/{avro,clock,crc32c,system-clock,timers}.test.ts",
  "**/test/**/{fake-timers,graceful-shutdown,many-clients,mutated-frames,several-addresses}.test.ts",
  // These expect a process warning, and a process emits only a limited number for each code.
  "**/test/{client,gateway,official-input,worker}.test.ts",
  "**/test/consumer/**/{dead-letters,listener,topics-consumer}.test.ts",
  "**/test/{internal/warn-once,options/mistakes,options/validators,schema/everyday-values}.test.ts",
];

/** Starts first, because vitest orders projects by name. Started last, it would finish long after the other files. */
const first = ["**/test/simulation/simulation.test.ts"];

/** The unit tests below the current directory. The other suites have their own configuration. */
export default defineConfig({
  test: {
    exclude: [
      ...configDefaults.exclude,
      "**/{.pulsewire,dist}/**",
      "**/test/{behaviours,end-to-end,interop,model,real,resilience,resources,scalable}/**",
      "tools/package-check/**",
    ],
    server,
    tags,
    setupFiles: fromRoot("scripts/test-seed.mjs"),
    // Many tests wait on sockets and child processes.
    maxWorkers: 3,
    testTimeout: 60_000,
    hookTimeout: 60_000,
    projects: [
      { extends: true, test: { name: "first", include: first } },
      {
        extends: true,
        test: { name: "unit", include: ["**/test/**/*.test.ts"], exclude: [...first, ...isolated], isolate: false },
      },
      { extends: true, test: { name: "isolated", include: isolated } },
    ],
  },
});
