import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Deadline } from "../../src/deadline.ts";
import { findJava, majorJavaVersion, parseJavaVersion } from "../../src/requirements/find-java.ts";

describe("Java version", () => {
  it.each([
    ['openjdk version "17.0.15" 2025-04-15', "17.0.15", 17],
    ['java version "1.8.0_402"', "1.8.0_402", 8],
    ['openjdk version "21" 2023-09-19', "21", 21],
    ['openjdk version "23-ea" 2024-09-17', "23-ea", 23],
    ['Picked up JAVA_TOOL_OPTIONS: -Xmx1g\nopenjdk version "11.0.2"', "11.0.2", 11],
  ])("is read from %j", (output, version, major) => {
    expect(parseJavaVersion(output)).toBe(version);
    expect(majorJavaVersion(version)).toBe(major);
  });

  it("is undefined for unrecognised output", () => {
    expect(parseJavaVersion("command not found")).toBeUndefined();
  });
});

describe.skipIf(process.platform === "win32")("findJava", () => {
  let root: string;
  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), "java-home-"));
    vi.stubEnv("PATH", join(root, "path", "bin"));
  });
  afterEach(async () => {
    vi.unstubAllEnvs();
    await rm(root, { recursive: true, force: true });
  });

  const fakeJava = async (home: string, text: string): Promise<string> => {
    const file = join(root, home, "bin", "java");
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, `#!/bin/sh\necho '${text}' >&2\n`);
    await chmod(file, 0o755);
    return file;
  };
  const find = async (): Promise<unknown> => {
    const deadline = new Deadline("the test", {}, 10_000);
    return await findJava(deadline, { JAVA_HOME: join(root, "home") }).catch((error: unknown) => error);
  };

  it("prefers JAVA_HOME", async () => {
    const file = await fakeJava("home", 'openjdk version "25.0.3" 2026-04-21 LTS');
    await fakeJava("path", 'openjdk version "26"');
    expect(await find()).toMatchObject({ file, version: "25.0.3" });
  });

  it("uses PATH if JAVA_HOME is too old", async () => {
    await fakeJava("home", 'openjdk version "21.0.1"');
    await fakeJava("path", 'openjdk version "25"');
    expect(await find()).toMatchObject({ file: "java", version: "25" });
  });

  it("rejects an old Java and reports its version and path", async () => {
    const file = await fakeJava("home", 'java version "1.8.0_402"');
    expect(await find()).toMatchObject({ code: "REQUIREMENT_MISSING" });
    expect(String(await find())).toContain(`${file} (from JAVA_HOME) is 1.8.0_402`);
  });

  it("reports a JAVA_HOME without Java", async () => {
    expect(await find()).toMatchObject({ code: "REQUIREMENT_MISSING" });
    expect(String(await find())).toContain("(from JAVA_HOME) cannot be run");
  });

  it("includes the output when the version can't be parsed", async () => {
    await fakeJava("home", "this is no Java");
    expect(String(await find())).toContain("this is no Java");
  });
});
