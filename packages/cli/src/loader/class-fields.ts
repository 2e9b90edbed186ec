// jiti initializes fields before parameter properties. tsc lets a field read one only if it uses the opposite order.
import type * as Babel from "@babel/core";

/** Moves a class's field initializers into its constructor, if one of them reads a parameter property. */
export function orderFields({ types }: typeof Babel, { body: members }: Babel.types.ClassBody): void {
  const method = members.find((each) => types.isClassMethod(each, { kind: "constructor" }));
  if (!types.isClassMethod(method)) return;
  const names = method.params.flatMap((each) =>
    each.type === "TSParameterProperty" ? Object.keys(types.getBindingIdentifiers(each.parameter)) : [],
  );
  const fields = members
    .filter((each) => each.type === "ClassProperty" || each.type === "ClassPrivateProperty")
    .filter((each) => !each.static);
  let readsParameter = false;
  for (const { value } of fields.filter((each) => !types.isFunction(each.value))) {
    types.traverseFast(value, (node) => {
      readsParameter ||= names.some((name) => types.matchesPattern(node, ["this", name]));
    });
  }
  if (!readsParameter) return;
  const { body } = method.body;
  let index = body.findIndex(isSuperCall);
  for (const field of fields) {
    if (!field.value) continue;
    const isComputed = ("computed" in field && field.computed) || types.isLiteral(field.key);
    const target = types.memberExpression(types.thisExpression(), types.cloneNode(field.key), isComputed);
    body.splice(++index, 0, types.expressionStatement(types.assignmentExpression("=", target, field.value)));
    field.value = null;
  }
}

function isSuperCall(node: Babel.types.Statement): boolean {
  return node.type === "ExpressionStatement" && "callee" in node.expression && node.expression.callee.type === "Super";
}
