import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { JavaService } from "../../src/process/java-service.ts";

// A service may accept a connection and never respond. That must not block startup.
it.skipIf(process.platform === "win32")(
  "retries a pre-start check that hangs",
  async () => {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-service-"));
    const java = join(folder, "java");
    await writeFile(java, "#!/bin/sh\nexec sleep 600\n");
    await chmod(java, 0o755);
    let probes = 0;
    const service = new JavaService({
      name: "a service",
      command: { java, jvmArgs: [], classPath: "", mainClass: "", args: [], folder, logFile: join(folder, "log") },
      preStartProbe: async (signal) => {
        probes += 1;
        if (probes > 1) return undefined;
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
        return "an answer";
      },
      readinessProbe: async () => undefined,
      graceMs: 1_000,
      startTimeoutMs: 60_000,
    });
    try {
      await service.start();
      expect(service.state).toBe("running");
      expect(probes).toBe(2);
    } finally {
      await service.kill();
      await rm(folder, { recursive: true });
    }
  },
  90_000,
);
