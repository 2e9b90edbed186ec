import { letClusterWorkerExit } from "@pulsewire/protocol/internal";

type Shutdown = () => Promise<void>;

/** Under `npm start`, one Ctrl-C can arrive twice: from the terminal and from npm. */
const REPEAT_MS = 500;
/** Lets a process without other open handles exit normally. */
const EXIT_MS = 250;

/** All servers share one SIGINT listener, so that the process ends after the last of them. */
const beforeInterrupt: Set<Shutdown> = new Set();
let interruptedAt: number | undefined;

/**
 * Runs the shutdown on these signals, and returns a function that stops listening.
 *
 * @param signals by default SIGTERM, and a SIGINT that would otherwise end the process
 */
export function onSignals(signals: readonly string[] | undefined, shutdown: Shutdown): () => void {
  const names = signals ?? ["SIGTERM"];
  const onSignal = (): void => void shutdown().then(letClusterWorkerExit);
  for (const name of names) process.on(name, onSignal);
  if (signals === undefined) beforeInterrupt.add(shutdown);
  updateListener();
  return () => {
    for (const name of names) process.off(name, onSignal);
    beforeInterrupt.delete(shutdown);
    updateListener();
  };
}

function updateListener(): void {
  if (beforeInterrupt.size === 0) process.off("SIGINT", onInterrupt);
  // First, because a `once` listener can no longer be counted after it has run.
  else if (!process.listeners("SIGINT").includes(onInterrupt)) process.prependListener("SIGINT", onInterrupt);
}

function onInterrupt(): void {
  if (process.listenerCount("SIGINT") > 1 + countExitHooks()) {
    // The application handles SIGINT. Some libraries only do so if they see no other listener.
    process.off("SIGINT", onInterrupt);
    process.nextTick(updateListener);
  } else if (interruptedAt === undefined) {
    interruptedAt = performance.now();
    const shutdowns = [...beforeInterrupt].map((shutdown) => shutdown());
    void Promise.all(shutdowns).then(() => setTimeout(endProcess, EXIT_MS).unref());
  } else if (performance.now() - interruptedAt > REPEAT_MS) endProcess();
}

/** Many packages load signal-exit, whose listeners would end the process at once. Versions 3 and 4 each count theirs. */
function countExitHooks(): number {
  const emitters = [
    Reflect.get(process, "__signal_exit_emitter__"),
    Reflect.get(globalThis, Symbol.for("signal-exit emitter")),
  ] as ({ readonly count?: number } | undefined)[];
  return emitters.reduce((sum, emitter) => sum + (emitter?.count ?? 0), 0);
}

function endProcess(): void {
  process.off("SIGINT", onInterrupt);
  process.kill(process.pid, "SIGINT");
  // A container's first process survives a signal that it does not handle.
  process.exit(130);
}
