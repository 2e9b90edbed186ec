const MAX_DECLARATIONS = 50_000;
const MAX_NAME_LENGTH = 1000;
const MAX_STEPS = 10_000_000;

/**
 * Rejects a decoded FileDescriptorSet that protobufjs would take too long to load. It revisits all fields of a message
 * for each one it adds, and may search all types for each extension and each relative type name.
 */
export function checkDescriptorSet(set: object): void {
  const declarations = [set];
  let packages = 0;
  let types = 0;
  let searches = 0;
  let fieldSteps = 0;
  for (const declaration of declarations) {
    for (const [key, value] of Object.entries(declaration)) {
      if (typeof value === "string" && key !== "defaultValue") {
        checkLimit(value.length, MAX_NAME_LENGTH, "characters in a name");
        if (key === "package") packages += value.split(".").length;
        const isReference = key === "typeName" || key === "inputType" || key === "outputType";
        if (key === "extendee" || (isReference && !value.startsWith("."))) searches += 1;
      } else if (Array.isArray(value) && typeof value[0] === "object") {
        if (key === "field" || key === "oneofDecl") fieldSteps += value.length ** 2;
        else if (key !== "value") types += value.length;
        for (const member of value) declarations.push(member as object);
      }
      checkLimit(declarations.length + packages, MAX_DECLARATIONS, "declarations");
    }
  }
  checkLimit(fieldSteps + 4 * searches * (types + packages), MAX_STEPS, "steps to load");
}

function checkLimit(count: number, limit: number, what: string): void {
  if (count > limit) throw new RangeError(`the Protobuf definition exceeds the limit of ${limit} ${what}`);
}
