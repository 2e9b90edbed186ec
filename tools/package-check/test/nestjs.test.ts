import { cpSync, mkdirSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, inject, it, onTestFinished } from "vitest";
import { installNewestNest } from "../src/nest-versions.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { runProgram } from "../src/run-program.ts";

/** Plain JavaScript, so decorators are called as functions. */
const use = `
class Sums { sum(numbers) { return numbers.reduce((sum, one) => sum + one, 0); } }
PulsarRequest("sum")(Sums.prototype, "sum", Object.getOwnPropertyDescriptor(Sums.prototype, "sum"));
Controller()(Sums);
class AppModule {}
const main = async () => {
  const broker = await EmbeddedBroker.start();
  const client = { serviceUrl: broker.serviceUrl };
  Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Sums] })(AppModule);
  const strategy = new PulsarServer({ client, subscription: "sums" });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  const proxy = new PulsarClientProxy({ client });
  console.log(await firstValueFrom(proxy.send("sum", [1, 2, 3])));
  await proxy.close();
  await app.close();
  await broker.close();
};
main();
`;

const names = {
  "@nestjs/common": "{ Controller, Module }",
  "@nestjs/core": "{ NestFactory }",
  "@pulsewire/broker": "{ EmbeddedBroker }",
  "@pulsewire/nestjs": "{ PulsarClientProxy, PulsarModule, PulsarRequest, PulsarServer }",
  rxjs: "{ firstValueFrom }",
};

it.each([
  ["main.mjs", Object.entries(names).map(([from, what]) => `import ${what} from "${from}";`)],
  ["main.cjs", Object.entries(names).map(([from, what]) => `const ${what} = require("${from}");`)],
])("handles a request with NestJS 11 in %s, then exits cleanly", (file, lines) => {
  const folder = createOutsideFolder({ [file]: `${lines.join("\n")}\n${use}` });
  expect(runProgram(process.execPath, [file], folder)).toEqual({ code: 0, output: "6\n" });
});

it("closes a client under Sinon-style fake timers", () => {
  const program = `
    const { PulsarClientProxy } = require("@pulsewire/nestjs");
    const never = () => new Promise(() => {});
    globalThis.setImmediate = never;
    Object.assign(require("node:timers/promises"), { setImmediate: never });
    const proxy = new PulsarClientProxy({ client: { serviceUrl: "pulsar://localhost:6650" } });
    proxy.close().then(() => console.log("closed"));
  `;
  const folder = createOutsideFolder({ "main.cjs": program });
  expect(runProgram(process.execPath, ["main.cjs"], folder)).toEqual({ code: 0, output: "closed\n" });
});

it("passes its own tests with the oldest supported NestJS", () => runOwnTests(inject("outside")));

it("passes its own tests with the newest supported NestJS", () => {
  const project = installNewestNest(inject("outside"));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  runOwnTests(project);
});

function runOwnTests(project: string): void {
  // Redirect the tests' source imports to the installed package.
  const installed = join(project, "node_modules/@pulsewire/nestjs/dist/esm");
  const redirects = readdirSync(installed, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".js"))
    .map((file) => [`src/${file.replace(/js$/u, "ts")}`, `export * from ${JSON.stringify(join(installed, file))};`]);
  const folder = createOutsideFolder(
    {
      "tsconfig.json": JSON.stringify({ compilerOptions: { experimentalDecorators: true, target: "es2022" } }),
      "vitest.config.mjs": "export default { test: { strictTags: false } };",
      ...Object.fromEntries(redirects),
    },
    project,
  );
  cpSync(fileURLToPath(new URL("../../../packages/nestjs/test", import.meta.url)), join(folder, "test"), {
    recursive: true,
    // One needs OpenTelemetry, and the other imitates NestJS 10.
    filter: (file) => !/(nest-version|opentelemetry)\.test\.ts$/u.test(file),
  });
  const vitest = dirname(createRequire(import.meta.url).resolve("vitest/package.json"));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(vitest, join(folder, "node_modules", "vitest"), "junction");
  const args = [join(vitest, "vitest.mjs"), "run", "--testTimeout=60000", "--no-isolate", "--maxWorkers=1"];
  const { code, output } = runProgram(process.execPath, args, folder);
  expect(code, output).toBe(0);
}

it("tests handlers against an embedded broker under Jest in a CommonJS project", () => {
  const jest = join(dirname(createRequire(import.meta.url).resolve("jest/package.json")), "bin", "jest.js");
  const folder = createOutsideFolder({
    "package.json": JSON.stringify({ name: "case", private: true }),
    "jest.config.js": "module.exports = { rootDir: __dirname, testEnvironment: 'node', transform: {} };",
    "orders.test.js": `
      const { Controller, Module } = require("@nestjs/common");
      const { Test } = require("@nestjs/testing");
      const { getPulsarClientToken, PulsarEvent, PulsarModule, PulsarServer } = require("@pulsewire/nestjs");
      const { usePulsar } = require("@pulsewire/nestjs/testing");

      const pulsar = usePulsar({ beforeAll, afterAll });
      const stored = [];
      class Orders {
        store(order) {
          if (order.apples < 0) throw new Error("no negative apples");
          stored.push(order.apples);
        }
      }
      const options = { retry: { maxAttempts: 2, minDelayMs: 100 } };
      PulsarEvent("orders", options)(Orders.prototype, "store", Object.getOwnPropertyDescriptor(Orders.prototype, "store"));
      Controller()(Orders);
      class AppModule {}
      const client = { serviceUrl: "pulsar://pulsar.example.com:6650" };
      Module({ imports: [PulsarModule.forRoot({ client })], controllers: [Orders] })(AppModule);

      test("stores valid orders and dead-letters invalid ones", async () => {
        const module = await Test.createTestingModule({ imports: [AppModule] })
          .overrideProvider(getPulsarClientToken())
          .useValue(pulsar.client)
          .compile();
        const strategy = new PulsarServer({ client: pulsar.client, subscription: "billing" });
        const app = module.createNestMicroservice({ strategy, logger: false });
        await app.listen();
        await pulsar.emit("orders", { apples: 4 });
        await pulsar.emit("orders", { apples: -1 });
        await pulsar.waitUntilHandled("orders");
        expect(stored).toEqual([4]);
        expect((await pulsar.deadLetters("orders", "billing")).map(({ text }) => text)).toEqual(['{"apples":-1}']);
        await app.close();
      });
    `,
  });
  const { code, output } = runProgram(process.execPath, [jest, "--ci", "--rootDir", folder], folder);
  expect(output).toContain("1 passed, 1 total");
  expect(output).not.toContain("did not exit");
  expect(code).toBe(0);
});
