// Records the current build as releases/NAME.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { adminRoutes } from "../../../packages/broker/dist/esm/admin/admin-routes.js";
import { bundleDeclarations } from "./bundle-declarations.ts";
import { listedFlags } from "./flags.ts";
import { openBroker } from "./open-broker.ts";
import { BROWSER, packages, runtimeExports } from "./packages.ts";
import { type RecordedData, readAdmin, readTopics, waitForRecovery } from "./read-data.ts";
import { isPublic, type RuntimeApi, releaseFile } from "./releases.ts";
import { writeData } from "./write-data.ts";

const release = process.argv[2];
if (release === undefined) throw new Error("usage: pnpm record NAME");
// Fails if the release has already been recorded.
mkdirSync(releaseFile(release, "."));

const entries = packages.flatMap(({ name, exports }) =>
  Object.entries(exports)
    .filter(([subpath]) => isPublic(subpath) && !subpath.endsWith(".json"))
    .flatMap(([subpath, { browser }]) => (browser ? ["", BROWSER] : [""]).map((end) => name + subpath.slice(1) + end)),
);
const api: RuntimeApi = { exports: runtimeExports(entries, "import"), flags: {}, routes: {} };
for (const command of packages.flatMap(({ bin = {} }) => Object.keys(bin))) {
  Object.assign(api.flags, listedFlags(command));
  if (command !== "pulsewire") api.flags[command]?.push("--version", "-h", "-v");
}
// No handler runs, so the routes need no broker.
for (const { method, pattern } of adminRoutes({} as never)) {
  const path = pattern.replace(/:\w+\((.+?)\)/g, "$1");
  api.routes[path] = [...(api.routes[path] ?? []), method];
}
writeFileSync(releaseFile(release, "api.json"), JSON.stringify(api, null, 2));
writeFileSync(releaseFile(release, "api.d.ts"), bundleDeclarations(entries));

const scratch = mkdtempSync(join(tmpdir(), "pulsewire-record-"));
try {
  const writtenAtMs = Date.now();
  const paths = await writeData(join(scratch, "written"), releaseFile(release, "data"), writtenAtMs);
  cpSync(releaseFile(release, "data"), join(scratch, "copy"), { recursive: true });
  await using opened = await openBroker(join(scratch, "copy"), writtenAtMs);
  await waitForRecovery(opened);
  const data: RecordedData = { writtenAtMs, admin: await readAdmin(opened, paths), topics: await readTopics(opened) };
  writeFileSync(releaseFile(release, "data.json"), JSON.stringify(data, null, 2));
} finally {
  rmSync(scratch, { recursive: true });
}
