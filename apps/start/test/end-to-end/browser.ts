import { findChromium } from "@pulsewire/package-check/chromium";
import { type Browser, chromium } from "playwright-core";

const executablePath = findChromium();

/** Empty if a browser is available. */
export const browserProblems: readonly string[] =
  executablePath === undefined ? ["Chromium not found: add it to PATH or set PULSEWIRE_CHROMIUM"] : [];

/** In strict mode, a missing tool fails a test instead of skipping it. */
export const isStrict: boolean = !["", "0"].includes(process.env["PULSEWIRE_STRICT"] ?? "");

export async function openBrowser(): Promise<Browser> {
  if (executablePath === undefined) throw new Error(browserProblems.join());
  return await chromium.launch({ executablePath, args: ["--disable-gpu"] });
}
