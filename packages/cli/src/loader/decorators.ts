// Compiles `experimentalDecorators` and their metadata as tsc does. The plugins in jiti follow Babel's older rules, which
// reject `@IsString() name!: string` and a class that its own decorators refer to.
import type * as Babel from "@babel/core";

type Node = Babel.types.Node;
type Expression = Babel.types.Expression;
type Decorator = (target: object, key?: PropertyKey, detail?: object | number) => object | undefined;

const CONSTRUCTORS: Readonly<Record<string, string>> = {
  TSStringKeyword: "String",
  StringLiteral: "String",
  TSNumberKeyword: "Number",
  NumericLiteral: "Number",
  TSBooleanKeyword: "Boolean",
  BooleanLiteral: "Boolean",
  TSBigIntKeyword: "BigInt",
  TSArrayType: "Array",
  TSTupleType: "Array",
  TSFunctionType: "Function",
};

/** Replaces a class's decorators with calls to {@link DECORATOR_HELPERS} after it. */
export function compileDecorators(
  { types, template }: typeof Babel,
  path: Babel.NodePath<Babel.types.ClassDeclaration>,
  hasCode: (specifier: string) => boolean,
): void {
  const code = template.expression.ast;
  const take = (node: Node): Expression[] => {
    const decorators = "decorators" in node ? node.decorators : null;
    Object.assign(node, { decorators: null });
    return decorators?.map(({ expression }) => expression) ?? [];
  };
  const typeOf = (node: Node | null | undefined): string => {
    const name = runtimeNameOf(node);
    const from = path.scope.getBinding(name.replace(/\..*/, ""))?.path.parent;
    // A reference would keep the import of a module that has only declarations.
    return from?.type === "ImportDeclaration" && !hasCode(from.source.value) ? "Object" : `__typeOf(() => ${name})`;
  };
  const decoratorsOf = (node: Node, params: readonly Node[] | undefined, design: string): Expression | undefined => {
    const all = take(node);
    for (const [index, param] of params?.entries() ?? []) {
      const own = [...take(param), ...(param.type === "AssignmentPattern" ? take(param.left) : [])];
      all.push(...own.map((each) => code`__param(${types.numericLiteral(index)}, ${each})`));
    }
    if (all.length === 0) return undefined;
    const paramtypes = params ? `paramtypes: [${params.map(typeOf).join()}],` : "";
    return types.arrayExpression([...all, code(`__design({ ${paramtypes} ${design} })`)]);
  };

  path.node.id ??= path.scope.generateUidIdentifier("default");
  const { name } = path.node.id;
  const calls: Expression[] = [];
  let constructorParams: readonly Node[] | undefined;
  for (const member of path.node.body.body) {
    const isMethod = member.type === "ClassMethod";
    if (isMethod && member.kind === "constructor") constructorParams = member.params;
    else if (isMethod || member.type === "ClassProperty") {
      const type = typeOf(isMethod ? member.returnType : member);
      const design = isMethod && member.kind === "method" ? `type: Function, returntype: ${type}` : `type: ${type}`;
      const all = decoratorsOf(member, isMethod ? member.params : undefined, design);
      if (all === undefined) continue;
      const { key, computed } = member;
      const id = key.type === "Identifier" && !computed ? types.stringLiteral(key.name) : types.cloneNode(key);
      calls.push(code`__decorateMember(${all}, ${code(member.static ? name : `${name}.prototype`)}, ${id})`);
    }
  }
  const all = decoratorsOf(path.node, constructorParams, "");
  if (all !== undefined) calls.push(code`${name} = __decorateClass(${all}, ${name})`);
  if (calls.length > 0) path.insertAfter(calls.map((call) => types.expressionStatement(call)));
}

/** Returns the name of the value that represents a type, or the type of a field or parameter. */
function runtimeNameOf(node: Node | null | undefined, isReference = false): string {
  if (!node) return "Object";
  if (node.type === "Identifier" && isReference) return node.name;
  if (node.type === "TSQualifiedName") return `${runtimeNameOf(node.left, true)}.${node.right.name}`;
  if (node.type === "TSTypeReference") return runtimeNameOf(node.typeName, true);
  if (node.type === "TSParameterProperty") return runtimeNameOf(node.parameter);
  if (node.type === "AssignmentPattern") return runtimeNameOf(node.left);
  if (node.type === "TSLiteralType") return runtimeNameOf(node.literal);
  if (node.type === "TSUnionType") {
    const members = node.types.filter(({ type }) => type !== "TSNullKeyword" && type !== "TSUndefinedKeyword");
    const [first = "Object", ...others] = new Set(members.map((each) => runtimeNameOf(each)));
    return others.length === 0 ? first : "Object";
  }
  return CONSTRUCTORS[node.type] ?? runtimeNameOf("typeAnnotation" in node ? node.typeAnnotation : undefined);
}

/** The functions that the compiled code calls. */
export const DECORATOR_HELPERS: Readonly<Record<string, unknown>> = {
  __decorateClass: (all: Decorator[], target: object) =>
    all.reduceRight((result, each) => each(result) || result, target),
  __decorateMember(all: Decorator[], target: object, key: PropertyKey) {
    const own: object | undefined = Object.getOwnPropertyDescriptor(target, key);
    const descriptor = all.reduceRight((result, each) => each(target, key, result) || result, own);
    if (descriptor) Object.defineProperty(target, key, descriptor);
  },
  __param: (index: number, decorator: Decorator) => (target: object, key?: PropertyKey) =>
    void decorator(target, key, index),
  __design: (types: object) => (target: object, key?: PropertyKey) => {
    const { defineMetadata } = Reflect as { defineMetadata?: (...args: unknown[]) => void };
    for (const [name, type] of Object.entries(types)) defineMetadata?.(`design:${name}`, type, target, key);
  },
  __typeOf(read: () => object): unknown {
    try {
      const value = read();
      if (typeof value === "function") return value;
      // An enum has the type of its members.
      const members = Object.values(value).map((member) => typeof member);
      if (members.includes("number")) return Number;
      return members.includes("string") ? String : Object;
    } catch {
      // An interface has no value, and a class in a circular import has none yet.
      return Object;
    }
  },
};
