import { Deadline, type WaitOptions, withTimeout } from "../deadline.ts";
import { LauncherError } from "../errors.ts";
import { type JavaCommand, JavaProcess } from "./java-process.ts";
import { fileSize, hasPortConflict, lastLines, readFrom } from "./log-file.ts";

export interface JavaServiceOptions {
  /** Display name, e.g. `broker 1`. */
  readonly name: string;
  readonly command: JavaCommand;
  /** Polled before the JVM starts. Describes the unmet condition, or returns undefined to proceed. */
  readonly preStartProbe?: (signal: AbortSignal) => Promise<string | undefined>;
  /** Describes the unmet condition, or returns undefined once ready. Must not throw while the service is starting. */
  readonly readinessProbe: (signal: AbortSignal) => Promise<string | undefined>;
  /** Called with the end of this start's log after each readiness probe. If it describes a fault, the JVM restarts. */
  readonly findFault?: (log: string) => string | undefined;
  /** Time allowed for a graceful stop before the JVM is killed. */
  readonly graceMs: number;
  readonly startTimeoutMs: number;
}

/** A starting service may accept a probe and never respond, so probes time out and are retried. */
const PROBE_TIMEOUT_MS = 5_000;
/** A fault that appears in this many starts in a row is unlikely to go away. */
const MAX_STARTS = 10;

type State =
  | { readonly kind: "stopped" }
  | { readonly kind: "starting"; readonly process: JavaProcess | undefined }
  | { readonly kind: "running"; readonly process: JavaProcess }
  | { readonly kind: "stopping"; readonly process: JavaProcess };

/** A service that can be started, stopped and killed repeatedly, keeping its ports and data. */
export class JavaService {
  readonly name: string;
  readonly logFile: string;
  readonly #options: JavaServiceOptions;
  #state: State = { kind: "stopped" };
  /** Tail of the queue that serializes starts and stops. */
  #last: Promise<unknown> = Promise.resolve();
  /** Counts the calls of `kill`, so that a start can tell that it must not try again. */
  #kills = 0;

  constructor(options: JavaServiceOptions) {
    this.#options = options;
    this.name = options.name;
    this.logFile = options.command.logFile;
  }

  /** `running` means the readiness probe passed. A crashed service is `stopped`. */
  get state(): "stopped" | "starting" | "running" | "stopping" {
    return this.#state.kind;
  }

  /** The JVM's process id, or undefined if it isn't running. */
  get pid(): number | undefined {
    return this.#state.kind === "stopped" ? undefined : this.#state.process?.pid;
  }

  /** Starts the service if necessary and waits until it is ready. */
  async start(wait: WaitOptions = {}): Promise<void> {
    const deadline = new Deadline(`${this.name} startup`, wait, this.#options.startTimeoutMs);
    await this.#enqueue(async () => {
      const kills = this.#kills;
      for (let starts = 1; this.#state.kind !== "running"; starts++) {
        const fault = await this.#start(deadline);
        if (fault === undefined) return;
        if (this.#kills !== kills) throw new ServiceStartError(`${this.name} was killed during startup.`, false);
        const failure = `${this.name} failed in ${starts} starts: ${fault}. Log: ${this.logFile}`;
        if (deadline.isExpired) throw deadline.error(failure);
        if (starts === MAX_STARTS) throw new ServiceStartError(failure, false);
      }
    });
  }

  /** Stops the service gracefully if it is running. */
  async stop(): Promise<void> {
    await this.#enqueue(async () => {
      if (this.#state.kind !== "running") return;
      const { process } = this.#state;
      this.#state = { kind: "stopping", process };
      await process.stop(this.#options.graceMs);
      this.#state = { kind: "stopped" };
    });
  }

