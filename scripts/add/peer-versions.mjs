// Finds peers, such as NestJS, whose version Pulsewire does not support. The package manager decides whether they install.
import { join, relative } from "node:path";
import { listed } from "./manifest.mjs";
import { ancestors, readJson } from "./project.mjs";

/**
 * @import { Dependency } from "./dependencies.mjs"
 * @import { Manifest } from "./manifest.mjs"
 */

/**
 * Returns a sentence for each unsupported peer.
 * @param {Manifest} root
 * @param {ReadonlyMap<Manifest, readonly Dependency[]>} changes
 */
export function unsupportedPeers(root, changes) {
  const locked = readJson(join(root.folder, "package-lock.json"))?.packages;
  const problems = new Set();
  for (const [{ folder, data }, dependencies] of changes) {
    const folders = ancestors(folder).filter((parent) => parent.startsWith(root.folder));
    const installed = (name) =>
      folders
        .map((parent) => join(parent, "node_modules", name))
        .map(
          (path) => readJson(join(path, "package.json")) ?? locked?.[relative(root.folder, path).replaceAll("\\", "/")],
        )
        .find(Boolean)?.version;
    for (const { tarball } of dependencies) {
      for (const [name, range] of Object.entries(tarball.supports)) {
        const declared = listed(data)[name];
        if (declared === undefined) continue;
        const found = [installed(name), declared].find((spec) => isOutside(spec, range));
        if (found !== undefined)
          problems.add(`${tarball.name} supports ${name} ${range}, but the project has ${found}.`);
      }
    }
  }
  return [...problems];
}

/** Compares a version or simple range with one such as `^11.2.0 || ^12.0.0`. Returns false for any other `spec`. */
export function isOutside(spec, range) {
  const match = /^([~^=]?)(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:\.[x*])*(?:-\S+)?$/.exec(spec ?? "");
  if (match === null) return false;
  const fixed = match.slice(2, { "^": 3, "~": 4 }[match[1]]);
  const [major, minor = Infinity, patch = Infinity] = fixed.filter(Boolean).map(Number);
  return !range.split(" || ").some((choice) => {
    const least = choice.slice(1).split(".").map(Number);
    return major === least[0] && (minor - least[1] || patch - least[2]) >= 0;
  });
}
