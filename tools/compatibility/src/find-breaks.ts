import ts from "typescript-5.9";
import { exportsOf, isThirdParty } from "./declarations.ts";

/** Whether users supply a value (`in`) or receive it (`out`). An exported type by itself has no direction. */
type Direction = "in" | "out" | "none";
const opposite = { in: "out", out: "in", none: "none" } as const;
const { TypeFlags, SymbolFlags, ModifierFlags, SignatureKind } = ts;
const OBJECT = TypeFlags.Object | TypeFlags.Intersection;
const TOP = TypeFlags.Any | TypeFlags.Unknown;

/**
 * Lists the breaking changes between two versions of a module. `values` names the exports that exist at runtime.
 *
 * Assignability alone is not enough: it accepts a removed optional property and rejects every class with private fields.
 */
export function findBreaks(
  checker: ts.TypeChecker,
  released: ts.Symbol,
  current: ts.Symbol,
  values: string[],
): string[] {
  const results = new Map<ts.Type, Map<ts.Type, Partial<Record<Direction, string[]>>>>();
  const typeOf = (symbol: ts.Symbol) => checker.getTypeOfSymbol(symbol);
  const constants = new Set([...exportsOf(checker, released).values()].map(typeOf));
  const show = (type: ts.Type) => checker.typeToString(type);

  function compare(old: ts.Type, now: ts.Type, at: string, direction: Direction): string[] {
    if (old === now) return [];
    const before = branchesOf(old);
    const wasGeneric = before.some((type) => type.flags & TypeFlags.Instantiable);
    const after = wasGeneric ? branchesOf(now) : branchesOf(now).map(withoutTypeArguments).flatMap(branchesOf);
    const path = nameOf(old) ?? at;
    const breaks = before.flatMap((type) => {
      if (after.includes(type)) return [];
      const candidates = after.filter((other) => canMatch(type, other));
      if (candidates.length === 0) return [`${path} no longer includes ${show(type)}`];
      const name = nameOf(type) ?? path;
      return best(
        name,
        mostSimilar(type, candidates).map((other) => compareOnce(type, other, name, direction)),
      );
    });
    // A union may gain literals, such as error codes, but a result must not gain another kind of value.
    for (const type of direction === "out" ? after : []) {
      if (before.includes(type)) continue;
      const widen = (other: ts.Type) => (type.isLiteral() ? checker.getBaseTypeOfLiteralType(other) : other);
      if (!before.some((other) => canMatch(type, widen(other)))) breaks.push(`${path} may now be ${show(type)}`);
    }
    return breaks;
  }

  /** A released program passes no argument for a type parameter that was added later. */
  function withoutTypeArguments(type: ts.Type): ts.Type {
    if (type.flags & TypeFlags.Substitution) return withoutTypeArguments((type as ts.SubstitutionType).baseType);
    if (type.flags & TypeFlags.Conditional) return type.getConstraint() ?? type;
    return type.getDefault() ?? type;
  }

  function canMatch(a: ts.Type, b: ts.Type): boolean {
    if (a.isLiteral() && b.isLiteral() && a.value === b.value) return true;
    const kinds = [OBJECT, TypeFlags.Instantiable, TypeFlags.UniqueESSymbol];
    return kinds.some((kind) => a.flags & kind && b.flags & kind) || checker.isTypeAssignableTo(a, b);
  }

  function compareOnce(old: ts.Type, now: ts.Type, at: string, direction: Direction): string[] {
    if (old === now || now.flags & TOP) return [];
    const known = results.get(old)?.get(now) ?? {};
    results.set(old, (results.get(old) ?? new Map()).set(now, known));
    if (known[direction] === undefined) {
      // Ends the recursion for a type that refers to itself.
      known[direction] = [];
      known[direction] = [...new Set(compareStructure(old, now, at, direction))];
    }
    return known[direction];
  }

  function compareStructure(old: ts.Type, now: ts.Type, at: string, direction: Direction): string[] {
    if (old.flags & TypeFlags.TypeParameter) {
      const bound = (type: ts.Type) => type.getConstraint() ?? checker.getUnknownType();
      return compare(bound(old), bound(now), at, "none");
    }
    if (!(old.flags & OBJECT)) return [];
    const target = (old as ts.TypeReference).target;
    if (target?.typeParameters && target === (now as ts.TypeReference).target) {
      const argument = (type: ts.Type, i: number) => checker.getTypeArguments(type as ts.TypeReference)[i] as ts.Type;
      return target.typeParameters.flatMap((_, i) => compare(argument(old, i), argument(now, i), at, direction));
    }
    return [
      ...compareMembers(old, now, at, direction),
      ...checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
        const index = checker.getIndexInfosOfType(now).find((other) => other.keyType === keyType);
        return index ? compare(type, index.type, `${at}[]`, direction) : [`${at}[] was removed`];
      }),
      ...[SignatureKind.Call, SignatureKind.Construct].flatMap((kind) =>
        signaturesOf(old, kind).flatMap((signature) => {
          const overloads = signaturesOf(now, kind).map((other) => compareCall(signature, other, at, direction));
          return overloads.length > 0 ? best(at, overloads) : [`${at} is no longer callable`];
        }),
      ),
    ];
  }

  function compareMembers(old: ts.Type, now: ts.Type, at: string, direction: Direction): string[] {
    const [before, after] = [membersOf(old), membersOf(now)];
    const members = [...before.values()];
    // Only the library can create a type with private members.
    const isSealed = members.some((member) => visibility(member.valueDeclaration) < 2);
    const breaks = [...before].flatMap(([name, member]) => {
      const other = after.get(name);
      if (visibility(member.valueDeclaration) === 0 || name === "prototype") return [];
      if (!other || visibility(other.valueDeclaration) < visibility(member.valueDeclaration)) {
        return [`${at}.${name} was removed`];
      }
      if (isOptional(member) && !isOptional(other)) return [`${at}.${name} is now required`];
      if (isThirdParty(member) && isThirdParty(other)) return [];
      return compare(typeOf(member), typeOf(other), `${at}.${name}`, isSealed ? "out" : direction);
    });
    // Users build inputs and implement interfaces with methods, except for those that describe a constant.
    const isContract = old.symbol?.flags & SymbolFlags.Interface && members.some((m) => m.flags & SymbolFlags.Method);
    if ((direction === "in" || (isContract && !constants.has(old))) && !isSealed) {
      for (const [name, member] of after) {
        if (!before.has(name) && !isOptional(member)) breaks.push(`${at}.${name} is new and required`);
      }
    }
    return breaks;
  }

  function compareCall(old: ts.Signature, now: ts.Signature, at: string, direction: Direction): string[] {
    const required = ({ parameters }: ts.Signature) =>
      parameters.filter(({ valueDeclaration: p }) => p && ts.isParameter(p) && !p.questionToken && !p.dotDotDotToken);
    return [
      ...(direction === "out" && required(now).length > required(old).length ? [`${at} requires more arguments`] : []),
      ...old.parameters.flatMap((parameter, i) => {
        const [other, path] = [now.parameters[i], `${at}(${parameter.name})`];
        return other ? compare(typeOf(parameter), typeOf(other), path, opposite[direction]) : [`${path} was removed`];
      }),
      ...(old.getReturnType().flags & TypeFlags.Void && direction !== "in"
        ? []
        : compare(old.getReturnType(), now.getReturnType(), `${at}()`, direction)),
    ];
  }

  function signaturesOf(type: ts.Type, kind: ts.SignatureKind): ts.Signature[] {
    return checker.getSignaturesOfType(type, kind).filter(({ declaration }) => visibility(declaration) === 2);
  }

  const exported = exportsOf(checker, current);
  const breaks = [...exportsOf(checker, released)].flatMap(([name, old]) => {
    const now = exported.get(name);
    if (now === undefined) return [`${name} was removed`];
    const found: string[] = [];
    if (values.includes(name)) {
      if (now.flags & SymbolFlags.Value) found.push(...compare(typeOf(old), typeOf(now), name, "out"));
      else found.push(`${name} is no longer a value`);
    }
    if (old.flags & SymbolFlags.Type) {
      if (!(now.flags & SymbolFlags.Type)) return [`${name} is no longer a type`];
      const [[oldMin, oldMax], [min, max]] = [arity(old), arity(now)];
      if (min > oldMin || max < oldMax) found.push(`${name} takes different type arguments`);
      found.push(...compare(checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(now), name, "none"));
    }
    return found;
  });
  return [...new Set(breaks)];
}

