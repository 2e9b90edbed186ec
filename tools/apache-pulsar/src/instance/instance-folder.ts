import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { guardFolder, unguardFolder } from "../process/watchdog.ts";

/** An instance's directory, either temporary or supplied by the user. */
export class InstanceFolder {
  readonly path: string;
  /** Whether the directory survives `close()`. */
  readonly isKept: boolean;

  private constructor(path: string, isKept: boolean) {
    this.path = path;
    this.isKept = isKept;
  }

  /** Creates the directory. A temporary one is removed even if this process crashes. */
  static async open(dir: string | undefined, keep: boolean): Promise<InstanceFolder> {
    if (dir !== undefined) {
      await mkdir(dir, { recursive: true });
      return new InstanceFolder(resolve(dir), true);
    }
    const path = await mkdtemp(join(await realpath(tmpdir()), "pulsewire-pulsar-"));
    if (!keep) guardFolder(path);
    return new InstanceFolder(path, keep);
  }

  /** Reads the state saved by a previous run, if any. */
  async readState(): Promise<unknown> {
    try {
      return JSON.parse(await readFile(this.#stateFile, "utf8")) as unknown;
    } catch {
      return undefined;
    }
  }

  async writeState(saved: unknown): Promise<void> {
    await writeFile(this.#stateFile, `${JSON.stringify(saved, undefined, 2)}\n`, { mode: 0o600 });
  }

  /** Removes data left by a failed start. */
  async clearData(): Promise<void> {
    await rm(join(this.path, "data"), { recursive: true, force: true });
  }

  /** Keeps a temporary directory so that its logs can be inspected. */
  preserve(): void {
    unguardFolder(this.path);
  }

  async close(): Promise<void> {
    if (this.isKept) return;
    await rm(this.path, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
    unguardFolder(this.path);
  }

  get #stateFile(): string {
    return join(this.path, "instance.json");
  }
}
