import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarClientProxy, PulsarRequest, PulsarServer } from "@pulsewire/nestjs";
import { defineRequest } from "@pulsewire/protocol/topics";
import { REPOSITORY } from "../planted-faults/fault.ts";

export interface Release {
  readonly PulsarClient: typeof PulsarClient;
  readonly createCaller: typeof createCaller;
  readonly PulsarClientProxy: typeof PulsarClientProxy;
  readonly PulsarRequest: typeof PulsarRequest;
  readonly PulsarServer: typeof PulsarServer;
  readonly defineRequest: typeof defineRequest;
}

export const CURRENT: Release = {
  PulsarClient,
  createCaller,
  PulsarClientProxy,
  PulsarRequest,
  PulsarServer,
  defineRequest,
};

/** The last release without `atMostOnce`. */
const COMMIT = "6a6260e7";
const PACKAGES = ["protocol", "client", "admin", "nestjs"].map((name) => `packages/${name}`);
const ENTRIES = ["protocol/dist/esm/definitions", "client/dist/esm", "client/dist/esm/requests", "nestjs/dist/esm"];

/** Builds the older release from git once, and loads it. It patches Nest again, so use a process of its own. */
export async function loadOlderRelease(): Promise<Release> {
  const root = join(REPOSITORY, ".pulsewire/releases", COMMIT);
  if (!existsSync(root)) build(root);
  const urls = ENTRIES.map((entry) => pathToFileURL(join(root, "packages", entry, "index.js")).href);
  return Object.assign({}, ...(await Promise.all(urls.map((url) => import(url)))));
}

function build(root: string): void {
  mkdirSync(dirname(root), { recursive: true });
  const folder = mkdtempSync(`${root}-`);
  const input = execFileSync("git", ["archive", COMMIT, ":!*/test/*"], { cwd: REPOSITORY, maxBuffer: Infinity });
  execFileSync("tar", ["-x"], { cwd: folder, input });
  symlinkSync(join(REPOSITORY, "node_modules"), join(folder, "node_modules"), "junction");
  for (const name of PACKAGES) {
    const cwd = join(folder, name);
    // pnpm's links between packages are relative, so those in the copy lead to the older packages.
    cpSync(join(REPOSITORY, name, "node_modules"), join(cwd, "node_modules"), {
      recursive: true,
      verbatimSymlinks: true,
    });
    if (name === "packages/protocol") execFileSync(process.execPath, ["scripts/generate.mjs"], { cwd });
    execFileSync(process.execPath, ["../../scripts/build/package.mjs", "--esm-only", "--", "--noCheck"], {
      cwd,
      stdio: "inherit",
    });
  }
  renameSync(folder, root);
}
