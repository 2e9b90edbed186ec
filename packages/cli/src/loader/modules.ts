// Runs each TypeScript file once, and leaves JavaScript to Node, so the file and the command share their packages.
// `jiti.import()` is not used: it runs a failed file again, and keeps the `undefined` that a circular import first gives.
import { readFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { compile, type Imported } from "./compile.ts";
import { type Resolver, resolverFor } from "./resolve.ts";

type Exports = Record<PropertyKey, unknown>;

interface Module {
  exports: Exports;
  /** Resolves once the file has run. */
  done?: unknown;
  readonly waitsFor: Set<Module>;
}

const modules = new Map<string, Module>();

/** Returns the exports of a file, given its real path. */
export async function importTypeScript(entry: string): Promise<Exports> {
  const module = start(entry, entry, true);
  await module.done;
  return exportsOf(module.exports);
}

function start(file: string, entry: string, isAsync: boolean): Module {
  const started = modules.get(file);
  if (started !== undefined) return started;
  const { imports, run } = compile(file, isAsync);
  const module: Module = { exports: {}, waitsFor: new Set() };
  modules.set(file, module);
  const { resolve, isCommonJs } = resolverFor(file, entry);
  const nodeRequire = createRequire(file);

  const load = async (specifier: string): Promise<Exports> => {
    if (isBuiltin(specifier) || specifier.startsWith("data:")) return await import(specifier);
    const path = resolve(specifier, "import");
    if (path.endsWith(".json")) return namespaceOf(nodeRequire(path));
    if (!needsCompiler(path)) {
      const namespace = await import(pathToFileURL(path).href);
      // Node finds only some of the names that CommonJS exports.
      const cached = nodeRequire.cache[path];
      if (cached === undefined || cached.exports !== namespace.default) return namespace;
      // Unlike Node, tsc imports the default export of a compiled ES module.
      return isCommonJs && cached.exports?.default ? exportsOf(cached.exports) : namespaceOf(cached.exports);
    }
    const other = start(path, entry, true);
    if (!isWaiting(other, module)) {
      module.waitsFor.add(other);
      await other.done;
      module.waitsFor.delete(other);
    }
    return exportsOf(other.exports);
  };
  const require = (specifier: string): Exports => {
    if (isBuiltin(specifier)) return nodeRequire(specifier);
    const path = resolve(specifier, "require");
    return needsCompiler(path) ? start(path, entry, false).exports : nodeRequire(path);
  };
  const importSync = (specifier: string): Exports => {
    const imported = imports.get(specifier);
    if (isAsync || imported === undefined) return require(specifier);
    return isOnlyTypes(specifier, imported, resolve) ? {} : checked(exportsOf(require(specifier)), specifier, imported);
  };
  const url = pathToFileURL(file).href;
  const urlOf = (specifier: string): string => {
    if (/^(\.|\/|\w+:)/.test(specifier)) return new URL(specifier, url).href;
    return isBuiltin(specifier) ? `node:${specifier}` : pathToFileURL(resolve(specifier, "import")).href;
  };
  const variables = {
    module,
    exports: module.exports,
    require: Object.assign(importSync, nodeRequire),
    __filename: file,
    __dirname: dirname(file),
    __importMeta: { url, filename: file, dirname: dirname(file), main: false, resolve: urlOf },
    __import: (specifier: unknown) => load(String(specifier)),
    async jitiImport(specifier: string) {
      const imported = imports.get(specifier) ?? { names: [], isUsed: true };
      return isOnlyTypes(specifier, imported, resolve) ? {} : checked(await load(specifier), specifier, imported);
    },
  };
  // The importer must first record that it waits, for a circular import to be found.
  module.done = isAsync ? Promise.resolve(variables).then(run) : run(variables);
  return module;
}

/** Includes the project's JavaScript that imports TypeScript, which Node would run a second time. */
function needsCompiler(path: string): boolean {
  if (/\.[cm]?tsx?$/.test(path)) return true;
  const isOwnScript = /\.m?js$/.test(path) && !path.includes("node_modules");
  return (
    isOwnScript && /^(import|export|\}).*(from|(?<=import)) *["'].*\.[cm]?ts["']/m.test(readFileSync(path, "utf8"))
  );
}

function isWaiting(module: Module, target: Module): boolean {
  return module === target || [...module.waitsFor].some((each) => isWaiting(each, target));
}

/** tsc drops an import of interfaces, even if a decorated member uses them. */
function isOnlyTypes(specifier: string, { names, isUsed }: Imported, resolve: Resolver["resolve"]): boolean {
  if (isUsed || isBuiltin(specifier)) return false;
  try {
    const source = readFileSync(resolve(specifier, "import"), "utf8");
    const isType = (name: string): boolean =>
      new RegExp(`export (interface|type) ${name}\\b`).test(source) &&
      !new RegExp(`(class|const) ${name}\\b`).test(source);
    return names.length > 0 && names.every(isType);
  } catch {
    // The module has only declarations.
    return true;
  }
}

/** Gives CommonJS its default export, which is `module.exports`. */
function namespaceOf(exports: Exports): Exports {
  const target: Exports = Object(exports);
  // A proxy cannot replace a read-only property.
  if (Object.hasOwn(target, "default")) return { ...target, default: exports };
  // A proxy keeps `import * as moment` callable.
  return new Proxy(target, {
    has: (_, name) => name === "default" || name in target,
    get: (_, name) => (name === "default" ? exports : target[name]),
  });
}

function exportsOf(exports: Exports): Exports {
  return exports?.["__esModule"] ? exports : namespaceOf(exports);
}

/** Throws when the file reads a name that the module does not export. Importing one is no error: it may be a type. */
function checked(exports: Exports, specifier: string, { names }: Imported): Exports {
  if (names.length === 0) return exports;
  return new Proxy(exports, {
    get(target, name) {
      if (name in target || !names.includes(String(name))) return target[name];
      throw new SyntaxError(`"${specifier}" has no export "${String(name)}", or is part of a circular import`);
    },
  });
}
