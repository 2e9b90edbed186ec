import { expect, it } from "vitest";
import { createProject, EXPORT, plan } from "./project.ts";

/** The fault is on line 3 of a file that the cluster file imports. */
async function expectLine([, extension, source, reason]: readonly string[]): Promise<void> {
  const folder = createProject({
    [`cluster.${extension}`]: `import "./a.${extension}";\n${EXPORT}`,
    [`a.${extension}`]: `\n\n${source}`,
    "b.ts": "export const size = 1;",
  });
  const stderr = expect.stringMatching(
    `^pulsewire: cannot load cluster.${extension}: a.${extension}:3: .*${reason}.*\n$`,
  );
  expect(await plan(folder, `cluster.${extension}`)).toEqual({ code: 2, stderr });
}

it.for([
  ["a syntax error", "ts", "const a = ;", "Unexpected token"],
  ["a missing module", "ts", 'import "./missing";', "Cannot find module './missing'"],
  ["a missing export", "ts", 'export const a = sise;\n\nimport { sise } from "./b";', 'no export "sise"'],
  ["a rejection", "mjs", 'Promise.reject(new Error("no secret")); await new Promise(() => {});', "no secret"],
  ["a syntax error", "mjs", "const a = ;", "Unexpected token"],
])("shows the line of %s in a .%s file", expectLine);

it.for([
  ["a failing decorator", "ts", '@(JSON.parse("{"))\nclass A {\n}', "JSON"],
  ["a thrown error", "mts", 'throw new Error("two\\nlines");', "two lines"],
  ["a missing module", "mjs", 'import "./missing.mjs";', "Cannot find module"],
  ["a missing package", "mjs", 'import "@acme/missing";', "@acme/missing"],
])("shows the line of %s in a .%s file", { tags: "long" }, expectLine);

it("does not run a file again after its own error", async () => {
  const folder = createProject({ "c.mjs": 'console.log("ran");\nthrow new Error("no");' });
  expect((await plan(folder, "c.mjs")).stderr).toBe("ran\npulsewire: cannot load c.mjs: c.mjs:2: no\n");
});

it.for([
  ["an imported type", `import { Shape } from "./names/index.ts"; ${EXPORT}`],
  ["an imported folder", `import "./names"; ${EXPORT}`],
  ["imported JSON", `import "./package.json"; ${EXPORT}`],
  ["an enum", `enum Kind {} ${EXPORT}`],
  ["__dirname", `__dirname; ${EXPORT}`],
  ["a CommonJS package of TypeScript", `import "./shared/index.ts"; ${EXPORT}`],
  [
    "import() in its roles",
    'const load = async () => (await import("./names")).default.api; export default { a: load(), b: load() };',
  ],
] as const)("compiles a file with %s, without Node's warnings", async ([, source]) => {
  const folder = createProject({
    "package.json": "{}",
    "names/index.ts": `export interface Shape {} ${EXPORT}`,
    "shared/package.json": '{ "type": "commonjs" }',
    "shared/index.ts": "export const size = 1;",
    "c.ts": source,
  });
  expect(await plan(folder, "c.ts")).toEqual({ code: 0, stderr: "" });
});

it.for([
  ["a package with the name of a JSON file", 'import a from "firebase"; const value = a + require("./firebase").b;'],
  [
    "the values of a barrel that exports a type",
    'import * as all from "./barrel"; const value = Object.values(all).join("");',
  ],
  [
    "a field that reads a parameter property",
    `class Base { b = "b"; }
    class Names extends Base {
      both = this.a + this.b;
      #copy = this.both;
      constructor(private a = "a") { super(); this.value = this.#copy; }
    }
    class Holder { value = this.names.value; constructor(readonly names: Names) {} }
    const { value } = new Holder(new Names());`,
  ],
] as const)("agrees with tsc about %s", async ([, source]) => {
  const folder = createProject({
    "package.json": '{ "type": "commonjs" }',
    "tsconfig.json": '{ "compilerOptions": { "baseUrl": ".", "target": "es2021" } }',
    "firebase.json": '{ "b": "b" }',
    "node_modules/firebase/index.js": 'module.exports = "a";',
    "names.ts": 'export interface Shape {} export const name = "ab";',
    "barrel.ts": 'import { name, Shape } from "./names"; export { name, Shape };',
    "c.ts": `${source} console.log(value); ${EXPORT}`,
  });
  expect(await plan(folder, "c.ts")).toEqual({ code: 0, stderr: "ab\n" });
});

it("prints the file's own warnings", async () => {
  const folder = createProject({ "c.mjs": `process.emitWarning("no region"); ${EXPORT}` });
  expect((await plan(folder, "c.mjs")).stderr).toContain("no region");
});

it.for([
  ["a missing default export", { "c.ts": "export const api = [];" }, /c.ts: it has no default export/u],
  ["an empty file", { "c.ts": "" }, /c.ts: its export is empty/u],
  ["a broken tsconfig", { "c.ts": 'import "@app/a";', "tsconfig.json": '{ "extends": "./gone" }' }, /gone/u],
] as const)("reports %s", { tags: "long" }, async ([, files, message]) => {
  expect(await plan(createProject(files), "c.ts")).toEqual({ code: 2, stderr: expect.stringMatching(message) });
});

it("leaves TypeScript to the user's own loader", { tags: "long" }, async () => {
  const folder = createProject({
    "tsconfig.json": '{ "compilerOptions": { "target": "es2022" } }',
    "c.mts": `@((_, { kind }) => console.log(kind)) class A {}\n${EXPORT}`,
  });
  expect(await plan(folder, "c.mts", "--import", import.meta.resolve("tsx"))).toEqual({ code: 0, stderr: "class\n" });
});
