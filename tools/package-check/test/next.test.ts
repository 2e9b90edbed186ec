import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { checkModule, checkResult, createClientProject, PEERS, withServers } from "../src/bundled-client.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { npm } from "../src/package-managers.ts";
import { repository } from "../src/repository.ts";
import { runOrThrow } from "../src/run-program.ts";

const route = "export const POST = async (request) => new Response(await check(await request.json()));";
const settings = { NEXT_TELEMETRY_DISABLED: "1" };
const [documentedRoute = ""] =
  /\/\/ app\/orders\/route\.js[^`]+/u.exec(readFileSync(join(repository, "docs", "install.md"), "utf8")) ?? [];
let folder = "";
const next = (): string => join(folder, "node_modules", "next", "dist", "bin", "next");

/** Next.js takes 360 MB, so it is not a dependency of the workspace. */
beforeAll(() => {
  folder = createOutsideFolder({ "package.json": '{ "private": true }' });
  // Next.js takes the directory with the lockfile as its root, and looks for packages only below it.
  npm(["install", "--ignore-scripts", "--no-package-lock", "next@16.5.3", "react@19.3.1", "react-dom@19.3.1"], folder);
});

/** Serves a built application while `use` runs. */
async function serve(cwd: string, serviceUrl: string, use: (url: string) => Promise<void>): Promise<void> {
  const args = [next(), "start", "--hostname", "127.0.0.1", "--port", "0"];
  const env = { ...settings, PULSAR_SERVICE_URL: serviceUrl };
  const server = spawn(process.execPath, args, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
  const closed = once(server, "close");
  try {
    const url = await new Promise<string>((resolve, reject) => {
      let output = "";
      server.stdout.setEncoding("utf8").on("data", (text: string) => {
        output += text;
        const [, address] = /(http:\/\/127\.0\.0\.1:\d+).*Ready/su.exec(output) ?? [];
        if (address !== undefined) resolve(address);
      });
      server.on("close", () => reject(new Error(`Next.js exited:\n${output}`)));
    });
    await use(url);
  } finally {
    server.kill("SIGKILL");
    await closed;
  }
}

it.each(PEERS)("runs the client in route handlers of Next.js, with its optional peers %s", async (peers) => {
  const files = { "app/check/route.js": checkModule(peers, "esm") + route, "app/orders/route.js": documentedRoute };
  const cwd = createClientProject(peers, files, folder);
  expect(runOrThrow(process.execPath, [next(), "build"], cwd, settings)).not.toMatch(/warning/iu);

  await withServers((addresses, broker) =>
    serve(cwd, broker.serviceUrl, async (url) => {
      const response = await fetch(`${url}/check`, { method: "POST", body: addresses });
      expect(await response.text()).toBe(checkResult(peers));

      const body = '{"id":1}';
      const post = async () => (await fetch(`${url}/orders`, { method: "POST", body })).status;
      broker.faults.refuseLookups({ topic: "orders", error: "AuthorizationError" });
      expect(await post()).toBe(500);
      expect(await Promise.all([post(), post()])).toEqual([202, 202]);
      const messages = await broker.topics.get("orders").messages();
      expect(messages).toMatchObject([{ text: body }, { text: body }]);
      expect(new Set(messages.map(({ producerName }) => producerName)).size).toBe(1);
    }),
  );
});
