import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { isStrict } from "@pulsewire/apache-pulsar";
import { type Browser, chromium } from "playwright-core";

const names = ["chromium", "chromium-browser", "google-chrome"];

/** Disables the GPU and background network traffic. */
const chromiumFlags = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

const executablePath = findChromium();
const notFound = "Chromium not found: add it to PATH or set PULSEWIRE_CHROMIUM";

/** Returns a title suffix that says why a browser suite is skipped, or an empty string if it runs. */
export function skipNote(otherProblems: readonly string[] = []): string {
  const problems = executablePath === undefined ? [notFound, ...otherProblems] : otherProblems;
  return problems.length === 0 || isStrict() ? "" : ` (skipped: ${problems.join("; ")})`;
}

export async function openBrowser(): Promise<Browser> {
  if (executablePath === undefined) throw new Error(notFound);
  return await chromium.launch({ executablePath, args: chromiumFlags });
}

/** Returns `PULSEWIRE_CHROMIUM` if set, or else a Chromium on PATH, if any. */
function findChromium(env: NodeJS.ProcessEnv = process.env): string | undefined {
  const given = env["PULSEWIRE_CHROMIUM"];
  if (given !== undefined && given !== "") return given;
  const folders = (env["PATH"] ?? "").split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
