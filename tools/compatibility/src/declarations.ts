import path from "node:path";
import ts from "typescript-5.9";
import { BROWSER, packages, root } from "./packages.ts";

const options: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  lib: ["lib.es2023.d.ts"],
  types: ["node"],
  strict: true,
  exactOptionalPropertyTypes: true,
};

const cache = ts.createModuleResolutionCache(root, (file) => file, options);

function resolve(entry: string, from: string, mode: ts.ResolutionMode = ts.ModuleKind.ESNext) {
  const [settings, cached] = entry.endsWith(BROWSER)
    ? [{ ...options, customConditions: ["browser"] }]
    : [options, cache];
  return ts.resolveModuleName(entry.replace(BROWSER, ""), from, settings, ts.sys, cached, undefined, mode)
    .resolvedModule;
}

/** Returns the declaration file of an entry point in the current build. */
export function declarationFile(entry: string): string {
  const found = resolve(entry, path.join(root, "index.ts"));
  if (found === undefined) throw new Error(`cannot resolve the entry point ${entry}`);
  return found.resolvedFileName;
}

export function createProgram(files: string[]): ts.Program {
  const host = ts.createCompilerHost(options);
  host.getModuleResolutionCache = () => cache;
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  // A recorded API imports third-party types, which must be the same copies that the packages use.
  host.resolveModuleNameLiterals = (literals, from, _reference, _options, source) =>
    literals.map((literal) => {
      let resolvedModule = resolve(literal.text, from, ts.getModeForUsageLocation(source, literal, options));
      for (const { directory } of files.includes(path.normalize(from)) ? packages : []) {
        resolvedModule ??= resolve(literal.text, path.join(directory, "index.ts"));
      }
      return { resolvedModule };
    });
  return ts.createProgram(files, options, host);
}

export function moduleOf(program: ts.Program, file: string): ts.Symbol {
  const source = program.getSourceFile(file);
  const module = source && program.getTypeChecker().getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is not a module`);
  return module;
}

export function resolveAlias(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

export function exportsOf(checker: ts.TypeChecker, module: ts.Symbol): Map<string, ts.Symbol> {
  return new Map(checker.getExportsOfModule(module).map((symbol) => [symbol.name, resolveAlias(checker, symbol)]));
}

export function isThirdParty(symbol: ts.Symbol | undefined): boolean {
  return symbol?.declarations?.[0]?.getSourceFile().fileName.includes("/node_modules/") ?? false;
}
