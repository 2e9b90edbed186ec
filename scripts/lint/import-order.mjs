// An oxlint configuration that lets a folder of src/ import only from the rows below its own in a drawing.
import { readdirSync, readFileSync } from "node:fs";

const PAGE = "docs/contributing/source-folders.md";
const page = readFileSync(new URL(`../../${PAGE}`, import.meta.url), "utf8");

/**
 * @param {string} folder the package's folder
 * @param {string} heading the section that has its drawing
 */
function overridesOf(folder, heading) {
  const [drawing] = new RegExp(`(?<=## ${heading}.*?\`\`\`text\\r?\\n)[^\`]*`, "s").exec(page) ?? [""];
  // A row is a list of names, and then its description after at least two spaces.
  const rows = drawing.split("\n").map((line) => line.split("  ")[0].split(", "));

  return readdirSync(new URL(`../../packages/${folder}/src`, import.meta.url)).map((name) => {
    const row = rows.findIndex((names) => names.includes(name));
    if (row === -1) throw new Error(`add ${name} to "${heading}" in ${PAGE}`);
    const forbidden = rows
      .slice(0, row + 1)
      .flat()
      .filter((other) => other !== name);
    const regex = `^(\\.\\.?/)+(src/)?(${forbidden.join("|")})(/|$)|^@pulsewire/${folder}(/|$)`;
    const message = `${name} may import only from the rows below it in ${PAGE}`;
    return {
      files: [`**/packages/${folder}/src/${name}`, `**/packages/${folder}/src/${name}/**`],
      rules: { "no-restricted-imports": ["error", { patterns: [{ regex, message }] }] },
    };
  });
}

export default {
  categories: { correctness: "off" },
  // Rejects types written as `import("…").Name`, which no-restricted-imports does not see.
  rules: { "typescript/consistent-type-imports": "error" },
  overrides: [
    ...overridesOf("client", "Folders of the client"),
    ...overridesOf("nestjs", "Folders of the NestJS package"),
    { files: ["**/on-demand.d.cts"], rules: { "typescript/consistent-type-imports": "off" } },
  ],
};
