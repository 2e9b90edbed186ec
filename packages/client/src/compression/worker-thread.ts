import { join } from "node:path";
import type { MessagePort, Worker } from "node:worker_threads";
import { clearTimeout, monotonicNow, setTimeout } from "@pulsewire/protocol/internal";
import { directory, workerThreads } from "../util/on-demand.cjs";
import type { CompressionJob, CompressionResult } from "./job.ts";

/** Starting a worker takes longer than most jobs, but an idle one holds on to its memory. */
const IDLE_MS = 2000;

/** In a bundle, the worker never starts. But the cause may also be temporary, such as a lack of file descriptors. */
const START_RETRY_MS = 600_000;

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  hasStarted: boolean;
  idleTimer?: ReturnType<typeof setTimeout>;
  job?: { readonly id: number; readonly respond: (result: CompressionResult) => void };
}

let thread: Thread | undefined;
let startFailedAtMs = Number.NEGATIVE_INFINITY;

export function isWorkerAvailable(): boolean {
  return monotonicNow() - startFailedAtMs >= START_RETRY_MS;
}

/**
 * Sends a job to the worker thread, which must be idle. If the thread dies, the result has no output.
 *
 * @returns a function to call when the job has its result or is cancelled
 */
export function postToWorker(job: CompressionJob, respond: (result: CompressionResult) => void): () => void {
  const current = thread ?? start();
  thread = current;
  clearTimeout(current.idleTimer);
  let isRunning = true;
  current.job = {
    id: job.id,
    respond: (result) => {
      if (result.id === job.id) isRunning = false;
      respond(result);
    },
  };
  current.worker.ref();
  current.port.postMessage(job, [job.input.buffer]);
  return () => {
    delete current.job;
    current.worker.unref();
    // The codecs are synchronous, so only ending the thread interrupts them.
    if (isRunning) stop(current);
    else current.idleTimer = setTimeout(() => stop(current), IDLE_MS).unref();
  };
}

function start(): Thread {
  const threads = workerThreads();
  // Node posts its own messages on the default channel, for example under `node --watch`.
  const { port1: port, port2 } = new threads.MessageChannel();
  // The application's options may preload instrumentation, or be invalid for a worker.
  const options = { execArgv: [], env: { ...process.env, NODE_OPTIONS: "" }, workerData: port2, transferList: [port2] };
  let worker: Worker;
  try {
    worker = new threads.Worker(join(directory(), "..", "compression", "pulsewire-worker.js"), options);
  } catch (error) {
    startFailedAtMs = monotonicNow();
    port.close();
    throw error;
  }
  const started: Thread = { worker, port, hasStarted: false };
  port.on("message", (message: CompressionResult | "started") => {
    if (message === "started") started.hasStarted = true;
    else started.job?.respond(message);
  });
  port.unref();
  // An error is followed by the exit event.
  worker.on("error", () => {});
  worker.on("exit", () => {
    if (thread !== started) return;
    // This event can overtake the worker's first message.
    if (!started.hasStarted && threads.receiveMessageOnPort(port) === undefined) startFailedAtMs = monotonicNow();
    stop(started);
    started.job?.respond({ id: started.job.id });
  });
  return started;
}

function stop(stopped: Thread): void {
  if (thread === stopped) thread = undefined;
  stopped.port.close();
  void stopped.worker.terminate();
}