  /** Sends SIGKILL. A start in progress fails. */
  async kill(): Promise<void> {
    this.#kills += 1;
    if (this.#state.kind !== "stopped") await this.#state.process?.kill();
    await this.#enqueue(async () => {
      if (this.#state.kind === "running") await this.#state.process.kill();
      this.#state = { kind: "stopped" };
    });
  }

  /** Resolves when the service stops for any reason, or immediately if it isn't running. */
  async untilStopped(): Promise<void> {
    if (this.#state.kind === "running" || this.#state.kind === "stopping") await this.#state.process.untilExit();
  }

  async restart(wait: WaitOptions = {}): Promise<void> {
    await this.stop();
    await this.start(wait);
  }

  async #enqueue(operation: () => Promise<void>): Promise<void> {
    const before = this.#last;
    const turn = before.then(operation, operation);
    this.#last = turn.catch(() => undefined);
    await turn;
  }

  /** If the log shows a fault, kills the JVM and resolves with the fault's description. */
  async #start(deadline: Deadline): Promise<string | undefined> {
    deadline.check();
    const { command } = this.#options;
    const logStart = await fileSize(command.logFile);
    this.#state = { kind: "starting", process: undefined };
    try {
      await this.#waitForPreconditions(deadline);
      const process = await JavaProcess.start(command);
      this.#state = { kind: "starting", process };
      let fault: string | undefined;
      try {
        fault = await this.#waitUntilReady(process, deadline, logStart);
      } catch (error) {
        await process.kill();
        throw error;
      }
      if (fault !== undefined) {
        await process.kill();
        this.#state = { kind: "stopped" };
        return fault;
      }
      this.#state = { kind: "running", process };
      void process.exited.then(() => {
        if (this.#state.kind === "running" && this.#state.process === process) this.#state = { kind: "stopped" };
      });
      return undefined;
    } catch (error) {
      this.#state = { kind: "stopped" };
      throw error;
    }
  }

  async #waitForPreconditions(deadline: Deadline): Promise<void> {
    for (;;) {
      const blocker = await this.#options.preStartProbe?.(probeSignal(deadline));
      if (deadline.isExpired) throw deadline.error(`Was waiting for ${blocker ?? "nothing"}.`);
      if (blocker === undefined) return;
      await deadline.pause(50);
    }
  }

  /** Resolves early with a fault that the log shows, because such a service may take a minute to become ready. */
  async #waitUntilReady(process: JavaProcess, deadline: Deadline, logStart: number): Promise<string | undefined> {
    let missing: string | undefined = "its JVM to start";
    const logTail = async (): Promise<string> => await readFrom(this.logFile, logStart);
    const explain = (log: string): string =>
      `Was waiting for ${missing ?? "nothing"}. Log: ${this.logFile}\n${lastLines(log, 25)}`;
    for (;;) {
      if (process.exitStatus !== undefined) {
        const log = await logTail();
        const { code, signal } = process.exitStatus;
        const how = signal === null ? `exit code ${String(code)}` : signal;
        throw new ServiceStartError(
          `${this.name} exited during startup (${how}). ${explain(log)}`,
          hasPortConflict(log),
        );
      }
      if (deadline.isExpired) throw deadline.error(explain(await logTail()));
      missing = await this.#options.readinessProbe(probeSignal(deadline));
      const fault = this.#options.findFault?.(await logTail());
      if (missing === undefined || fault !== undefined) return fault;
      await Promise.race([process.exited, deadline.pause(50).catch(() => undefined)]);
    }
  }
}

function probeSignal(deadline: Deadline): AbortSignal {
  return withTimeout(deadline.signal, PROBE_TIMEOUT_MS);
}

/** A service exited before it was ready, or every start had a fault. */
export class ServiceStartError extends LauncherError {
  /** Whether the log shows a port conflict, in which case another port may work. */
  readonly isPortConflict: boolean;

  constructor(message: string, isPortConflict: boolean) {
    super("START_FAILED", message);
    this.name = "ServiceStartError";
    this.isPortConflict = isPortConflict;
  }
}
