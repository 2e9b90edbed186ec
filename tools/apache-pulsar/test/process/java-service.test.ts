import { chmod, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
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

describe.skipIf(process.platform === "win32")("a fault in the log of a start", () => {
  /** Each JVM logs its process id, and is then ready unless `blocker` is set. */
  async function createService(findFault: (log: string) => string | undefined, blocker?: string) {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-service-"));
    const [java, logFile] = [join(folder, "java"), join(folder, "log")];
    await writeFile(java, "#!/bin/sh\necho $$\nexec sleep 600\n", { mode: 0o755 });
    const pids = async () => (await readFile(logFile, "utf8")).trim().split("\n").map(Number);
    const service: JavaService = new JavaService({
      name: "a service",
      command: { java, jvmArgs: [], classPath: "", mainClass: "", args: [], folder, logFile },
      readinessProbe: async () => ((await pids()).at(-1) === service.pid ? blocker : "a line"),
      findFault: (log) => (log === "" ? undefined : findFault(log)),
      graceMs: 1_000,
      startTimeoutMs: 60_000,
    });
    onTestFinished(async () => {
      await service.kill();
      await rm(folder, { recursive: true });
    });
    return { service, pids };
  }

  it("restarts the JVM", async () => {
    const logs: string[] = [];
    const { service, pids } = await createService((log) => (logs.push(log) === 1 ? "a fault" : undefined));
    await service.start();
    const [first] = await pids();
    expect([...new Set(logs)]).toEqual([`${first}\n`, `${service.pid}\n`]);
    expect(service.state).toBe("running");
    expect(() => process.kill(Number(first), 0)).toThrow("ESRCH");
  });

  it("is named in the error if every start has it, without a wait for readiness", async () => {
    const { service } = await createService(() => "a fault", "something that never happens");
    await expect(service.start()).rejects.toThrow(`a service failed in 10 starts: a fault. Log: ${service.logFile}`);
    expect(service.state).toBe("stopped");
  });

  it("does not hide the caller's abort", async () => {
    const controller = new AbortController();
    const { service } = await createService(() => {
      controller.abort();
      return "a fault";
    });
    await expect(service.start({ signal: controller.signal })).rejects.toMatchObject({ code: "ABORTED" });
  });

  it("does not restart a service that was killed meanwhile", async () => {
    const { service, pids } = await createService(() => {
      void service.kill();
      return "a fault";
    });
    await expect(service.start()).rejects.toThrow("a service was killed during startup");
    expect(await pids()).toHaveLength(1);
  });
});
