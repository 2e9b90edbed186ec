// Loads a project with jiti, in memory and without checking its types.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { isModuleNamespaceObject } from "node:util/types";
import type * as Babel from "@babel/core";
import { createJiti } from "jiti";
import { orderFields } from "./class-fields.ts";
import { compileDecorators, DECORATOR_HELPERS } from "./decorators.ts";
import { addSourceMap } from "./error-location.ts";
import { recordEarlyCode } from "./import-order.ts";

type Jiti = ReturnType<typeof createJiti>;
type Import = (specifier: string) => Promise<unknown>;

const HELPERS = { ...DECORATOR_HELPERS, __interop: withInterop };
const OPTIONS: Jiti["options"] = {
  fsCache: false,
  tsconfigPaths: true,
  // See withInterop().
  interopDefault: false,
  // The source comes before a compiled file next to it, which may be stale.
  extensions: [".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json"],
  // For a require(), jiti would compile a second copy of an ES module.
  nativeModules: ["@nestjs"],
  virtualModules: { "pulsewire:helpers": HELPERS },
};

/** Returns the default export of a file that Node runs, and the `module.exports` of one that jiti compiles. */
export async function importWithJiti(path: string): Promise<unknown> {
  const exports = await createJiti(path, { ...OPTIONS, transform }).import<{ default?: unknown }>(path);
  return isModuleNamespaceObject(exports) ? exports.default : exports;
}

/** Records the code above the imports of a TypeScript file that Node has run. */
export function inspectImportOrder(filename: string): void {
  const plugin = (babel: typeof Babel): Babel.PluginObj => ({
    visitor: {},
    pre: ({ path }) => recordEarlyCode(babel, filename, path),
  });
  const jiti = createJiti(filename, { fsCache: false });
  jiti.transform({
    source: readFileSync(filename, "utf8"),
    filename,
    ts: true,
    async: true,
    babel: { plugins: [plugin] },
  });
}

function transform({ filename = "", ...options }: Parameters<Jiti["transform"]>[0]): { code: string } {
  const jiti = createJiti(filename, OPTIONS);
  const hasCode = (specifier: string): boolean =>
    !(jiti.esmResolve(specifier, { try: true }) ?? ".d.ts").endsWith(".d.ts");
  const imported: string[] = [];
  const plugin = (babel: typeof Babel): Babel.PluginObj => ({
    visitor: {},
    // Runs before jiti's plugins.
    pre({ path: program }) {
      recordEarlyCode(babel, resolve(filename), program);
      program.traverse({
        ClassDeclaration: { exit: (path) => compileDecorators(babel, path, hasCode) },
        ClassBody: ({ node }) => orderFields(babel, node),
        ImportDeclaration({ node: { source } }) {
          // With `baseUrl`, jiti would take firebase.json for the package "firebase".
          if (!/^[\w-]+$/.test(source.value) || !jiti.esmResolve(source.value, { try: true })?.endsWith(".json"))
            return;
          const packages = createJiti(filename, { ...OPTIONS, tsconfigPaths: false });
          source.value = packages.esmResolve(source.value, { try: true }) ?? source.value;
        },
        ImportSpecifier({ node, parent, scope }) {
          // A barrel may export a type that it imports, and `Object.values()` reads every export.
          if (scope.getBinding(node.local.name)?.referencePaths.every((use) => use.parent.type === "ExportSpecifier"))
            return;
          if (parent.type === "ImportDeclaration" && "name" in node.imported)
            imported.push(`${parent.source.value} ${node.imported.name}`);
        },
      });
      program.scope.crawl();
    },
  });
  const code = jiti.transform({
    ...options,
    filename,
    interopDefault: true,
    jsx: filename.endsWith("x") && { runtime: "automatic" },
    babel: { plugins: [plugin], sourceMaps: "inline", sourceFileName: filename, inputSourceMap: false },
  });
  addSourceMap(filename, code);
  const helpers = `var { ${Object.keys(HELPERS).join()} } = require("pulsewire:helpers");`;
  // jiti does not document the name `jitiImport`, so its version is pinned.
  return { code: `"use strict"; ${helpers} jitiImport = __interop(jitiImport, ${JSON.stringify(imported)});\n${code}` };
}

/**
 * Replaces jiti's `interopDefault`, which keeps the `undefined` that a circular import first gives, and ignores a misspelled
 * name. A missing name fails only when it is read, because it may be a type.
 */
function withInterop(load: Import, imported: readonly string[]): Import {
  return async (specifier) => {
    let exports = await load(specifier);
    // Node finds only some of the names that CommonJS exports. The second import gets them all from `require.cache`.
    if (isModuleNamespaceObject(exports)) exports = await load(specifier);
    return new Proxy(Object(exports), {
      get(target, name) {
        if (name === "__esModule") return true;
        if (name === "default" && !(name in target && (target.__esModule || isModuleNamespaceObject(target))))
          return exports;
        if (name in target || !imported.includes(`${specifier} ${String(name)}`)) return target[name];
        throw new SyntaxError(`"${specifier}" has no export "${String(name)}", or is part of a circular import`);
      },
    });
  };
}
