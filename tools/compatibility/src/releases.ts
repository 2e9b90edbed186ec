import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { root } from "./packages.ts";

/** The content of a release's `api.json`. */
export interface RuntimeApi {
  /** Exported values by entry point. */
  exports: Record<string, string[]>;
  /** Flags by command, such as `--port N`. */
  flags: Record<string, string[]>;
  /** The broker's HTTP methods by path pattern. */
  routes: Record<string, string[]>;
}

export const releases = readdirSync(path.join(root, "releases")).filter((name) => !name.startsWith("."));

/**
 * The parts of `@pulsewire/client/internal` that the scheduler replaces. That entry point is not public: only the other
 * packages import it, and each depends on its exact version of the client.
 */
const REPLACED_INTERNALS =
  /^(Delivery|HandlerConsumer|HandlingPlan|HandlingReports|MessageBatches|RateLimiter|rateLimiterOf|RunningCalls?|WorkerPlan)\b/;

/** @param text an export's name, or a break that starts with one */
export function isPromised(entry: string, text: string): boolean {
  return entry !== "@pulsewire/client/internal" || !REPLACED_INTERNALS.test(text);
}

export function releaseFile(release: string, file: string): string {
  return path.join(root, "releases", release, file);
}

export function readRelease<T>(release: string, file: string): T {
  return JSON.parse(readFileSync(releaseFile(release, file), "utf8"));
}
