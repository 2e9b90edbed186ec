import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

const program = fileURLToPath(new URL("./start-up-process.mjs", import.meta.url));

interface StartUp {
  readonly listeningMs: number;
  readonly firstMessageMs: number;
  readonly idleRssMb: number;
}

/** Reports median time to listen, time to first message and idle memory, using a fresh process for each. */
export async function measureStart(rounds: number): Promise<string> {
  const results: StartUp[] = [];
  for (let round = 0; round < rounds; round++) results.push(await startOnce());
  const median = (figure: (each: StartUp) => number): string =>
    (results.map(figure).toSorted((a, b) => a - b)[results.length >> 1] ?? 0).toFixed(0);
  return [
    "### start",
    "",
    "| `EmbeddedBroker.start()`, ms | time to first message, ms | idle RSS, MB |",
    "| ---: | ---: | ---: |",
    `| ${median((each) => each.listeningMs)} | ${median((each) => each.firstMessageMs)} | ${median((each) => each.idleRssMb)} |`,
    "",
  ].join("\n");
}

async function startOnce(): Promise<StartUp> {
  const first = await runChild("first-message");
  const idle = await runChild("idle");
  return { ...first, idleRssMb: idle.idleRssMb };
}

async function runChild(what: string): Promise<StartUp> {
  const child = spawn(process.execPath, [program, what], { stdio: ["ignore", "inherit", "inherit", "ipc"] });
  const [answer] = (await once(child, "message")) as [StartUp];
  await once(child, "exit");
  return answer;
}
