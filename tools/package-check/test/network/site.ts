import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, vi } from "vitest";
import { freePort, ShellCommand } from "../../src/shell.ts";
import { runNginx } from "./nginx.ts";
import { appFolder, buildPages } from "./pages.ts";

/** nginx in front of two Express servers, each in its own process. */
export class Site implements Disposable {
  url = "";
  http2Url = "";
  readonly #serviceUrl: string;
  readonly #folder = mkdtempSync(join(tmpdir(), "pulsewire-site-"));
  readonly #servers = new Map<number, ShellCommand>();
  #nginx: ShellCommand | undefined;

  constructor(serviceUrl: string) {
    this.#serviceUrl = serviceUrl;
  }

  get serverPorts(): readonly number[] {
    return [...this.#servers.keys()];
  }

  get accessLog(): string {
    return readFileSync(join(this.#folder, "app.log"), "utf8");
  }

  async start({ isSticky = true } = {}): Promise<void> {
    await buildPages(this.#folder);
    while (this.#servers.size < 2) await this.#startServer(await freePort());
    const [http1, http2] = await Promise.all([freePort(), freePort()]);
    this.url = `http://127.0.0.1:${http1}`;
    this.http2Url = `https://127.0.0.1:${http2}`;
    this.#nginx = await runNginx(this.#folder, { http1, http2 }, this.serverPorts, isSticky);
    await Promise.race([
      vi.waitFor(() => fetch(this.url, { method: "HEAD" }), 30_000),
      this.#nginx.result.then(({ output }) => expect.fail(`nginx exited:\n${output}`)),
    ]);
  }

  async restartServer(port: number, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const server = this.#servers.get(port);
    server?.interrupt(signal);
    const result = await server?.result;
    if (signal === "SIGTERM") expect(result?.code, result?.output).toBe(0);
    await this.#startServer(port);
  }

  /** Makes both servers refuse the tokens that the user has got so far. */
  async expireTokens(user: string): Promise<void> {
    for (const port of this.serverPorts) await fetch(`http://127.0.0.1:${port}/tokens/${user}`, { method: "DELETE" });
  }

  [Symbol.dispose](): void {
    for (const command of [this.#nginx, ...this.#servers.values()]) command?.[Symbol.dispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #startServer(port: number): Promise<void> {
    const settings = { NODE: process.execPath, SERVICE_URL: this.#serviceUrl, PORT: String(port), PAGES: this.#folder };
    const server = new ShellCommand('exec "$NODE" server.js', appFolder, settings);
    this.#servers.set(port, server);
    await server.waitFor("listening");
  }
}
