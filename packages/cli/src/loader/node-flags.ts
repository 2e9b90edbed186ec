import { parseArgs } from "node:util";

const LIST = { type: "string", multiple: true } as const;
const OPTIONS = {
  import: LIST,
  loader: LIST,
  "experimental-loader": LIST,
  require: { ...LIST, short: "r" },
  conditions: { ...LIST, short: "C" },
};

/** Returns the values of these flags of Node, from its command line and `NODE_OPTIONS`. */
export function nodeFlags(
  ...names: ("import" | "loader" | "experimental-loader" | "require" | "conditions")[]
): string[] {
  const args = [...process.execArgv, ...(process.env["NODE_OPTIONS"]?.match(/(?:"[^"]*"|\S)+/g) ?? [])];
  const { values } = parseArgs({ args, options: OPTIONS, strict: false });
  return names.flatMap((name) => values[name] ?? []).map((value) => String(value).replace(/^"(.*)"$/, "$1"));
}
