// The published packages, and where each one goes in the combined `pulsewire` package.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { workspacePackages } from "./workspace.mjs";

/**
 * @typedef {string | { [condition: string]: ExportTarget }} ExportTarget
 *
 * @typedef {object} PublishedPackage
 * @property {string} folder
 * @property {string} subpath the name without its scope, e.g. `pulsar-client`
 * @property {string} name
 * @property {string} version
 * @property {string} type
 * @property {boolean} sideEffects
 * @property {Record<string, string>} [browser]
 * @property {string[]} files
 * @property {Record<string, ExportTarget>} exports
 * @property {Record<string, string>} scripts
 * @property {Record<string, string>} [bin]
 * @property {Record<string, string>} [dependencies]
 * @property {Record<string, string>} [peerDependencies]
 * @property {Record<string, { optional?: boolean }>} [peerDependenciesMeta]
 */

/** @returns {PublishedPackage[]} */
export function publishedPackages() {
  return workspacePackages().flatMap(({ folder }) => {
    const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return manifest.private ? [] : [{ ...manifest, folder, subpath: manifest.name.replace("@pulsewire/", "") }];
  });
}

/**
 * Returns the files and folders that a git install copies. It writes no declaration maps, so it needs no exclusions.
 * @param {PublishedPackage} source
 */
export function copiedPaths({ files }) {
  return files.filter((file) => !file.startsWith("!"));
}

/**
 * Returns the path of a package's file in the combined package.
 * @param {PublishedPackage} owner
 * @param {string} file
 */
export function combinedPath({ subpath }, file) {
  return `./dist/${subpath}/${file.replace(/^\.\//, "")}`;
}
