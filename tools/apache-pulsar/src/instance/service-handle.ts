import type { WaitOptions } from "../deadline.ts";
import type { JavaService } from "../process/java-service.ts";

/** A JVM that can be started, stopped and killed repeatedly, keeping its ports and data. */
export interface ServiceHandle {
  /** Display name, e.g. `broker 1`. */
  readonly name: string;
  /** Appended to across restarts. */
  readonly logFile: string;
  /** `running` means ready for use. A crashed service is `stopped`. */
  readonly state: "stopped" | "starting" | "running" | "stopping";
  /** The JVM's process id, or undefined if it isn't running. */
  readonly pid: number | undefined;
  /** Starts the service if necessary and waits until it is ready. `timeoutMs` defaults to 120,000. */
  start(options?: WaitOptions): Promise<void>;
  /** Stops the service gracefully if it is running. Kills it after 30 s (10 s for a bookie or ZooKeeper). */
  stop(): Promise<void>;
  /** Sends SIGKILL, even during startup. */
  kill(): Promise<void>;
  /** Resolves when the service stops for any reason, or immediately if it isn't running. */
  untilStopped(): Promise<void>;
  restart(options?: WaitOptions): Promise<void>;
}

export class Service implements ServiceHandle {
  readonly #service: JavaService;

  constructor(service: JavaService) {
    this.#service = service;
  }

  get name(): string {
    return this.#service.name;
  }

  get logFile(): string {
    return this.#service.logFile;
  }

  get state(): ServiceHandle["state"] {
    return this.#service.state;
  }

  get pid(): number | undefined {
    return this.#service.pid;
  }

  async start(options?: WaitOptions): Promise<void> {
    await this.#service.start(options);
  }

  async stop(): Promise<void> {
    await this.#service.stop();
  }

  async kill(): Promise<void> {
    await this.#service.kill();
  }

  async restart(options?: WaitOptions): Promise<void> {
    await this.#service.restart(options);
  }

  async untilStopped(): Promise<void> {
    await this.#service.untilStopped();
  }
}
