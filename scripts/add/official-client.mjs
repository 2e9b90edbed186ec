// Finds the copies of the official client that remain in spite of the override.
import { join, relative } from "node:path";
import { officialClient } from "./dependencies.mjs";
import { createResolver } from "./installed.mjs";
import { listed } from "./manifest.mjs";
import { withoutPackages } from "./npm-lockfile.mjs";
import { readJson, vendorPath } from "./project.mjs";

/** @import { Project } from "./project.mjs" */

/**
 * Returns npm's lockfiles without the nested copies. npm would keep them, and `npm ci` would then look for the drop-in's
 * tarball in the folder of their library.
 * @param {Project} project
 */
export function withoutNestedCopies({ root, packageManager }) {
  if (packageManager !== "npm") return [];
  const top = join(root.folder, "node_modules", officialClient);
  // An entry has a name only if that differs from its folder's. A bundled copy comes with its library.
  return withoutPackages(
    root.folder,
    (folder, { name, inBundle }) =>
      folder.endsWith(join("node_modules", officialClient)) && folder !== top && !name && !inBundle,
  );
}

/**
 * Returns a sentence for each package that loads a copy, among the project's own and all that they depend on.
 * @param {Project} project
 */
export function remainingUsers({ root, folders }) {
  const resolve = createResolver(root.folder);
  const packages = new Map(
    folders.map((folder) => {
      const file = join(folder, "package.json");
      return [folder, { name: relative(process.cwd(), file), dependencies: Object.keys(listed(readJson(file) ?? {})) }];
    }),
  );
  const problems = new Set();
  // The loop also visits the packages that it adds.
  for (const [folder, { name, dependencies }] of packages) {
    for (const key of dependencies) {
      const found = resolve(folder, key);
      if (found === undefined) continue;
      if (found.name === officialClient && !found.version.includes(vendorPath))
        problems.add(describe(name, key, found));
      else if (!packages.has(found.folder)) packages.set(found.folder, found);
    }
  }
  return [...problems];
}

function describe(user, key, { folder }) {
  const remedy =
    key === officialClient
      ? "Use a release of that package that does not bundle or lock it, or run this command there if it is a separate project."
      : `Depend on it as "${officialClient}" instead, or override "${key}" with the drop-in's tarball.`;
  return `${user} still loads the official client as "${key}", from ${relative(process.cwd(), folder)}. ${remedy}`;
}
