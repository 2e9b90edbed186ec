import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";

describe.each([
  ["ES modules", "module", "await import"],
  ["CommonJS", "commonjs", "require"],
])("the built client, as %s", (_, type, load) => {
  async function run(program: string, ...flags: string[]): Promise<string> {
    const args = [...flags, `--input-type=${type}`, "--eval", program];
    return (await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })).stdout.trim();
  }

  it("loads HTTP, TLS, zlib and crypto only on demand", async () => {
    const loaded = (await run(`${load}("@pulsewire/client"); console.log(process.moduleLoadList.join());`)).split(",");
    expect(loaded).toContain("NativeModule events");
    expect(loaded.filter((name) => /^NativeModule (https?|tls|zlib|crypto)$/.test(name))).toEqual([]);
  });

  it("throws the main entry's error classes from another entry", async () => {
    const program = `const { InvalidConfigurationError } = ${load}("@pulsewire/client");
      const { OptionReader } = ${load}("@pulsewire/client/internal");
      try { new OptionReader("options", 1).finish(); } catch (error) { console.log(error instanceof InvalidConfigurationError); }`;
    expect(await run(program)).toBe("true");
  });

  it("names classes in stack traces, and maps the lines to the sources", async () => {
    const program = `const { PulsarClient } = ${load}("@pulsewire/client");
      try { new PulsarClient({ serviceUrl: "?" }); } catch (error) { console.log(error.stack); }`;
    expect(await run(program)).toMatch(/at new PulsarClient \(.*index\.js:/);
    expect(await run(program, "--enable-source-maps")).toMatch(/at new PulsarClient \(.*client.src.client\.ts:/);
  });
});
