import ts from "typescript-5.9";
import { createProgram, declarationFile, exportsOf, isThirdParty, moduleOf, resolveAlias } from "./declarations.ts";

/** Returns one declaration file with everything reachable from the entry points, each exported as a namespace. */
export function bundleDeclarations(entries: string[]): string {
  const program = createProgram(entries.map(declarationFile));
  const checker = program.getTypeChecker();
  const names = new Map<ts.Symbol, string>();
  const imports = new Map<ts.Symbol, string>();

  function nameOf(symbol: ts.Symbol): string {
    const base = /^\w+$/.test(symbol.name) ? symbol.name : "entry";
    for (let n = 1; !names.has(symbol); n++) {
      const name = n === 1 ? base : `${base}$${n}`;
      const isGlobal = checker.resolveName(name, undefined, ts.SymbolFlags.All, false) !== undefined;
      if (!isGlobal && ![...names.values()].includes(name)) names.set(symbol, name);
    }
    return names.get(symbol) as string;
  }

  function rewrite(node: ts.Node): ts.Node | undefined {
    if (node.kind === ts.SyntaxKind.ExportKeyword) return undefined;
    // The parameters of a protected constructor would pull in internal types.
    if (ts.isConstructorDeclaration(node) && ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Protected) {
      return ts.factory.createConstructorDeclaration(node.modifiers, [], undefined);
    }
    if (ts.isClassElement(node) && node.getFullText().includes("@internal")) return undefined;
    const symbol = ts.isEntityName(node) ? checker.getSymbolAtLocation(node) : undefined;
    if (symbol !== undefined) {
      const target = resolveAlias(checker, symbol);
      const statement = target.declarations?.map(statementOf)[0];
      if (isThirdParty(target) && !isThirdParty(symbol)) {
        if (!imports.has(target)) imports.set(target, nameOf(symbol));
        return ts.factory.createIdentifier(imports.get(target) as string);
      }
      if (!isThirdParty(target) && statement && ts.isSourceFile(statement.parent ?? statement)) {
        return ts.factory.createIdentifier(nameOf(target));
      }
    }
    return ts.visitEachChild(node, rewrite, undefined);
  }

  const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed });
  const lines = entries.map(
    (entry) => `export { ${nameOf(moduleOf(program, declarationFile(entry)))} as "${entry}" };`,
  );
  // Printing a declaration adds the symbols that it refers to, and the loop reaches those too.
  for (const [symbol, name] of names) {
    for (const node of symbol.declarations ?? []) {
      if (ts.isSourceFile(node)) {
        const members = [...exportsOf(checker, symbol)].map(([as, member]) => renamed(nameOf(member), as));
        lines.push(`declare namespace ${name} {\n    export { ${members.join(", ")} };\n}`);
      } else if (ts.isImportSpecifier(node)) {
        const from = node.parent.parent.parent.moduleSpecifier.getText();
        lines.unshift(`import { ${renamed((node.propertyName ?? node.name).text, name)} } from ${from};`);
      } else if (ts.isImportClause(node)) {
        lines.unshift(`import ${name} from ${node.parent.moduleSpecifier.getText()};`);
      } else {
        lines.push(
          printer.printNode(ts.EmitHint.Unspecified, rewrite(statementOf(node)) ?? node, node.getSourceFile()),
        );
      }
    }
  }
  return `${lines.join("\n")}\n`;
}

function statementOf(node: ts.Node): ts.Node {
  return ts.isVariableDeclaration(node) ? node.parent.parent : node;
}

function renamed(name: string, as: string): string {
  return name === as ? name : `${name} as ${as}`;
}
