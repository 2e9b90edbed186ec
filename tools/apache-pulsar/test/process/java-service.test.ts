import { chmod, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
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

it.skipIf(process.platform === "win32")("starts the JVM again if the log of that start calls for it", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-service-"));
  const [java, logFile] = [join(folder, "java"), join(folder, "log")];
  await writeFile(java, '#!/bin/sh\nif [ -s log ]; then echo "good $$"; else echo "bad $$"; fi\nexec sleep 600\n');
  await chmod(java, 0o755);
  const service: JavaService = new JavaService({
    name: "a service",
    command: { java, jvmArgs: [], classPath: "", mainClass: "", args: [], folder, logFile },
    readinessProbe: async () =>
      (await readFile(logFile, "utf8")).endsWith(` ${service.pid}\n`) ? undefined : "a line",
    needsRestart: (log) => log.includes("bad"),
    graceMs: 1_000,
    startTimeoutMs: 60_000,
  });
  try {
    await service.start();
    const [first, ...others] = (await readFile(logFile, "utf8")).trim().split("\n");
    expect(others).toEqual([`good ${service.pid}`]);
    expect(service.state).toBe("running");
    expect(() => process.kill(Number(first?.replace("bad ", "")), 0)).toThrow("ESRCH");
  } finally {
    await service.kill();
    await rm(folder, { recursive: true });
  }
});
