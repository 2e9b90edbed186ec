// Reads the project's overrides, and writes the one that gives libraries the drop-in instead of the official client.
// npm has it in `overrides` of package.json, and Yarn in `resolutions`. pnpm before 11 has it in `pnpm.overrides`,
// unless pnpm-workspace.yaml already has the project's overrides.
import { join } from "node:path";
import { CommandError } from "../lib/command-error.mjs";
import { officialClient } from "./dependencies.mjs";
import { readText } from "./manifest.mjs";
import { pnpmMajor } from "./package-manager.mjs";
import { vendorPath } from "./project.mjs";

/**
 * @import { Tarball } from "../build/tarballs.mjs"
 * @import { Dependency } from "./dependencies.mjs"
 * @import { Project } from "./project.mjs"
 */

/** Matches the override's value, from any build. */
const ownSpec = new RegExp(`file:(\\./)?${vendorPath}/${officialClient}-[\\w.-]+\\.tgz`, "g");
const reference = `$${officialClient}`;
const yamlOverrides = /^(["']?)overrides\1:.*(\r?\n([ \t#].*)?)*/m;

/**
 * Throws if an override would replace one of the packages.
 * @param {Project} project
 * @param {readonly Dependency[]} dependencies
 */
export function checkOverrides({ root: { data, file, folder } }, dependencies) {
  const yamlFile = join(folder, "pnpm-workspace.yaml");
  const yaml = overridesIn(readText(yamlFile)).replace(ownSpec, () => reference);
  const json = JSON.stringify(tablesOf(data)).replace(ownSpec, () => reference);
  for (const { key } of dependencies) {
    // "$name" refers to the project's own dependency, and an object overrides only the package's dependencies.
    const override = new RegExp(`(^|[\\s"'>{,]|(?<!@pulsewire)/)${key}(@[^"':>]*)?["']?:\\s*["']?[^\\s"'$\{]`);
    const place = override.test(json) ? file : override.test(yaml) ? yamlFile : undefined;
    if (place !== undefined) throw conflict(place, key);
  }
}

/**
 * Points an earlier run's override at the current tarball, and adds one if `isReplacing`. Changes the root's manifest.
 * @param {Project} project
 * @param {Tarball} dropIn
 * @param {boolean} isReplacing
 * @returns {Promise<[string, string][]>} the other files to write
 */
export async function updateOverride({ root: { data, file, folder }, packageManager }, dropIn, isReplacing) {
  const spec = `file:${vendorPath}/${dropIn.file}`;
  for (const table of tablesOf(data)) {
    for (const [key, value] of Object.entries(table ?? {}))
      if (typeof value === "string") table[key] = value.replace(ownSpec, spec);
  }
  const yamlFile = join(folder, "pnpm-workspace.yaml");
  const original = readText(yamlFile);
  let yaml = original.replace(ownSpec, spec);

  const withEntry = (table, value) => {
    if (![undefined, value, reference].includes(table?.[officialClient])) throw conflict(file, officialClient);
    return { [officialClient]: value, ...table };
  };
  const withNpmEntry = (table) => {
    const nested = table?.[officialClient];
    if (typeof nested !== "object" || nested === null) return withEntry(table, reference);
    // An object overrides the package's dependencies, and its "." the package itself.
    if (![undefined, reference].includes(nested["."])) throw conflict(file, officialClient);
    return { ...table, [officialClient]: { ".": reference, ...nested } };
  };
  if (isReplacing) {
    // npm refuses an override that differs from a direct dependency's spec. The reference always matches that spec.
    if (packageManager === "npm") data.overrides = withNpmEntry(data.overrides);
    else if (packageManager === "yarn") data.resolutions = withEntry(data.resolutions, spec);
    else if (await usesYaml(folder, data, yaml)) yaml = withYamlEntry(yamlFile, yaml, spec);
    else data.pnpm = { ...data.pnpm, overrides: withEntry(data.pnpm?.overrides, spec) };
  }
  return yaml === original ? [] : [[yamlFile, yaml]];
}

/** pnpm 9 reads overrides only from package.json, and pnpm 11 only from YAML. pnpm 10 reads either, but not both. */
async function usesYaml(folder, data, yaml) {
  return (await pnpmMajor(folder)) >= 11 || (yamlOverrides.test(yaml) && data.pnpm?.overrides === undefined);
}

/** Edits the text, which keeps its comments and format. */
function withYamlEntry(file, yaml, spec) {
  const existing = new RegExp(`[\\s{,]["']?${officialClient}["']?:\\s*["']?([^\\s"',}]*)`).exec(overridesIn(yaml))?.[1];
  if (existing === spec || existing === reference) return yaml;
  if (existing !== undefined) throw conflict(file, officialClient);
  const newline = yaml.includes("\r\n") ? "\r\n" : "\n";
  const entry = `${officialClient}: "${spec}"`;
  if (!yamlOverrides.test(yaml))
    return `${yaml}${/(^|\n)$/.test(yaml) ? "" : newline}overrides:${newline}  ${entry}${newline}`;
  return yaml.replace(yamlOverrides, (block) => {
    if (/^\S+:\s*\{/.test(block)) return block.replace("{", `{ ${entry},`);
    const indent = /^ +(?=[^\s#])/m.exec(block)?.[0] ?? "  ";
    return block.replace(/.*/, `$&${newline}${indent}${entry}`);
  });
}

function overridesIn(yaml) {
  return yamlOverrides.exec(yaml)?.[0].replace(/(^|\s)#.*/g, "") ?? "";
}

function tablesOf(data) {
  return [data.overrides, data.resolutions, data.pnpm?.overrides];
}

function conflict(file, name) {
  return new CommandError(`${file} overrides ${name}; remove that override and run this again`);
}
