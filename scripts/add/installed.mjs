// Finds the package that an import would load, in node_modules or with Yarn's Plug'n'Play.
import { existsSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { ancestors, readJson } from "./project.mjs";

/**
 * @typedef {object} InstalledPackage
 * @property {string} name its own name, which differs from the imported one for an alias
 * @property {string} version with Plug'n'Play, the source of a package that is not from a registry
 * @property {string} folder
 * @property {string[]} dependencies the names that it can import
 */

/** @typedef {(folder: string, name: string) => InstalledPackage | undefined} Resolve */

/**
 * Returns a resolver for the current install. It ignores packages above `root`.
 * @param {string} root
 * @returns {Resolve}
 */
export function createResolver(root) {
  const file = join(root, ".pnp.cjs");
  if (!existsSync(file)) return (folder, name) => fromNodeModules(root, folder, name);
  const require = createRequire(file);
  // Each install rewrites the file.
  delete require.cache[require.resolve(file)];
  const api = require(file);
  return (folder, name) => fromPlugAndPlay(api, folder, name);
}

/**
 * @param {string} root
 * @param {string} from
 * @param {string} name
 * @returns {InstalledPackage | undefined}
 */
export function fromNodeModules(root, from, name) {
  // pnpm's store, which links the dependencies of a package, may be outside the project.
  for (const parent of ancestors(from).filter((each) => each.startsWith(root) || !root.startsWith(each))) {
    const folder = join(parent, "node_modules", name);
    const data = readJson(join(folder, "package.json"));
    if (data === undefined) continue;
    const dependencies = Object.keys({ ...data.dependencies, ...data.optionalDependencies, ...data.peerDependencies });
    return { name: data.name, version: data.version, folder: realpathSync(folder), dependencies };
  }
  return undefined;
}

/** Uses only Yarn's map of the packages, because their files are in zip archives. */
function fromPlugAndPlay(api, from, name) {
  const issuer = api.findPackageLocator(join(from, "/"));
  const target = issuer && api.getPackageInformation(issuer).packageDependencies.get(name);
  if (!target) return undefined;
  const locator = api.getLocator(name, target);
  const { packageLocation, packageDependencies } = api.getPackageInformation(locator);
  const version = /(?:^|#|@)npm(?::|%3A)(\d[\w.-]*)/.exec(locator.reference)?.[1] ?? locator.reference;
  return { name: locator.name, version, folder: packageLocation, dependencies: [...packageDependencies.keys()] };
}
