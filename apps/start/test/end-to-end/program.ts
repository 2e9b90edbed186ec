import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

/** How a program ended, and all it printed. */
export interface End {
  readonly code: number | null;
  readonly output: string;
}

/** One of the apps as its user runs it: a process. */
export class Program {
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #output = "";
  #onOutput: (() => void) | undefined;

  /** @param file the built program, below `apps` */
  constructor(file: string, env: NodeJS.ProcessEnv, args: readonly string[] = []) {
    const main = fileURLToPath(new URL(`../../../${file}`, import.meta.url));
    this.#child = spawn(process.execPath, [main, ...args], { env: { ...process.env, ...env } });
    this.#ended = once(this.#child, "close");
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text: string) => {
        this.#output += text;
        this.#onOutput?.();
      });
    }
  }

  /** What `npm start` runs after the build. */
  static start(env: NodeJS.ProcessEnv, args: readonly string[] = []): Program {
    return new Program("start/dist/esm/main.js", env, args);
  }

  /** Resolves with what was found when it was printed; rejects when the program ends before. */
  async prints(text: string | RegExp): Promise<string> {
    const seen = new Promise<string>((resolve) => {
      this.#onOutput = () => {
        const [found] = this.#output.match(typeof text === "string" ? literally(text) : text) ?? [];
        if (found !== undefined) resolve(found);
      };
      this.#onOutput();
    });
    const early = this.#ended.then(() => {
      throw new Error(`it ended without printing ${String(text)}:\n${this.#output}`);
    });
    return Promise.race([seen, early]);
  }

  async ends(): Promise<End> {
    await this.#ended;
    return { code: this.#child.exitCode, output: this.#output };
  }

  /** Ctrl-C. Resolves with how it ended. */
  async stop(): Promise<End> {
    this.#child.kill("SIGINT");
    return await this.ends();
  }
}

function literally(text: string): RegExp {
  return new RegExp(text.replace(/[^\w\s]/gu, "\\$&"));
}
