// Compiles one TypeScript file in memory, without checking its types.
import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { compileFunction } from "node:vm";
import type * as Babel from "@babel/core";
import { createJiti } from "jiti";
import { compileDecorators, DECORATOR_HELPERS } from "./decorators.ts";
import { sourceMaps } from "./error-location.ts";

export interface Imported {
  /** The exports that the file names. */
  readonly names: string[];
  /** False if only decorator metadata needs the module. */
  isUsed: boolean;
}

interface Compiled {
  /** By specifier. */
  readonly imports: ReadonlyMap<string, Imported>;
  /** Runs the file with these variables in scope. */
  readonly run: (variables: Readonly<Record<string, unknown>>) => unknown;
}

const MAP = "//# sourceMappingURL=data:application/json;charset=utf-8;base64,";
const FAILURE = "exports.__JITI_ERROR__ = ";

/**
 * Turns imports into `await jitiImport()`, or into `require()` unless `isAsync`. jiti does not document its output, so its
 * version is pinned.
 */
export function compile(filename: string, isAsync: boolean): Compiled {
  const imports = new Map<string, Imported>();
  const plugin = (babel: typeof Babel): Babel.PluginObj => ({
    visitor: {},
    // Runs before jiti's plugins.
    pre({ path: program }) {
      program.traverse({
        ClassDeclaration: { exit: (path) => compileDecorators(babel, path) },
        Import({ parent }) {
          // `imports` does not apply to a dynamic import.
          Object.assign(parent, { callee: babel.types.identifier("__import") });
        },
        MetaProperty(path) {
          if (path.node.meta.name === "import") path.replaceWith(babel.types.identifier("__importMeta"));
        },
      });
      program.scope.crawl();
      program.traverse({
        ImportDeclaration({ node, scope }) {
          // Unlike tsc, Node runs an unused import. Such an extension shows that the file was written for Node.
          const isUnused = node.specifiers.every(({ local }) => scope.getBinding(local.name)?.referenced === false);
          if (isUnused && /\.([cm]?ts|[cm]js)$/.test(node.source.value)) node.specifiers = [];
        },
      });
      listImports(program, imports);
    },
  });
  const output = createJiti(filename, { fsCache: false, interopDefault: false }).transform({
    filename,
    source: readFileSync(filename, "utf8").replace(/^\ufeff/, ""),
    ts: true,
    async: isAsync,
    jsx: filename.endsWith("x") && { runtime: "automatic" },
    babel: { plugins: [plugin], sourceMaps: "inline", sourceFileName: filename, inputSourceMap: false },
  });
  if (output.startsWith(FAILURE)) {
    const { line, message } = JSON.parse(output.slice(FAILURE.length)) as { line: number; message: string };
    throw Object.assign(new SyntaxError(message.trim()), { stack: `${filename}:${line}` });
  }
  const map = Buffer.from(output.slice(output.lastIndexOf(MAP) + MAP.length), "base64");
  sourceMaps.set(filename, new SourceMap(JSON.parse(map.toString())));
  const body = `return (${isAsync ? "async " : ""}() => {\n${output.slice(0, output.lastIndexOf(MAP))}\n})();`;
  return {
    imports,
    run(variables) {
      const scope = { ...DECORATOR_HELPERS, ...variables };
      const start = compileFunction(body, Object.keys(scope), { filename, lineOffset: -1 });
      return start.apply(variables["exports"], Object.values(scope));
    },
  };
}

function listImports({ node, scope }: Babel.NodePath<Babel.types.Program>, imports: Map<string, Imported>): void {
  const isType = (path: Babel.NodePath): boolean =>
    path.isTSType() || (path.isCallExpression() && path.get("callee").isIdentifier({ name: "__typeOf" }));
  for (const statement of node.body) {
    if (!("source" in statement && statement.source)) continue;
    if ("importKind" in statement && statement.importKind === "type") continue;
    const found = imports.get(statement.source.value) ?? { names: [], isUsed: false };
    imports.set(statement.source.value, found);
    const specifiers = "specifiers" in statement ? (statement.specifiers ?? []) : [];
    found.isUsed ||= statement.type !== "ImportDeclaration" || specifiers.length === 0;
    for (const each of specifiers) {
      if (!("local" in each)) continue;
      if (each.type === "ExportSpecifier") found.names.push(each.local.name);
      if (each.type === "ImportDefaultSpecifier") found.names.push("default");
      if (each.type === "ImportSpecifier" && "name" in each.imported) found.names.push(each.imported.name);
      found.isUsed ||= scope.getBinding(each.local.name)?.referencePaths.some((use) => !use.findParent(isType)) ?? true;
    }
  }
}
