import { type Regions, reservePort, type Standalone } from "@pulsewire/apache-pulsar";
import { PulsarClient } from "@pulsewire/client";
import { Database } from "../fleet/database.ts";
import { Instance } from "../fleet/instance.ts";
import { until } from "../fleet/until.ts";
import type { Row, Settings, Table } from "../services/contract.ts";
import { orders } from "../services/regions/definitions.ts";
import { type Call, Load, ROUTES } from "./load.ts";
import { Page } from "./page.ts";

/** Three seconds of load. */
const STEADY_CALLS = 150 * ROUTES.length;

/** Owns the services with a standby region, their load and their pages. */
export class Shop {
  readonly settings: Settings;
  readonly load: Load = new Load();
  readonly output: string[] = [];
  /** The keys of the orders that the standby has stored. */
  readonly inStandby: Set<string> = new Set();
  /** The second pauses while the tab is hidden. */
  readonly pages: Page[] = [];
  readonly #database = new Database();
  readonly #instances: Instance[] = [];
  readonly #auditor: PulsarClient;

  constructor({ east, west }: Regions) {
    const urls = { serviceUrl: east.serviceUrl, standbyUrl: west.serviceUrl };
    this.settings = { ...urls, databaseFile: this.#database.file, callTimeoutMs: 0 };
    this.#auditor = new PulsarClient({ serviceUrl: west.serviceUrl });
  }

  async start(): Promise<void> {
    await this.#auditor.createReader({
      topic: orders,
      startMessageId: "earliest",
      readerListener: ({ value }) => void this.inStandby.add(value?.key ?? ""),
    });
    const log = (line: string): void => void this.output.push(`${new Date().toISOString()} ${line}`);
    for (const [index, service] of (["express", "hybrid", "worker", "worker"] as const).entries()) {
      const own = { name: `${service}-${index}`, port: await reservePort() };
      this.#instances.push(new Instance(service, { ...this.settings, ...own }, log));
    }
    await this.#untilReady();
    const url = `http://127.0.0.1:${this.#instances[0]?.port}`;
    this.pages.push(new Page(`${url}/tasks`, false), new Page(`${url}/tasks`, true));
    this.load.start(url);
  }

  rows(table: Table, step: Row["step"] = "written"): Row[] {
    return this.#database.read().filter((row) => row.table === table && row.step === step);
  }

  switchTo({ serviceUrl }: Standalone): void {
    for (const instance of this.#instances) instance.writeLine(serviceUrl);
  }

  /** Resolves with a run of new calls that all succeeded, once every earlier call has ended. */
  async untilSteady(): Promise<Call[]> {
    const { calls } = this.load;
    let first = calls.length;
    await this.#untilReady();
    await this.until("all calls to succeed", () => {
      first = Math.max(first, calls.findLastIndex(({ isOk }) => isOk === false) + 1);
      const end = first + STEADY_CALLS;
      return calls.length >= end && calls.slice(0, end).every(({ endedAt }) => endedAt !== undefined);
    });
    return calls.slice(first, first + STEADY_CALLS);
  }

  /** Also rejects if a service has exited, or a page has failed. */
  until(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const check = (): boolean | Promise<boolean> => {
      for (const instance of this.#instances) instance.assertNotCrashed();
      for (const { error } of this.pages) if (error) throw new Error("a page failed", { cause: error });
      return isMet();
    };
    return until(what, check, 250);
  }

  async close(): Promise<void> {
    this.load.stop();
    for (const page of this.pages) page.close();
    await Promise.all([this.#auditor.close(), ...this.#instances.map((instance) => instance.stop("SIGKILL"))]);
    this.#database[Symbol.dispose]();
  }

  async #untilReady(): Promise<void> {
    for (const { name, port } of this.#instances) {
      const probe = (): Promise<Response> => fetch(`http://127.0.0.1:${port}/readyz`, { method: "HEAD" });
      await this.until(`${name} to be ready`, async () => (await probe().catch(() => undefined))?.ok === true);
    }
  }
}
