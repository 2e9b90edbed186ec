import { isStrict } from "@pulsewire/apache-pulsar";
import { type Browser, chromium } from "playwright-core";
import { findProgram } from "./find-program.ts";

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

const executablePath = process.env["PULSEWIRE_CHROMIUM"] || findProgram(...names);
const notFound = "Chromium not found: add it to PATH or set PULSEWIRE_CHROMIUM";

/** Returns a title suffix that says why a browser suite is skipped, or an empty string if it runs. */
export function skipNote(otherProblems: readonly string[] = []): string {
  const problems = executablePath === undefined ? [notFound, ...otherProblems] : otherProblems;
  return problems.length === 0 || isStrict() ? "" : ` (skipped: ${problems.join("; ")})`;
}

export async function openBrowser(flags: readonly string[] = []): Promise<Browser> {
  if (executablePath === undefined) throw new Error(notFound);
  return await chromium.launch({ executablePath, args: [...chromiumFlags, ...flags] });
}
