// Decides what a package.json lists: the chosen packages, the Pulsewire packages they need, and their peers.
import { join, relative } from "node:path";
import { CommandError } from "../lib/command-error.mjs";
import { readIfExists, vendorPath } from "./project.mjs";

/**
 * @import { Tarball } from "../build/tarballs.mjs"
 * @import { Manifest } from "./manifest.mjs"
 * @import { Project } from "./project.mjs"
 */

/**
 * @typedef {object} Dependency
 * @property {string} key the name in package.json, which is the package's name or `officialClient`
 * @property {Tarball} tarball
 * @property {string} section
 */

export const officialClient = "pulsar-client";
/** A package that is needed in several sections goes in the first of them. */
const sections = ["dependencies", "optionalDependencies", "devDependencies"];

/**
 * Adds `chosen` to the manifest, and points the Pulsewire packages that it already lists at the current tarballs.
 * @param {Manifest} manifest
 * @param {Manifest} root
 * @param {readonly Tarball[]} tarballs
 * @param {readonly Dependency[]} chosen
 * @returns {Dependency[]} all Pulsewire packages in the manifest
 */
export function updateDependencies({ folder, data }, root, tarballs, chosen) {
  /** @type {Map<string, Dependency>} */
  const all = new Map();
  const add = ({ key, tarball, section }) => {
    if (all.has(key) && sections.indexOf(all.get(key).section) <= sections.indexOf(section)) return;
    all.set(key, { key, tarball, section });
    for (const each of tarballs) if (tarball.needs.includes(each.name)) add({ key: each.name, tarball: each, section });
  };
  for (const section of sections) {
    for (const [key, spec] of Object.entries(data[section] ?? {})) {
      const isAlias = key === officialClient && /pulsewire[/-]pulsar-client/.test(spec);
      const tarball = tarballs.find(({ name }) => name === (isAlias ? `@pulsewire/${key}` : key));
      if (tarball !== undefined) add({ key, tarball, section });
    }
  }
  for (const each of chosen) add(each);

  const vendor = relative(folder, join(root.folder, vendorPath)).replaceAll("\\", "/");
  for (const { key, tarball, section } of all.values()) {
    for (const other of sections) if (other !== section) delete data[other]?.[key];
    set(data, section, key, `file:${vendor}/${tarball.file}`);
  }
  // Yarn installs no peers, and pnpm hides them from the project's own imports.
  for (const { tarball, section } of chosen) {
    for (const [name, range] of Object.entries(tarball.peers)) {
      if (listed(data)[name] === undefined) set(data, section, name, peerRange(name, range, data, root.data));
    }
  }
  return [...all.values()];
}

/**
 * Throws if an override would replace one of the packages.
 * @param {Project} project
 * @param {readonly Dependency[]} dependencies
 */
export function checkOverrides({ root: { data, file, folder } }, dependencies) {
  const yamlFile = join(folder, "pnpm-workspace.yaml");
  const yaml = /^overrides:.*(\r?\n([ \t#].*)?)*/m.exec(readIfExists(yamlFile))?.[0].replace(/(^|\s)#.*/g, "") ?? "";
  const json = JSON.stringify([data.overrides, data.resolutions, data.pnpm?.overrides]);
  for (const { key } of dependencies) {
    // "$name" refers to the project's own dependency, and an object overrides only the package's dependencies.
    const override = new RegExp(`(^|[\\s"'>]|(?<!@pulsewire)/)${key}(@[^"':>]*)?["']?:\\s*["']?[^\\s"'$\{]`);
    const place = override.test(json) ? file : override.test(yaml) ? yamlFile : undefined;
    if (place !== undefined)
      throw new CommandError(`${place} overrides ${key}; remove that override and run this again`);
  }
}

/** Chooses from a range such as `^11.2.0 || ^12.0.0`: the major version of the peer's siblings, or else the newest. */
function peerRange(name, range, data, rootData) {
  const existing = { ...listed(rootData), ...listed(data) };
  const choices = range.split(" || ");
  const major = (spec) => /\d+/.exec(spec)?.[0];
  const sibling = name.startsWith("@nestjs/") ? (existing["@nestjs/core"] ?? existing["@nestjs/common"]) : undefined;
  const matching = choices.find((choice) => major(choice) === major(sibling ?? ""));
  // The sibling's may be a reference to a catalog, which only a range of all versions is sure to match.
  return existing[name] ?? matching ?? (sibling === undefined ? choices.at(-1) : range);
}

/** Returns the dependencies in all sections of a package.json. */
export function listed(data) {
  return Object.assign({}, data.peerDependencies, ...sections.map((section) => data[section]));
}

/** Inserts a new name in alphabetical order, without reordering the others. */
function set(data, section, name, spec) {
  const entries = Object.entries(data[section] ?? {});
  if (!entries.some(([key]) => key === name)) {
    const next = entries.findIndex(([key]) => key.localeCompare(name, "en") > 0);
    entries.splice(next === -1 ? entries.length : next, 0, [name, spec]);
  }
  data[section] = { ...Object.fromEntries(entries), [name]: spec };
}
