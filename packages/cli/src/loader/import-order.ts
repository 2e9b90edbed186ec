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

const earlyCode = new Map<string, readonly EarlyCode[]>();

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
  const found = above.flatMap((statement, index) => {
    const isDeclaration = statement.isDeclaration();
    if (statement.isEmptyStatement() || (isDeclaration && !mayLoadSettings(types, statement))) return [];
    const specifier = specifiers.slice(index).find((each) => each !== undefined) ?? "";
    return { line: statement.node.loc?.start.line ?? 1, specifier, isDeclaration };
  });
  earlyCode.set(file, found);
}

/** A declaration is reported only if loading the project has changed `process.env`. */
export function importOrderWarnings(hasChangedEnvironment: boolean): string[] {
  return [...earlyCode].flatMap(([file, found]) => {
    const first = found.find(({ isDeclaration }) => hasChangedEnvironment || !isDeclaration);
    if (first === undefined || !compilesToCommonJs(file)) return [];
    return (
      `${relative(".", file)}:${first.line} runs after the import of "${first.specifier}" here, but before it when tsc ` +
      'compiles it. Move that code to a module that you import first, as in import "./env"'
    );
  });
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

/** Whether a declaration passes `process.env` to a call, or calls a function of the project or of a package. */
function mayLoadSettings(types: typeof Babel.types, { node, scope }: Statement): boolean {
  const declaration = node.type === "ExportNamedDeclaration" ? node.declaration : node;
  if (declaration?.type !== "VariableDeclaration") return false;
  const isForeign = (callee: Babel.types.Node): boolean => {
    if (callee.type === "MemberExpression") return isForeign(callee.object);
    if (callee.type === "CallExpression") return types.isIdentifier(callee.callee, { name: "require" });
    const origin = callee.type === "Identifier" ? scope.getBinding(callee.name)?.path.parent : undefined;
    return origin !== undefined && !(origin.type === "ImportDeclaration" && isBuiltin(origin.source.value));
  };
  const isEnvironment = (argument: Babel.types.Node): boolean => types.matchesPattern(argument, "process.env");
  let mayLoad = false;
  for (const { init } of declaration.declarations.filter((each) => !types.isFunction(each.init))) {
    types.traverseFast(init, (each) => {
      mayLoad ||= each.type === "CallExpression" && (isForeign(each.callee) || each.arguments.some(isEnvironment));
    });
  }
  return mayLoad;
}
