// @module-tag quick
// The assertions are in the cluster files, so that one process covers many rules.
import { readdirSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createProject, EXPORT, plan } from "./project.ts";

const COMPILED = 'Object.defineProperty(exports, "__esModule", { value: true }); exports.default = "inner";';

it("loads a CommonJS monorepo from another folder, runs each file once and writes nothing", async () => {
  const folder = createProject({
    "package.json": '{ "type": "commonjs" }',
    "base.json": '\ufeff{ // aliases\r\n"compilerOptions": { "baseUrl": ".", "paths": { "@app/*": ["libs/*"], }, } }',
    "tsconfig.json": '{ "extends": "./base.json" }',
    "libs/names/index.ts": 'export * from "./kind.js"; export { Shape } from "./kind";',
    "libs/names/kind.ts": 'console.log("once"); export const enum Kind { A = "a" }\nexport interface Shape {}',
    "libs/lazy.ts": 'import { Kind } from "@app/names"; import path from "path"; export = path.basename(Kind.A);',
    "libs/size.ts": "export default 4;",
    "libs/size.js": "module.exports = 3;",
    "libs/size/index.ts": "export default 2;",
    "libs/data.json": '{ "default": 1 }',
    "shared/package.json": '{ "main": "src/index.ts" }',
    "shared/src/index.ts": 'export { Kind as Shared } from "../../libs/names";',
    "node_modules/compiled/index.js": COMPILED,
    "node_modules/callable/index.js": "module.exports = Object.assign(() => 1, { hidden: 2 });",
    "src/main.ts": 'export interface Config {}\nthrow new Error("started");',
    "src/marks.ts": `
      export const design = {}, calls = [];
      Reflect.defineMetadata = (name, value, target, key) => { design[(key ?? target.name) + name.slice(6)] = value; };
      export const Mark = (value?) => (_, key, detail) => { if (value) calls.push([value, key, detail]); };`,
    "src/peer.ts": `
      import { Mark } from "./marks";
      import { Service } from "./service";
      @Mark() export default class Peer { static later = () => Service; constructor(service: Service) {} }`,
    "src/service.ts": `
      import { Kind, Shape } from "@app/names";
      import { Event } from "only-declarations";
      import type * as Types from "./types";
      import type { Config } from "./main";
      import { Mark, Mark as Inject } from "./marks";
      import Peer from "./peer";
      @Mark(Service.name)
      export class Service {
        @Mark("field") id!: string;
        @Mark() kind: Kind = Kind.A;
        @Mark() declare parent?: Service;
        constructor(@Inject("token") readonly shape: Shape, peer: Peer, @Inject("default") private size: number = 2) {}
        @Mark() async handle(event: Event, config: Config, other: Types.Other, list: string[]): Promise<void> {}
      }`,
    "src/cluster.ts": `
      import { deepEqual } from "node:assert/strict";
      import { Kind } from "@app/names/kind.js";
      import size from "libs/size";
      import { Shared } from "shared-names";
      import inner from "compiled";
      import * as callable from "callable";
      import data from "../libs/data.json";
      import lazy = require("@app/lazy");
      import { Service } from "./service";
      import Peer from "./peer";
      import { calls, design } from "./marks";
      deepEqual([Kind.A, Shared.A, lazy, size, inner, callable(), callable.hidden], ["a", "a", "a", 4, "inner", 1, 2]);
      deepEqual([data, Peer.later(), require("path").basename(__dirname)], [{ default: 1 }, Service, "src"]);
      deepEqual({ ...new Service(1) }, { id: undefined, kind: "a", shape: 1, size: 2 });
      deepEqual(calls.map(String), ["field,id,", "default,,2", "token,,0", "Service,,"]);
      deepEqual(design, {
        "Peer:paramtypes": [Object], "Service:paramtypes": [Object, Peer, Number],
        "id:type": String, "kind:type": String, "parent:type": Service,
        "handle:type": Function, "handle:paramtypes": [Object, Object, Object, Array], "handle:returntype": Promise,
      });
      ${EXPORT}`,
  });
  symlinkSync(join(folder, "shared"), join(folder, "node_modules/shared-names"), "junction");
  const files = readdirSync(folder, { recursive: true });
  expect(await plan(tmpdir(), join(folder, "src/cluster.ts"))).toEqual({ code: 0, stderr: "once\n" });
  expect(readdirSync(folder, { recursive: true })).toEqual(files);
});

it("loads an ES module project with one copy of each package", async () => {
  const folder = createProject({
    "package.json": '{ "type": "module", "imports": { "#count": "./count.ts" } }',
    "node_modules/dual/package.json": '{ "exports": { "require": "./a.cjs", "import": "./a.mjs" } }',
    "node_modules/dual/a.cjs": "exports.Client = class {};",
    "node_modules/dual/a.mjs": "export class Client {}",
    "node_modules/@nestjs/common/package.json": '{ "type": "module", "exports": "./index.js" }',
    "node_modules/@nestjs/common/index.js": "export default class Logger {}",
    "native.js": 'export { Client } from "dual";',
    "count.ts": "export let count = await 0; export const add = () => count++;",
    "cluster.ts": `#!/usr/bin/env node
      import { deepEqual } from "node:assert/strict";
      import Logger from "@nestjs/common";
      import { Client } from "dual";
      import * as native from "./native.js";
      import { count } from "#count";
      import { add } from "./count.js";
      add();
      deepEqual([count, Client, Logger], [1, native.Client, require("@nestjs/common").default]);
      ${EXPORT}`,
  });
  expect(await plan(folder, "cluster.ts")).toEqual({ code: 0, stderr: "" });
});

it.runIf("typescript" in process.features && process.features.typescript)(
  "keeps the result of a project that Node can load",
  async () => {
    const folder = createProject({
      "package.json": "{}",
      "tsconfig.json": '{ "compilerOptions": { "paths": { "compiled": ["./unused.ts"] } } }',
      "node_modules/compiled/index.js": COMPILED,
      "unused.ts": 'export const unused = console.log("unused");',
      "cluster.ts": `
      import compiled from "compiled";
      import { unused } from "./unused.ts";
      console.log(compiled.default);
      ${EXPORT}`,
    });
    expect(await plan(folder, "cluster.ts")).toEqual({ code: 0, stderr: "unused\ninner\n" });
  },
);
