import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect, it, onTestFinished } from "vitest";
import { bundleForBrowsers } from "../src/bundle.ts";
import { useEmptyFolder } from "../src/combined-package.ts";
import { Guide } from "../src/guide.ts";
import { watchRegistry } from "../src/registry.ts";
import { ShellCommand, shell } from "../src/shell.ts";

const root = useEmptyFolder();

it("works as printed, from an empty folder to a locked-down cluster", { timeout: 600_000 }, async () => {
  await using registry = await watchRegistry();
  const guide = await Guide.open("docs/tutorial.md", root, registry.settings);
  const [basics = "", change = ""] = guide.text.split("## 6. Change the definition");
  await guide.follow(basics);
  const { cwd, files, output, settings } = guide;
  expect(files).toEqual(expect.arrayContaining(["topics.ts", "api.ts", "worker.ts", "billing.test.ts"]));
  expect(output).toContain("pass 1");

  expect(existsSync(join(cwd, "node_modules/@pulsewire/client/dist/esm/index.js.map"))).toBe(true);
  const commit = await shell("git rev-parse HEAD", join(root, "repository"));
  expect(JSON.parse(readFileSync(join(cwd, "vendor/pulsewire/version.json"), "utf8")).commit).toBe(commit.trim());

  const startApi = /^.* api\.ts(?=\n```)/mu.exec(guide.text)?.[0] ?? expect.unreachable("no command for api.ts");
  await expect(shell(startApi, cwd, settings), "a second API").rejects.toThrow("EADDRINUSE");

  // A page can import the definition: its bundle runs without Node's modules and globals.
  writeFileSync(join(cwd, "main.js"), 'import { orders } from "./topics.ts"; globalThis.order = orders.parse(data);');
  const globals = { TextEncoder, TextDecoder, data: '{"id":"A-1","cents":995}' };
  runInNewContext(await bundleForBrowsers(cwd), globals);
  expect(globals).toMatchObject({ order: { id: "A-1", cents: 995 } });

  await guide.checkTypes();
  expect(guide.terminals.map((terminal) => terminal.output).join("")).not.toMatch(/error|A-2|Refused/iu);
  await changeDefinition(guide, change, startApi);
  expect(await guide.stop()).not.toMatch(/error/iu);

  await lockDown(guide, startApi);
  expect(registry.requestsForUs).toEqual([]);
});

/** Resets the topic while the old API and worker run, restarts them, and then undoes the edit. */
async function changeDefinition(guide: Guide, text: string, startApi: string): Promise<void> {
  const { cwd, settings, terminals } = guide;
  const original = readFileSync(join(cwd, "topics.ts"));
  // This leaves the broker's terminal as the one that the guide reads.
  const old = terminals.splice(1);
  onTestFinished(() => {
    for (const terminal of old) terminal[Symbol.dispose]();
  });
  const [edit = "", reset = ""] = text.split("Copy the command");
  await guide.follow(edit);
  const command =
    /(?<=curl (?:--silent )?)--noproxy "\*" -X POST "http:\/\/127\.0\.0\.1:\d+\/pulsewire\/reset\/\w+"$/mu;
  const printed = command.exec(terminals[0]?.output ?? "")?.[0] ?? expect.unreachable("no command");
  expect(reset).toMatch(command);
  await guide.follow(reset.replace(command, printed));
  await terminals[0]?.waitFor("still has an old schema");
  for (const terminal of old) terminal.interrupt();
  await Promise.all(old.map((terminal) => terminal.result));

  const api = new ShellCommand(startApi, cwd, settings);
  const worker = new ShellCommand(startApi.replace("api.ts", "worker.ts"), cwd, settings);
  terminals.push(api, worker);
  await api.waitFor("listening");
  await shell(placeOrderIn(guide).replace('"A-1"', '"A-3","customer":"Zoe"'), cwd);
  await worker.waitFor("charged 995 cents for order A-3");
  writeFileSync(join(cwd, "topics.ts"), original);
}

function placeOrderIn(guide: Guide): string {
  return /^curl .*"A-1".*$/mu.exec(guide.text)?.[0] ?? expect.unreachable("no order");
}

/** Follows docs/permissions.md in the tutorial's folder. */
async function lockDown(guide: Guide, startApi: string): Promise<void> {
  // The cluster starts empty, and grants nothing.
  await using broker = await EmbeddedBroker.start({ lockedDown: { unused: [] } });
  for (const [file, role] of Object.entries({ admin: "superuser", api: "api", billing: "billing" })) {
    writeFileSync(join(guide.cwd, `${file}.jwt`), broker.token(role));
  }
  const placeOrder = placeOrderIn(guide);
  const readyUrl = `http://${/localhost:\d+/u.exec(placeOrder)?.[0]}/readyz`;
  guide.continueWith("docs/permissions.md", {
    PULSAR_SERVICE_URL: broker.serviceUrl,
    PULSAR_ADMIN_URL: broker.webServiceUrl,
  });
  const { cwd, settings } = guide;
  const [setup = "", missing = "", inCi = ""] = guide.text
    .replaceAll("https://pulsar.example:8443", broker.webServiceUrl)
    .split(/^## (?:If something is missing|Check each change in CI)$/mu);
  const pulsewire = (args: string): Promise<string> =>
    shell(`npx pulsewire ${args} --no-json --token file:admin.jwt`, cwd, settings);

  await guide.follow(setup);
  await guide.checkTypes();
  expect(readFileSync(join(cwd, "prepare.sh"), "utf8")).toContain("pulsar-admin topics grant-permission");
  expect(await pulsewire("apply cluster.ts")).toContain("0 changes made");

  await pulsewire("permissions revoke shop-orders-billing-DLQ billing");
  using api = new ShellCommand(startApi, cwd, settings);
  using worker = new ShellCommand(startApi.replace("api.ts", "worker.ts"), cwd, settings);
  const warning = /^```text\n(.*)$/mu.exec(missing)?.[1] ?? expect.unreachable("no warning");
  await worker.waitFor(`[PULSEWIRE_CLUSTER_NOT_PREPARED] PulsewireWarning: ${warning}\n`);
  expect(await pulsewire("apply cluster.ts")).toContain("1 change made");
  await api.waitFor("listening");
  await expect.poll(async () => (await fetch(readyUrl)).status, { timeout: 30_000 }).toBe(200);
  await shell(placeOrder, cwd);
  await worker.waitFor("charged 995 cents for order A-1");

  await guide.follow(inCi);
  const topics = join(cwd, "topics.ts");
  writeFileSync(topics, readFileSync(topics, "utf8").replace("currency: z.string()", '$&.default("EUR")'));
  await shell(
    /npx pulsewire plan .*? --allow changes/u.exec(inCi)?.[0] ?? expect.unreachable("no step for CI"),
    cwd,
    settings,
  );
  expect(await pulsewire("apply cluster.ts")).toContain("+ schema");
}
