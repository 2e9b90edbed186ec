// Decides what a package.json lists: the chosen packages, the Pulsewire packages they need, and their peers.
import { join, relative } from "node:path";
import { listed, sections } from "./manifest.mjs";
import { isNest, nestRange } from "./nest-version.mjs";
import { vendorPath } from "./project.mjs";

/**
 * @import { Tarball } from "../build/tarballs.mjs"
 * @import { Manifest } from "./manifest.mjs"
 */

/**
 * @typedef {object} Dependency
 * @property {string} key the name in package.json, which is the package's name or `officialClient`
 * @property {Tarball} tarball
 * @property {string} section
 */

export const officialClient = "pulsar-client";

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
  const existing = { ...listed(root.data), ...listed(data) };
  for (const { tarball, section } of chosen) {
    for (const [name, range] of Object.entries(tarball.peers)) {
      if (listed(data)[name] !== undefined) continue;
      const spec = isNest(name) ? nestRange(range, folder, root.folder, existing) : range.split(" || ").at(-1);
      set(data, section, name, existing[name] ?? spec);
    }
  }
  return [...all.values()];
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
