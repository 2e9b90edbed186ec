// Warns of code above an import. tsc's CommonJS output runs it first, whereas Node and jiti run all imports first.
import { isBuiltin } from "node:module";
import { relative } from "node:path";
import type * as Babel from "@babel/core";
import { isProjectFile } from "./loaded-files.ts";
import { compilerOptionsOf, packageOf } from "./project-settings.ts";

type Statement = Babel.NodePath<Babel.types.Statement>;

interface EarlyCode {
  readonly line: number;
  /** The module that is imported below the code. */
  readonly specifier: string;
  /** True for `const result = call()`, which usually has no effect on other modules. */
  readonly isDeclaration: boolean;
}

const earlyCode = new Map<string, EarlyCode>();

/** Returns whether tsc compiles a file of the project to CommonJS. */
export function compilesToCommonJs(file: string): boolean {
  if (!isProjectFile(file) || !/\.(c?ts|tsx)$/.test(file)) return false;
  if (file.endsWith(".cts")) return true;
  const type = packageOf(file)?.manifest["type"];
  const options = compilerOptionsOf(file);
  if (options === undefined) return type === "commonjs";
  return type !== "module" && !/^(es|preserve)/i.test(String(options["module"]));
}

/** Records the code above a file's last import. Call it before a plugin changes the program. */
export function recordEarlyCode(
  { types }: typeof Babel,
  file: string,
  program: Babel.NodePath<Babel.types.Program>,
): void {
  const body = program.get("body");
  const specifiers = body.map(loadedSpecifier);
  const above = body.slice(0, specifiers.findLastIndex((each) => each !== undefined) + 1);
  const statement = above.find((each) => !each.isDeclaration() && !each.isEmptyStatement());
  const first = statement ?? above.find(({ node }) => declaresWithCall(types, node));
  if (first === undefined) return;
  const specifier = specifiers.slice(body.indexOf(first)).find((each) => each !== undefined) ?? "";
  earlyCode.set(file, { line: first.node.loc?.start.line ?? 1, specifier, isDeclaration: statement === undefined });
}

/** A declaration is reported only if loading the project has changed `process.env`. */
export function importOrderWarnings(hasChangedEnvironment: boolean): string[] {
  return [...earlyCode]
    .filter(([file, { isDeclaration }]) => (hasChangedEnvironment || !isDeclaration) && compilesToCommonJs(file))
    .map(
      ([file, { line, specifier }]) =>
        `${relative(".", file)}:${line} runs after the import of "${specifier}" here, but before it when tsc compiles it. ` +
        'Move that code to a module that you import first, as in import "./env"',
    );
}

/** Returns the module that a statement loads, unless it is one of Node's or provides only types. */
function loadedSpecifier({ node, scope }: Statement): string | undefined {
  if (!("source" in node) || !node.source || isBuiltin(node.source.value)) return undefined;
  if (node.type !== "ImportDeclaration")
    return "exportKind" in node && node.exportKind === "type" ? undefined : node.source.value;
  const uses = node.specifiers.flatMap(({ local }) => scope.getBinding(local.name)?.referencePaths ?? []);
  const isType = (use: Babel.NodePath): boolean => use.findParent((each) => each.isTSType()) !== null;
  const isLoaded = node.importKind !== "type" && (node.specifiers.length === 0 || !uses.every(isType));
  return isLoaded ? node.source.value : undefined;
}

function declaresWithCall(types: typeof Babel.types, node: Babel.types.Statement): boolean {
  const declaration = node.type === "ExportNamedDeclaration" ? node.declaration : node;
  if (declaration?.type !== "VariableDeclaration") return false;
  let hasCall = false;
  for (const { init } of declaration.declarations.filter((each) => !types.isFunction(each.init))) {
    types.traverseFast(init, (each) => {
      hasCall ||= each.type === "CallExpression" && !types.isIdentifier(each.callee, { name: "require" });
    });
  }
  return hasCall;
}