function branchesOf(type: ts.Type): ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** Keeps the union members that share the most property names with a type. */
function mostSimilar(type: ts.Type, candidates: ts.Type[]): ts.Type[] {
  if (candidates.length === 1) return candidates;
  const shared = candidates.map((other) => type.getProperties().filter(({ name }) => other.getProperty(name)).length);
  return candidates.filter((_, i) => shared[i] === Math.max(...shared));
}

/** Returns the fewest and the most type arguments that a named type accepts. */
function arity(symbol: ts.Symbol): [number, number] {
  const declaration = symbol.declarations?.find((node) => "typeParameters" in node && !ts.isFunctionLike(node));
  const parameters = [...((declaration as ts.InterfaceDeclaration | undefined)?.typeParameters ?? [])];
  return [parameters.filter((parameter) => !parameter.default).length, parameters.length];
}

/** Picks the closest match among union members or overloads. Breaks in the named types that they use count last. */
function best(at: string, results: string[][]): string[] {
  const own = (breaks: string[]) => breaks.filter((text) => text.startsWith(at)).length;
  return results.reduce((a, b) => ((own(b) - own(a) || b.length - a.length) < 0 ? b : a));
}

function nameOf(type: ts.Type): string | undefined {
  const symbol: ts.Symbol | undefined = type.aliasSymbol ?? type.symbol;
  const isNamed = symbol?.flags & (SymbolFlags.TypeAlias | SymbolFlags.Interface | SymbolFlags.Class);
  return isNamed && !isThirdParty(symbol) ? symbol.name.replace(/\$\d+$/, "") : undefined;
}

function membersOf(type: ts.Type): Map<string, ts.Symbol> {
  // The compiler appends an id to the name of a symbol-keyed member.
  return new Map(type.getProperties().map((member) => [member.name.replace(/@\d+$/, ""), member]));
}

function isOptional(member: ts.Symbol): boolean {
  return (member.flags & SymbolFlags.Optional) !== 0;
}

/** Returns 0 for private, 1 for protected and 2 for public. */
function visibility(declaration: ts.Declaration | undefined): number {
  const flags = declaration ? ts.getCombinedModifierFlags(declaration) : 0;
  const name = ts.getNameOfDeclaration(declaration);
  if (flags & ModifierFlags.Private || (name && ts.isPrivateIdentifier(name))) return 0;
  return flags & ModifierFlags.Protected ? 1 : 2;
}
