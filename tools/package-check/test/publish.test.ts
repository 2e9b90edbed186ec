import { readFileSync } from "node:fs";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { afterAll, beforeAll, it } from "vitest";
import { useEmptyFolder } from "../src/combined-package.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { publishedPackages, repository } from "../src/repository.ts";
import { freePort, ShellCommand, shell } from "../src/shell.ts";
import { modules } from "../src/typed-programs.ts";

/** For each package, a program that uses only what comes with it, and what it prints. */
const programs: Readonly<Record<string, readonly [program: string, output: string]>> = {
  admin: [
    `const admin = new lib.PulsarAdmin({ serviceUrl: webServiceUrl });
    console.log(await admin.tenants.getTenants());
    await admin.close();`,
    "public",
  ],
  broker: [
    `const broker = await lib.EmbeddedBroker.start();
    console.log(await (await fetch(broker.webServiceUrl + "/admin/v2/tenants")).text());
    await broker.close();`,
    "public",
  ],
  cli: [
    `const { execFileSync } = await import("node:child_process");
    execFileSync("node_modules/.bin/pulsewire", ["--service-url", serviceUrl, "produce", "t", "a"], { stdio: "inherit" });`,
    '"stored":1',
  ],
  client: [
    `const client = new lib.PulsarClient({ serviceUrl });
    const consumer = await client.subscribe({ topic: "t", subscription: "s", schema: lib.Schema.string });
    const producer = await client.createProducer({ topic: "t", schema: lib.Schema.string, compressionType: "ZSTD" });
    await producer.send({ value: "hello".repeat(100) });
    console.log((await consumer.receive()).value);
    await client.close();`,
    "hellohello",
  ],
  express: [
    `const { default: express } = await import("express");
    const pulsar = lib.createPulsar({ serviceUrl });
    const server = express().post("/", express.json(), pulsar.publish({ topic: "t" })).listen(0, "127.0.0.1", async () => {
      const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: "{}" };
      console.log("status", (await fetch("http://127.0.0.1:" + server.address().port, request)).status);
      await pulsar.gracefulShutdown(server)();
    });`,
    "status 202",
  ],
  gateway: [
    `const { PulsarClient } = await import("@pulsewire/client");
    const { WebSocket } = await import("ws");
    const client = new PulsarClient({ serviceUrl });
    const gateway = new lib.WebSocketGateway({ client, allowTopics: "any" });
    const server = (await import("node:http")).createServer().on("upgrade", (...args) => gateway.handleUpgrade(...args));
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    const socket = new WebSocket("ws://127.0.0.1:" + server.address().port + "/ws/v2/producer/persistent/public/default/t");
    socket.on("open", () => socket.send('{"payload":"YQ=="}'));
    console.log(String(await new Promise((resolve) => socket.on("message", resolve))));
    server.close();
    await gateway.close();
    await client.close();`,
    '"result":"ok"',
  ],
  nestjs: [
    `const { firstValueFrom } = await import("rxjs");
    const proxy = new lib.PulsarClientProxy({ client: { serviceUrl } });
    console.log((await firstValueFrom(proxy.emit("t", { id: 7 }))).topic);
    await proxy.close();`,
    "public/default/t",
  ],
  protocol: [
    "console.log(lib.MessageId.fromBytes(lib.MessageId.of({ ledgerId: 12n, entryId: 7n }).toBytes()).toString());",
    "12:7",
  ],
  "pulsar-client": [
    `const client = new lib.Client({ serviceUrl });
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    await (await client.createProducer({ topic: "t" })).send({ data: Buffer.from("hello") });
    console.log((await consumer.receive()).getData().toString());
    await client.close();`,
    "hello",
  ],
  websocket: [
    `const client = new lib.PulsarWebSocketClient({ serviceUrl: webServiceUrl.replace("http", "ws") });
    const reader = await client.createReader({ topic: "t", startMessageId: "earliest" });
    await (await client.createProducer({ topic: "t" })).send({ value: new Uint8Array(5) });
    console.log("bytes", (await reader.readNext()).data.length);
    await client.close();`,
    "bytes 5",
  ],
};

const root = useEmptyFolder();
let verdaccio: ShellCommand;
let npmrc = "";

beforeAll(async () => {
  // Without uplinks, Verdaccio serves only what is published to it.
  const packages = { "@pulsewire/*": { access: "$all", publish: "$all" } };
  const config = { storage: "storage", packages, web: { enable: false }, log: { type: "stdout", level: "info" } };
  const folder = createOutsideFolder({ "config.yaml": JSON.stringify(config) }, root);
  const host = `127.0.0.1:${await freePort()}`;
  verdaccio = new ShellCommand(`"${join(modules, ".bin", "verdaccio")}" --config config.yaml --listen ${host}`, folder);
  await verdaccio.waitFor(host);
  const address = `//${host}/`;
  npmrc = `@pulsewire:registry=http:${address}\n`;

  const { scripts } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8")) as {
    readonly scripts: { readonly "release:publish": string };
  };
  // Provenance needs the release workflow's identity.
  const publish = /pnpm -r publish[^&]*/u.exec(scripts["release:publish"])?.[0].replace("--provenance", "");
  // This replaces the user's configuration, so that pnpm has no token for any other registry.
  const home = createOutsideFolder(
    { ".npmrc": `${npmrc}registry=http:${address}\n${address}:_authToken=test\n` },
    root,
  );
  const userconfig = join(home, ".npmrc");
  const settings = { npm_config_userconfig: userconfig, pnpm_config_npmrc_auth_file: userconfig };
  await shell(`${publish} --registry http:${address}`, repository, settings);
});

afterAll(() => verdaccio[Symbol.dispose]());

it.concurrent.for(publishedPackages)(
  "installs and runs $name alone",
  async ({ name, version, exports, bin = {} }, { expect }) => {
    const [program, output] = programs[name.replace("@pulsewire/", "")] ?? expect.unreachable(`no program for ${name}`);
    // The command line has no main entry.
    const entry = "." in exports ? name : `${name}/internal`;
    const formats = { "main.mjs": `import * as lib from "${entry}";`, "main.cjs": `const lib = require("${entry}");` };
    const main = `const [serviceUrl, webServiceUrl] = process.argv.slice(2); (async () => { ${program} })();`;
    const files = Object.fromEntries(Object.entries(formats).map(([file, load]) => [file, `${load}\n${main}`]));
    const project = createOutsideFolder({ ...files, "package.json": "{}", ".npmrc": npmrc }, root);
    await shell(`npm install --no-audit --prefer-offline ${name}`, project);
    for (const file of Object.keys(files)) {
      await using broker = await EmbeddedBroker.start();
      expect(await shell(`node ${file} ${broker.serviceUrl} ${broker.webServiceUrl}`, project)).toContain(output);
    }
    for (const command of Object.keys(bin))
      expect(await shell(`node_modules/.bin/${command} --version`, project)).toBe(`${version}\n`);
  },
);
