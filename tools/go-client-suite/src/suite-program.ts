import { existsSync } from "node:fs";
import { chmod, cp, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { runToEnd } from "./run-to-end.ts";

const version = "v0.21.0";
const module = "github.com/apache/pulsar-client-go";

/** The compiled tests of the Go client. */
export interface SuiteProgram {
  readonly file: string;
  /** The working directory. The tests read files next to their sources. */
  readonly folder: string;
}

/** Downloads the Go client through the module proxy and compiles its tests, once per machine. */
export async function prepareSuite(log: (line: string) => void): Promise<SuiteProgram> {
  const cache = process.env["PULSEWIRE_CACHE"] || join(homedir(), ".cache", "pulsewire");
  const target = join(cache, `go-client-suite-${version}-patched-3`);
  if (!existsSync(target)) {
    log(`compiling the tests of ${module} ${version} in ${target} (once)`);
    await build(target);
  }
  const file = join(target, "suite.test");
  const folder = join(target, "source", "pulsar");
  return { file, folder };
}

async function build(target: string): Promise<void> {
  const staging = `${target}.${process.pid}`;
  await rm(staging, { recursive: true, force: true });
  await mkdir(staging, { recursive: true });
  const found: unknown = JSON.parse(
    await runToEnd("go", ["mod", "download", "-json", `${module}@${version}`], staging),
  );
  const source = join(staging, "source");
  await cp(folderOf(found), source, { recursive: true });
  await makeWritable(source);
  await avoidIdleSweep(source);
  await cancelBeforeSending(source);
  await seekPastLastSend(source);
  await runToEnd("go", ["test", "-c", "-o", join(staging, "suite.test"), "./pulsar"], source);
  await rm(target, { recursive: true, force: true });
  await rename(staging, target);
}

/**
 * TestAutoCloseIdleConnection reconnects after 6 s, just as its 2 s idle sweep runs, and the Go client treats a new
 * connection as idle. Reconnecting between two sweeps removes that race.
 */
async function avoidIdleSweep(source: string): Promise<void> {
  const file = join(source, "pulsar", "client_impl_test.go");
  await writeFile(file, (await readFile(file, "utf8")).replace("time.Sleep(6 *", "time.Sleep(7 *"));
}

/**
 * TestMemLimitContextCancel cancels a context while another goroutine sends with it. If the send starts first, the Go
 * client returns another error than the test expects, without contacting the broker.
 */
async function cancelBeforeSending(source: string): Promise<void> {
  const file = join(source, "pulsar", "producer_test.go");
  const goroutine = /func TestMemLimitContextCancel\(.*?go func\(\) \{/s;
  await writeFile(file, (await readFile(file, "utf8")).replace(goroutine, "$&\n<-ctx.Done()"));
}

/** TestReaderWithSeekByTime seeks to the present to skip its messages, but may still be in the last one's millisecond. */
async function seekPastLastSend(source: string): Promise<void> {
  const file = join(source, "pulsar", "reader_test.go");
  const seek = "reader.SeekByTime(time.Now())";
  await writeFile(file, (await readFile(file, "utf8")).replace(seek, `time.Sleep(2 * time.Millisecond)\n${seek}`));
}

function folderOf(download: unknown): string {
  if (typeof download === "object" && download !== null && "Dir" in download && typeof download.Dir === "string") {
    return download.Dir;
  }
  throw new Error(`go mod download did not name a folder: ${JSON.stringify(download)}`);
}

/** Go's module cache is read-only, and a copy keeps those permissions. */
async function makeWritable(folder: string): Promise<void> {
  await chmod(folder, 0o755);
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) await makeWritable(path);
    else await chmod(path, 0o644);
  }
}
