import { mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, inject, it } from "vitest";
import { BROWSER_BUDGET_KIB, bundleForBrowsers } from "../src/bundle.ts";
import { expectWorkingInstall, unscoped, useEmptyFolder } from "../src/combined-package.ts";
import { expectWorkingCommands } from "../src/commands.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { npm } from "../src/package-managers.ts";
import { documentedArguments } from "../src/readme.ts";
import { publishedPackages, snapshotWorkingTree } from "../src/repository.ts";
import { runProgram } from "../src/run-program.ts";
import { bundler, modules, node10, node16, typedProject } from "../src/typed-programs.ts";

interface Lockfile {
  readonly packages: Readonly<Record<string, { readonly version: string; readonly hasInstallScript?: boolean }>>;
}

const root = useEmptyFolder();
const project = createOutsideFolder({ "package.json": "{}" }, root);
const installed = join(project, "node_modules", "pulsewire");
/** npm 12 needs this for git dependencies. */
const allowGit = { npm_config_allow_git: "root" };

function lockedPackages(folder: string): Lockfile["packages"] {
  return (JSON.parse(readFileSync(join(folder, "package-lock.json"), "utf8")) as Lockfile).packages;
}

beforeAll(() => {
  const url = snapshotWorkingTree(join(root, "repository"));
  // A production install must still get the build tools.
  npm(documentedArguments("docs/install.md", /^npm install .*/mu, url), project, {
    ...allowGit,
    NODE_ENV: "production",
  });
});

describe("in an empty project", () => {
  it("runs both module formats and the commands", () => expectWorkingInstall(project));

  it("runs every pulsewire command", () => expectWorkingCommands(project));

  it("keeps the package names in the examples that an editor shows", () => {
    const types = readFileSync(join(installed, "dist/express/dist/esm/create-pulsar.d.ts"), "utf8");
    expect(types).toContain('* import { createPulsar } from "@pulsewire/express";');
  });

  it("installs no optional peer, build tool, source or install script", () => {
    const locked = lockedPackages(project);
    const names = [
      "commander",
      "dot-properties",
      "eventsource-parser",
      "fast-string-truncated-width",
      "fast-string-width",
      "get-tsconfig",
      "ip-address",
      "jiti",
      "jose",
      "long",
      "protobufjs",
      "pulsewire",
      "re2js",
      "resolve-pkg-maps",
      "smart-buffer",
      "socks",
      "ws",
    ];
    expect(Object.keys(locked)).toEqual(["", ...names.map((name) => `node_modules/${name}`)]);
    expect(Object.values(locked).filter(({ hasInstallScript }) => hasInstallScript)).toEqual([]);
    expect(readdirSync(installed).sort()).toEqual(["LICENSE", "README.md", "dist", "package.json", "scripts"]);
  });

  // The git install compiles without type checking. This shows that the tests of the scoped packages also cover its output.
  it.each(publishedPackages)("has the code and types of $name, apart from import paths", ({ name }) => {
    const scoped = join(inject("outside"), "node_modules", name);
    const combined = join(installed, "dist", name.replace("@pulsewire/", ""));
    const differences = /"(@pulsewire\/|(\.\.\/)+[\w-]+\/dist\/)[^"]+"|\/\/# sourceMappingURL=.*/gu;
    const read = (folder: string, file: string): string =>
      readFileSync(join(folder, file), "utf8").replace(differences, "");
    for (const file of readdirSync(scoped, { recursive: true, encoding: "utf8" })) {
      if (/\.[cm]?[jt]s$/u.test(file)) expect(read(combined, file), file).toBe(read(scoped, file));
    }
  });

  it("gives bundlers the browser build of pulsewire/websocket", async () => {
    const main =
      'import { PulsarWebSocketClient } from "pulsewire/websocket"; globalThis.Client = PulsarWebSocketClient;';
    const code = await bundleForBrowsers(createOutsideFolder({ "main.js": main }, project));
    expect(gzipSync(code).length / 1024).toBeLessThan(BROWSER_BUDGET_KIB);
    expect(code).not.toMatch(/node:|require\(|RSA-OAEP/u);
  });
});

describe("with the optional peers", () => {
  beforeAll(() => {
    // Links save a second install. The scoped packages stay out of reach.
    mkdirSync(join(root, "node_modules"));
    for (const name of ["@nestjs", "@types", "express", "rxjs"]) {
      symlinkSync(join(inject("outside"), "node_modules", name), join(root, "node_modules", name), "junction");
    }
    symlinkSync(join(modules, "@opentelemetry"), join(root, "node_modules", "@opentelemetry"), "junction");
  });

  const subpaths = publishedPackages
    .flatMap(({ name, exports }) => Object.keys(exports).map((path) => `${name.slice(1)}${path.slice(1)}`))
    .filter((path) => !path.endsWith("/package.json"))
    .concat("pulsewire", "pulsewire/opentelemetry");

  it.each([
    ["main.mjs", "await import"],
    ["main.cjs", "require"],
  ])("loads every subpath in %s, with one copy of each class", (file, load) => {
    const program = `(async () => {
      for (const path of ${JSON.stringify(subpaths)}) ${load}(path);
      const { MessageId, PulsarClient } = ${load}("pulsewire");
      const express = (${load}("pulsewire/express")).createPulsar({ serviceUrl: "pulsar://localhost:6650" });
      let start, stop;
      const hooks = { beforeAll: (run) => { start = run; }, afterAll: (run) => { stop = run; } };
      const nest = (${load}("pulsewire/nestjs/testing")).usePulsar(hooks);
      await start();
      console.log(
        MessageId === (${load}("pulsewire/protocol")).MessageId,
        PulsarClient === (${load}("pulsewire/client")).PulsarClient,
        express.client instanceof PulsarClient,
        nest.client instanceof PulsarClient,
      );
      await express.client.close();
      await stop();
    })();`;
    const result = runProgram(process.execPath, [file], createOutsideFolder({ [file]: program }, project));
    expect(result).toEqual({ code: 0, output: "true true true true\n" });
  });

  it.each([node16, bundler, node10])("has types for every subpath with TypeScript 5.9 and $name", (mode) => {
    const files = unscoped(typedProject(mode));
    const imports = subpaths.map((path, index) => `import * as entry${index} from "${path}";\n`).join("");
    const folder = createOutsideFolder({ ...files, "main.ts": `${imports}${files["main.ts"]}` }, project);
    const tsc = join(modules, "typescript-5.9", "bin", "tsc");
    expect(runProgram(process.execPath, [tsc, "-p", "."], folder)).toEqual({ code: 0, output: "" });
  });
});
