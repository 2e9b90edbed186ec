// Keeps the NestJS packages that `add` lists from being newer than the project's core, whose private files they import.
import { createResolver, fromNodeModules } from "./installed.mjs";
import { listed } from "./manifest.mjs";
import { withoutPackages } from "./npm-lockfile.mjs";
import { isOutside } from "./peer-versions.mjs";

/** @import { Project } from "./project.mjs" */

const leaders = ["@nestjs/core", "@nestjs/common"];

/** @param {string} name */
export function isNest(name) {
  return name.startsWith("@nestjs/");
}

/**
 * Chooses from a range such as `^11.2.0 || ^12.0.0`: up to the installed core's version, or else its major version, or else
 * the newest.
 * @param {string} range
 * @param {string} folder
 * @param {string} root
 * @param {Readonly<Record<string, string>>} existing the dependencies before `add`
 */
export function nestRange(range, folder, root, existing) {
  const choices = range.split(" || ");
  const leader = leaders.find((name) => name in existing);
  if (leader === undefined) return choices.at(-1);
  // The spec may be a reference to a catalog, which only a range of all versions is sure to match.
  const matching = choices.find((choice) => majorOf(choice) === majorOf(existing[leader])) ?? range;
  const version = fromNodeModules(root, folder, leader)?.version;
  return version === undefined || isOutside(version, matching) ? matching : upTo(version);
}

/**
 * Returns a function for after the install, which limits the newly listed packages to the core's version and returns the
 * files to write. Only the install shows that version if node_modules was missing or stale.
 * @param {Project} project before `add` changes its manifests
 * @returns {() => [string, string][]}
 */
export function prepareNestLimit({ root, target: { folder, file, data, print }, packageManager }) {
  const existing = { ...listed(root.data), ...listed(data) };
  const leader = leaders.find((name) => name in existing) ?? leaders[0];
  return () => {
    const added = Object.entries(listed(data)).filter(([name]) => isNest(name) && !(name in existing));
    if (added.length === 0) return [];
    const resolve = createResolver(root.folder);
    const version = resolve(folder, leader)?.version ?? "";
    if (!/^\d/.test(version)) return [];
    const isNewer = (name) => resolve(folder, name)?.version.localeCompare(version, "en", { numeric: true }) > 0;
    const wrong = added.filter(([name, spec]) => (spec.includes("<=") ? spec !== upTo(version) : isNewer(name)));
    if (wrong.length === 0) return [];
    for (const [name] of wrong)
      data[name in (data.dependencies ?? {}) ? "dependencies" : "devDependencies"][name] = upTo(version);
    // In a workspace, npm would keep the newer copy at the root, where @pulsewire/nestjs finds it.
    const copies = wrong.map(([name]) => resolve(folder, name)?.folder);
    const lockfiles = packageManager === "npm" ? withoutPackages(root.folder, (path) => copies.includes(path)) : [];
    return [[file, print()], ...lockfiles];
  };
}

/** Returns a range, because Nest does not publish every package with every version of the core. */
function upTo(version) {
  return `>=${majorOf(version)}.0.0 <=${version}`;
}

function majorOf(spec) {
  return /\d+/.exec(spec)?.[0];
}
